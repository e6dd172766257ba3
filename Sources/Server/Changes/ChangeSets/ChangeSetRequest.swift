package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
internal import Ledger
package import Service

/// A request that makes a change set.
///
/// It only says which changes it wants: planning, approvals, scheduling and committing are the same for all.
package protocol ChangeSetRequest: ChangeSetMessage {
    /// Whether `draft(in:)` reads the history.
    var readsRecords: Bool { get }

    /// The flag or segment whose revision `terms.basedOn` is; `nil` if it takes none.
    var subject: ChangedObject? { get }

    /// The changes, given the current state. It runs on a worker thread, and checks the caller's right to read.
    func draft(in context: PlanningContext) throws(Status) -> ChangeDraft

    /// The options, completed from the state.
    func terms(in store: FlagStore) -> ChangeTerms

    /// Plans the changes outside the event loop.
    func prepare(in context: ServiceContext) async throws(Status) -> Preparation
}

/// The result of planning a request.
package enum Preparation: Sendable {
    case planned(PreparedChangeSet)
    /// The request needs no change set.
    case answered(ChangeResponse)
}

extension ChangeSetRequest {
    package var readsRecords: Bool { false }

    package var subject: ChangedObject? { nil }

    /// Refuses a revision that it would ignore, or that does not exist yet.
    func checkTerms(in store: FlagStore) throws(Status) {
        guard let basis = self.terms.basedOn else { return }
        guard self.subject != nil else { throw .invalid(.takesNoBasis) }
        guard basis <= store.applied else { throw .notYet(basis, store.applied) }
    }

    package func terms(in store: FlagStore) -> ChangeTerms { self.terms }

    /// Drafts and plans the changes.
    package func plan(in context: PlanningContext) throws(Status) -> ChangePlan {
        // The draft has checked the right to read, and a refusal goes before a precondition.
        let draft = try self.draftOnce(in: context)
        if let subject {
            try context.store.checkBasis(self.terms.basedOn, of: subject, in: self.organization)
        }
        let plan = try ChangePlan(
            draft,
            of: self.organization,
            self.terms(in: context.store),
            in: context
        )
        guard self.terms.isProposal, self.terms.at.isEmpty, plan.writes.isEmpty, self.subject != nil
        else { return plan }
        // An "off" that changes nothing needs no approval, and still decides.
        var immediate = self
        immediate.terms.isProposal = false
        let decision = try? immediate.plan(in: context)
        return decision.flatMap { $0.writes.isEmpty && $0.hasWork ? $0 : nil } ?? plan
    }

    /// The changes; a request that repeats the caller's last schedule does not build on that.
    private func draftOnce(in context: PlanningContext) throws(Status) -> ChangeDraft {
        let owner = self.organization
        if let time = try? ScheduledTime(self.terms.at, of: owner, in: context),
            let last = context.store.schedules(of: owner, until: time.time).last(where: {
                !$0.set.source.isEmpty && time.mayRepeat($0.set, by: context.caller)
            }),
            let draft = try? self.draft(
                in: context.with(context.store.without(last.set.id, of: owner))
            ),
            last.has(draft.patch + draft.writes.combiningOverrides().map(\.write.part))
        {
            return draft
        }
        return try self.draft(in: context)
    }

    package func prepare(in context: ServiceContext) async throws(Status) -> Preparation {
        guard self.terms.isDryRun || context.store.cluster.format >= FormatLevel.events else {
            throw .formatTooLow
        }
        let plan = { @Sendable (ledger: Ledger?) throws(Status) -> Preparation in
            var planning = PlanningContext(context)
            planning.ledger = ledger
            return .planned(
                try PreparedChangeSet(self.plan(in: planning), self.terms(in: planning.store))
            )
        }
        if self.readsRecords { return try await context.records(of: self.organization, plan) }
        return try await context.compute(for: self.organization, isPlan: true) {
            () throws(Status) in
            try plan(nil)
        }
    }
}

extension FlagStore {
    /// Refuses a request that is based on another state of a flag or a whole segment than this one.
    func checkBasis(_ basis: Revision?, of object: ChangedObject, in owner: String) throws(Status) {
        guard basis != nil else { return }
        let place = EnvironmentID(organization: owner, environment: object.environment)
        let lookup = { self.segment(place, $0) }
        let last =
            object.kind == .flag
            ? self.flag(place, FlagKey(object.subject)).map {
                ($0.flag.revision, $0.flag.updatedBy)
            }
            : lookup(object.subject).map { $0.stamped(lookup) }.map { ($0.revision, $0.updatedBy) }
        try Status.refusing { () throws(Refusal) in
            try Self.checkBase(basis, object.phrase, changedAt: last?.0, by: last?.1 ?? "")
        }
    }
}

extension ChangeSetMessage {
    /// The result of an earlier attempt, which may have changed the state so that a second plan would be refused.
    func earlierAnswer(in context: ServiceContext) -> ChangeResponse? {
        let store = context.store
        guard let session = store.session(self.terms.session),
            session.actor == context.caller.actor, session.lastSequence == self.terms.sequence,
            case .done(let id)? = session.lastOutcome
        else { return nil }
        let owners =
            context.caller.scope(self.organization).map { [$0] } ?? store.organizations.map(\.id)
        guard let set = owners.compactMap({ store.changeSet(id, of: $0) }).first?.set else {
            return nil
        }
        var answer = ChangeResponse(revision: .zero, state: "", counts: set.objectCounts)
        answer.complete(with: set)
        return answer
    }
}

/// The changes that a request asks for, before they are checked.
package struct ChangeDraft: Sendable {
    /// The changes, in order.
    package var writes: [WriteRequest]
    /// The parts of a `SegmentPatch`, in place of `writes`; needs format level 5.
    var patch: [ChangePart] = []
    /// Parts that change nothing, and are recorded so that an undo leaves what they ask for.
    var confirmation: [ChangePart] = []
    /// As in `ChangeSet`.
    package var source: String
    package var warnings: [Phrase] = []
    /// Warnings about what waiting sets will still do, unless the changes stop them.
    var reminders: [Revision: Phrase] = [:]
    /// As in `ChangeResponse`.
    package var summary: Phrase?
    /// As in `ChangeSet`.
    package var undoes = Revision.zero
    /// As in `ChangeSet`.
    package var sourceName = ""
    /// As in `ChangeSet`; never set below format level 5.
    package var isMergeable = false
    /// The same.
    package var intent: SwitchIntent?
    /// The proposal or schedule that the set replaces; needs format level 4.
    package var replaces = Revision.zero
    /// Whether it copies whole lists, which have the results of the earlier schedules that could run.
    let copiesLists: Bool
    /// Whether it only takes a feature from users; the rule that says so counts as no growth.
    var turnsOff = false
    /// Whether it is planned for a reader, who needs no right to make the changes.
    var isComparison = false
    /// Whether it only restores or copies one stored object, whose regular expressions need no budget.
    var repeatsOneObject = false

    package init(_ writes: [WriteRequest], source: String = "", copiesLists: Bool = false) {
        (self.writes, self.copiesLists) = (writes, copiesLists)
        self.source = source
    }
}
