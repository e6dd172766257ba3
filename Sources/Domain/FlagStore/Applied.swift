package import BanderaReleases
package import BanderaUsage
package import Flags

/// What came of one command.
package struct Applied: Hashable, Sendable {
    /// The answer for the client: for a duplicate, the one that it was given the first time.
    package let outcome: Outcome
    /// Whether the command had been applied before, so that nothing was done now.
    package let isDuplicate: Bool
    /// What changed, in the order in which it is recorded; empty when nothing did.
    package let effects: [Effect]
    /// The command's session as it is now; `nil` without one, and when it was refused for its
    /// session.
    package let session: Session?
    /// Sessions that ended with this command, in order of their last use.
    package let expiredSessions: [Revision]
    /// The store's clock after the command: the latest time of any command so far.
    package let time: Timestamp
}

/// The judgement on a command.
package enum Outcome: Hashable, Sendable {
    /// It holds, at this revision.
    case done(Revision)
    /// It changed nothing, but that its organization has one write less for the current second.
    indirect case refused(Refusal)
}

extension Outcome {
    /// Whether the same command would be judged the same a moment later.
    var isFinal: Bool {
        if case .refused(let refusal) = self { refusal.retryAfterMilliseconds == 0 } else { true }
    }
}

/// Why a command was refused.
package struct Refusal: Error, Hashable, Sendable {
    /// The kind of refusal.
    package enum Code: String, Hashable, Sendable, CaseIterable {
        case notFound = "not_found"
        case alreadyExists = "already_exists"
        case invalid
        case sessionExpired = "session_expired"
        case sequenceTooOld = "sequence_too_old"
        case limitExceeded = "limit_exceeded"
        case illegalTransition = "illegal_transition"
        /// The caller's right does not reach so far.
        case permissionDenied = "permission_denied"
        /// The organization has used up its quota.
        case quotaExceeded = "quota_exceeded"
        /// It was changed since the revision that the command is based on.
        case stale
    }

    /// The kind of refusal.
    package let code: Code
    /// The problem and its remedy.
    ///
    /// Only the English text is stored and digested: a refusal loaded with a session has no translation.
    package let phrase: Phrase
    /// When the same command may be done, by the store's clock; 0 when time changes nothing.
    ///
    /// Such a refusal is no outcome that a session remembers: the command is judged again.
    package let retryAfterMilliseconds: UInt32
    /// The right that the caller lacks, and where: the node that answers says who has it.
    ///
    /// It is no part of the answer: the records do not have it, and refusals that differ in it are equal.
    package let needed: AccessQuestion?

    /// Creates a refusal.
    package init(
        code: Code,
        message: Phrase,
        retryAfterMilliseconds: UInt32 = 0,
        needed: AccessQuestion? = nil
    ) {
        self.code = code
        self.phrase = message
        self.retryAfterMilliseconds = retryAfterMilliseconds
        self.needed = needed
    }

    /// Creates a refusal in English only.
    package init(
        code: Code,
        message: String,
        retryAfterMilliseconds: UInt32 = 0,
        needed: AccessQuestion? = nil
    ) {
        self.init(
            code: code,
            message: Phrase.untranslated(message),
            retryAfterMilliseconds: retryAfterMilliseconds,
            needed: needed
        )
    }

    /// The English text.
    package var message: String { self.phrase.english }

    /// Compares what is answered.
    package static func == (lhs: Refusal, rhs: Refusal) -> Bool {
        lhs.code == rhs.code && lhs.message == rhs.message
            && lhs.retryAfterMilliseconds == rhs.retryAfterMilliseconds
    }

    /// Hashes what is answered.
    package func hash(into hasher: inout Hasher) {
        hasher.combine(self.code)
        hasher.combine(self.message)
    }
}

/// One thing that a command changed: the state after it.
///
/// Indirect, because effects are copied several times on their way to the record store.
package indirect enum Effect: Hashable, Sendable {
    /// What the nodes have agreed on about the cluster itself, as it is now.
    case cluster(ClusterState)
    case organization(Organization)
    case environment(Environment)
    case plan(Plan)
    case company(Company)
    /// The organization and the plan's id.
    case planRemoved(String, String)
    /// The organization and the company's id.
    case companyRemoved(String, String)
    case member(TeamMember)
    /// The organization and the member's name.
    case memberRemoved(String, String)
    case token(AccessToken)
    /// The organization and the id of a token that was worth nothing, and is no longer kept.
    case tokenForgotten(String, String)
    case signIn(SignIn)
    /// The hash of a session or link that has ended.
    case signInEnded(String)
    case resource(Resource)
    case resourceRemoved(Resource)
    case codeScan(CodeScan)
    /// The scan that was removed.
    case codeScanRemoved(CodeScan)
    /// An archived flag is gone for good; its row of history follows.
    case flagDeleted(EnvironmentID, FlagKey)
    /// An environment is gone with everything in it, but for its history.
    case environmentRemoved(EnvironmentID)
    /// An organization is gone with everything that it had.
    case organizationRemoved(String)
    /// A name is taken out of the history before a revision.
    case personErased(ErasedPerson, at: Revision)
    /// The record store deletes old rows.
    case pruning(Pruning)
    /// A flag that changed without a history row: a name was erased, or a date was set aside.
    case flagErased(EnvironmentID, Flag)
    /// A segment without the name of somebody who was erased.
    case segmentErased(EnvironmentID, Segment)
    case proposal(Proposal)
    /// A proposal that had ended, and is no longer among the last ones that the store keeps.
    case proposalForgotten(Revision)
    /// A change set as it is now; its portions go when it is finished.
    case changeSet(ChangeSet)
    /// Further parts of a change set that is not finished.
    case changeSetPortion(ChangeSetPortion, of: Revision)
    /// A change set that is no longer kept.
    case changeSetForgotten(Revision)
    case segment(EnvironmentID, Segment)
    case segmentRemoved(EnvironmentID, key: String, revision: Revision)
    case lastRemoval(LastRemoval)
    case experiment(ExperimentEffect)
    case release(Release)
    /// A release that had ended, and is no longer among the last ones that the store keeps.
    case releaseForgotten(Revision)
    case alert(Alert)
    /// An alert that is no longer among the last ones that the store keeps.
    case alertForgotten(Revision)
    /// The flag as it is now is the row's `after`.
    case flag(HistoryRow)
    /// A row of history about something that is not a flag.
    case history(ObjectHistoryRow)
    /// Usage to be added to what is recorded for the same keys.
    case usage([UsageRow])
    /// A flag's totals as they are now.
    case totals(UsageTotals)
    /// Refused calls, counted at a time.
    case denied([CallCount], at: Timestamp)
    /// People's reads, counted at a time.
    case reads([CallCount], at: Timestamp)
    /// Evaluations and events that were not counted: the sum so far.
    case dropped(UInt64)
    /// The same for one environment, by cause.
    case uncounted(UncountedEvents)
    case marks(StoredMarks)
    case marksExpired(EventMarks)
    /// How far an organization has used up its writes of the current second.
    case writeWindow(String, WriteWindow)
}

/// An organization's writes of one second, counted by the replicated clock.
package struct WriteWindow: Hashable, Sendable {
    /// Since 1970.
    package var second: Int64
    /// Writes judged within it.
    package var count: UInt32

    package init(second: Int64 = 0, count: UInt32 = 0) {
        self.second = second
        self.count = count
    }
}

extension Applied {
    /// The changes that watchers are told, in order: at most one for each revision.
    package var changes: [Change] {
        var changes: [Change] = []
        for effect in self.effects {
            if let change = effect.change, change.revision != changes.last?.revision {
                changes.append(change)
            }
            if case .history(let row) = effect, let edit = row.edit, let last = changes.last {
                changes[changes.count - 1] = last.replacing(last.item, edit: edit)
            }
            // A rollback is pushed first, and it is measured how it reaches everybody.
            if case .alert(let alert) = effect, alert.kind.isRollback, let last = changes.last,
                last.revision == alert.id
            {
                changes[changes.count - 1] = Change(
                    revision: last.revision,
                    environment: last.environment,
                    item: last.item,
                    isUrgent: true
                )
            }
        }
        return changes
    }
}

extension Effect {
    fileprivate var change: Change? {
        switch self {
        // Watchers have forgotten an archived flag already.
        case .flag(let row) where row.action != .remove:
            Change(revision: row.revision, environment: row.environment, flag: row.after)
        case .segment(let environment, let segment):
            Change(revision: segment.revision, environment: environment, item: .segment(segment))
        case .segmentRemoved(let environment, let key, let revision):
            Change(revision: revision, environment: environment, item: .segmentRemoved(key))
        default: nil
        }
    }
}
