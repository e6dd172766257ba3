package import Advice
package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
internal import Service

/// The consequences of a change set, found by applying it to a copy of the state.
package struct ChangeSetPlan: Sendable {
    package let organization: String
    package let draft: ChangeDraft
    private let outlook: Outlook
    /// The state after all changes, as if they were approved.
    package private(set) var after: FlagStore
    /// The time for which it is scheduled.
    package private(set) var at: Timestamp?
    /// The changes to commit.
    package private(set) var parts: [ChangePart] = []
    package private(set) var objects = ChangedObjects()
    package private(set) var warnings: [Phrase]
    package private(set) var impact = ChangeImpact()
    /// The permissions that the changes require, each once.
    package private(set) var rights: [AccessQuestion] = []
    /// An environment that takes the changes only as a proposal; `nil` if none does.
    package private(set) var environmentToAsk: EnvironmentID?
    /// The objects of the parts so far.
    private var changed: Set<ChangedObject> = []

    /// Plans a draft; throws the refusal of the first change that would fail.
    package init(
        _ draft: ChangeDraft,
        of organization: String,
        _ terms: ChangeTerms,
        in context: PlanningContext
    ) throws(Status) {
        self.organization = organization
        self.draft = draft
        self.warnings = draft.warnings
        self.after = context.store
        let schedule = try ScheduledTime(terms.at, of: organization, in: context)
        self.at = schedule?.time
        try Status.refusing { () throws(Refusal) in
            try FlagStore.checkSize(parts: draft.writes.count, bytes: 0)
        }
        let stamp = WriteRequest(command: .openSession, reason: terms.reason)
            .stamp(after: context.store, by: context.caller, at: context.now)
        let text = { context.store.text($0, of: organization, context.timeZone) }
        let writes = draft.writes.combiningOverrides()
        self.outlook =
            schedule?.outlook(
                for: writes.map { ChangePart($0.write.command) },
                of: organization,
                in: context
            )
            ?? Outlook(context.store)
        self.warnings += self.outlook.warnings
        self.warnings += self.outlook.sets.compactMap { set, object in
            set.at.map { .runsEarlier(set.id, object.subject, text($0)) }
        }
        var run = ChangeSetRun(draft.writes.count, of: organization, on: self.before, stamp)
        var effects: [Effect] = []
        for (write, count) in writes {
            effects += try self.add(write, to: &run, in: context)
            run.skip(count - 1)
        }
        self.after = run.store
        self.environmentToAsk = run.environmentToAsk
        self.at = schedule?.time(repeating: self.parts, of: organization, in: context)
        self.impact = run.store.impact(of: effects, since: self.before, at: self.at ?? context.now)
        if effects.isEmpty, !self.outlook.sets.isEmpty { self.warnings.append(.alreadySoThen) }
        let asked = draft.writes.map { ChangePart($0.command, basedOn: $0.basedOn) }
        var intended = IntendedChange(asked, effects: effects)
        intended.at = self.at
        intended.source = draft.source
        if terms.isProposal || draft.isWaiting && self.at != nil {
            intended.proposer = context.caller.actor
        }
        self.warnings += context.store.warnings(
            about: intended,
            in: organization,
            show: text
        )
        if terms.isProposal, !self.parts.isEmpty {
            self.warnings += self.before.approverWarnings(
                for: context.caller,
                in: self.reviewedPlaces,
                providers: context.providers,
                now: context.now
            )
        }
        if let at, let expiry = context.caller.expiresAt, expiry <= at, !context.caller.isMember {
            self.warnings.append(.tokenExpiresFirst(text(expiry)))
        }
    }

    /// The state that the plan starts from; for a schedule, that after the earlier ones that it depends on.
    package var before: FlagStore { self.outlook.store }

    /// The number of approvals that it requires.
    package var approvals: Int {
        guard self.environmentToAsk != nil else { return 0 }
        return Set(self.parts.compactMap(\.place)).map(self.before.approvals(of:)).max() ?? 0
    }

    /// The environments in which a reviewer needs the permission to release.
    package var reviewedPlaces: [EnvironmentID] {
        Set(self.parts.compactMap(\.place) + (self.home.map { [$0] } ?? [])).sorted()
    }

    /// The changed objects that an answer lists.
    func listed(_ terms: ChangeTerms) -> ArraySlice<ChangedObjects.Item> {
        self.objects.items.prefix(terms.listedCount)
    }

    /// The environment that lists its proposal and its alert; `nil` if the organization has none.
    var home: EnvironmentID? {
        self.environmentToAsk
            ?? self.parts.lazy.compactMap(\.place).first { self.before.environment($0) != nil }
            ?? self.before.environments(of: self.organization).first?.id
    }

    private mutating func add(
        _ write: WriteRequest,
        to run: inout ChangeSetRun,
        in context: PlanningContext
    ) throws(Status) -> [Effect] {
        var (write, part) = (write, ChangePart(write.command, basedOn: write.basedOn))
        do throws(Status) {
            // Another tenant's records and state must not even be looked at.
            if part.isAllowed, part.command.organization == self.organization {
                try write.checkCommand(at: run.store.cluster.format)
                let past = try context.flag(restoredBy: write.command, in: run.store)
                write = try write.completed(on: run.store, restoring: past) ?? write
                part.command = write.command
            }
        } catch {
            throw Status(
                code: error.code,
                message: run.naming(part, in: error.phrase),
                detail: error.detail
            )
        }
        // The set's own earlier parts are no change by somebody else.
        if self.changed.contains(part.object) { part.basedOn = nil }
        // Nor are the earlier schedules on which a file or a promotion was planned.
        if !self.outlook.sets.isEmpty, !self.draft.source.isEmpty { part.basedOn = nil }
        let rights = run.store.rights(for: part)
        let warnings = self.warnings(about: part, write, run.store, context)
        let effects: [Effect]
        do throws(Refusal) {
            // After earlier schedules, only the state machine can compare revisions.
            let checksBase = self.outlook.sets.isEmpty && !self.draft.isWaiting
            effects = try run.apply(
                checksBase ? part : self.outlook.rebased(part, source: self.draft.source)
            )
        } catch {
            throw Status(error, to: context.caller.authority, in: context.store)
        }
        self.warnings += warnings.filter { !self.warnings.contains($0) }
        // A scheduled change can matter by then, although it changes nothing today.
        guard !effects.isEmpty || self.at != nil else { return [] }
        self.changed.insert(part.object)
        self.rights += rights.filter { !self.rights.contains($0) }
        self.objects.add(effects, ofPart: self.parts.count)
        self.parts.append(part)
        return effects
    }

    private func warnings(
        about part: ChangePart,
        _ write: WriteRequest,
        _ store: FlagStore,
        _ context: PlanningContext
    ) -> [Phrase] {
        guard part.isAllowed, self.warnings.count < ChangeLimits.planWarningsMax else { return [] }
        let all = write.warnings(
            in: store,
            at: self.at ?? context.now,
            clients: context.clientLevels
        )
        return self.draft.writes.count > 1 ? all.map { .aboutObject(part.phrase, $0) } : all
    }
}

extension ChangeTerms {
    /// The number of changes that an answer lists at most.
    var listedCount: Int { self.listed == 0 ? ServiceLimits.listedChanges : Int(self.listed) }
}

extension PlanningContext {
    /// The earlier flag that a command restores; `nil` for other commands, and without records.
    fileprivate func flag(restoredBy command: Command, in store: FlagStore) throws(Status) -> Flag?
    {
        guard case .restoreFlag(let environment, let key, _, let past) = command, let ledger else {
            return nil
        }
        try self.demand(.release, in: environment)
        guard past <= store.applied else { throw .notYet(past, store.applied) }
        return try ledger.pastFlag(key, in: environment, asOf: past)
    }
}
