package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
package import FlagStore
internal import Flags
internal import Service

extension ResubmitRequest: ChangeSetRequest {
    /// The value of `at` that makes a scheduled change at once.
    package static let now = "now"

    package func terms(in store: FlagStore) -> ChangeTerms {
        let set = store.changeSet(self.id, of: self.organization)?.set
        let proposal = store.storedProposal(self.id, of: self.organization)
        var terms = self.terms
        terms.isProposal = terms.isProposal || set?.isReviewed ?? true
        if terms.at.isEmpty { terms.at = set?.at?.rfc3339 ?? "" }
        if terms.at == Self.now { terms.at = "" }
        // The reason of an approved set names its reviewers.
        if terms.reason.isEmpty {
            terms.reason = proposal?.reason ?? (set?.isApproved == true ? nil : set?.reason) ?? ""
        }
        return terms
    }

    package func draft(in context: PlanningContext) throws(Status) -> ChangeDraft {
        let store = context.store
        let authority = context.caller.authority
        var draft = ChangeDraft([])
        let parts: [ChangePart]
        let isOutdated: Bool
        if let stored = store.changeSet(self.id, of: self.organization), stored.set.isWaiting,
            authority.mayRead(stored)
        {
            isOutdated = stored.set.conflict != nil
            parts = isOutdated ? [] : try self.parts(of: stored, in: context)
            draft.intent = stored.set.intent
            draft.source = stored.set.source
            draft.sourceName = stored.set.sourceName
            draft.isMergeable = stored.set.isMergeable
            draft.undoes = stored.set.undoes
            if self.terms(in: store).isProposal, store.isScheduledStop(stored) {
                draft.warnings = [.staysUntilApproval(self.id)]
            } else if stored.set.isApproved {
                draft.warnings = [.approvalEnds(self.id)]
            }
            if self.terms.at == Self.now, self.terms(in: store).isProposal,
                store.dependents(of: stored).contains(where: \.mustStop)
            {
                draft.warnings.append(.timeKeepsLaterOnes)
            }
        } else if let proposal = store.storedProposal(self.id, of: self.organization),
            proposal.state == .open, authority.mayRead(proposal, in: store)
        {
            parts = proposal.commands(in: store).map { ChangePart($0) }
            isOutdated = store.current(proposal).state == .outdated
        } else {
            let old = store.changeSet(self.id, of: self.organization)?.set
            let last = old.flatMap {
                store.changeSet(store.lastSuccessor(of: $0).id, of: self.organization)
            }
            guard let last, last.set.id != self.id, last.set.isWaiting, authority.mayRead(last)
            else {
                throw Status(code: .notFound, message: .noLongerWaits(self.id))
            }
            throw Status(code: .notFound, message: .waitsUnderOtherID(self.id, last.set.id))
        }
        guard !isOutdated else {
            throw Status(Refusal(code: .stale, message: .outdatedStays(self.id)))
        }
        draft.replaces = self.id
        if let set = store.changeSet(self.id, of: self.organization)?.set,
            set.intent != nil || SegmentPatch(parts) != nil
        {
            let time = try ScheduledTime(
                self.terms(in: store).at,
                of: self.organization,
                in: context
            )?.time
            guard let patch = SegmentPatch(parts) else {
                draft.warnings += context.warnings(
                    aboutMoving: set,
                    to: time ?? context.now,
                    opposing: set.id(opposing:)
                )
                return self.writing(parts, into: draft, store)
            }
            let (rest, yielded) = context.yielding(patch, of: set, at: time ?? context.now)
            draft.warnings +=
                yielded
                + context.warnings(
                    aboutMoving: set,
                    to: time ?? context.now,
                    opposing: rest.id(opposing:)
                )
            draft.patch =
                yielded.isEmpty ? parts.map { ChangePart($0.command) } : rest.parts(basedOn: nil)
            return draft
        }
        return self.writing(parts, into: draft, store)
    }

    private func writing(
        _ parts: [ChangePart],
        into empty: ChangeDraft,
        _ store: FlagStore
    ) -> ChangeDraft {
        var draft = empty
        draft.writes = parts.map { part in
            // An edit stays one, so that it is merged with other scheduled edits.
            WriteRequest(
                command: part.command,
                basedOn: part.basedOn == nil ? nil : store.revision(of: part),
                choosesClientSide: true
            )
        }
        return draft
    }

    /// The parts of a set; those of an intent are for the flag at its new time.
    private func parts(
        of stored: StoredChangeSet,
        in context: PlanningContext
    ) throws(Status) -> [ChangePart] {
        guard stored.set.intent != nil else { return Array(stored.parts) }
        let then = try context.with(context.store.without(self.id, of: self.organization))
            .anticipating(self.terms(in: context.store), of: self.organization)
        return try context.advising { () throws(Refusal) in
            Array(try then.store.resolved(stored).parts)
        }
    }
}

extension FlagStore {
    /// The revision of the flag or the segment that a part changes.
    fileprivate func revision(of part: ChangePart) -> Revision? {
        guard let place = part.place else { return nil }
        return switch part.object.kind {
        case .flag: self.flag(place, FlagKey(part.object.subject))?.flag.revision
        case .segment: self.segment(place, part.object.subject)?.revision
        default: nil
        }
    }
}

extension ChangeSet {
    /// The first ID of its intent for which another set does the opposite.
    fileprivate func id(opposing other: StoredChangeSet) -> String? {
        guard let own = self.intent, let theirs = other.set.intent, own.isOn != theirs.isOn,
            self.flags == other.set.flags, self.environments == other.set.environments
        else { return nil }
        return own.users.first(where: Set(theirs.users).contains)
            ?? own.companies.first(where: Set(theirs.companies).contains)
    }
}
