package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
package import Ledger
package import TimeZones

/// A request that makes a change set.
///
/// It only says which changes it wants: planning, approvals, scheduling and committing are the same for all.
package protocol ChangeSetRequest: ServedRequest, ChangeSetMessage {
    /// Whether `draft(in:)` reads the history.
    var readsRecords: Bool { get }

    /// The changes, given the current state. It runs on a worker thread, and checks the caller's right to read.
    func draft(in context: PlanningContext) throws(Status) -> ChangeDraft
}

extension ChangeSetRequest {
    package var readsRecords: Bool { false }

    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<ChangeResponse> {
        guard self.terms.isDryRun || context.store.cluster.format >= FormatLevel.events else {
            throw .formatTooLow
        }
        if let answer = self.earlierAnswer(in: context) { return .state(answer) }
        let planning = PlanningContext(context)
        var job = PlanningJob(organization: self.organization, readsRecords: self.readsRecords) {
            ledger throws(Status) in
            var context = planning
            context.ledger = ledger
            let draft = try self.draft(in: context)
            let plan = try ChangeSetPlan(draft, of: self.organization, self.terms, in: context)
            return try PreparedChangeSet(plan, self.terms)
        }
        (job.method, job.isDryRun) = (Self.method, self.terms.isDryRun)
        return .node(.changeSet(job))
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
        var answer = ChangeResponse(revision: .zero, state: "", counts: set.counts)
        answer.complete(with: set)
        return answer
    }
}

/// The changes that a request asks for, before they are checked.
package struct ChangeDraft: Sendable {
    /// The changes, in order.
    package var writes: [WriteRequest]
    /// As in `ChangeSet`.
    package var source: String
    package var warnings: [Phrase] = []
    /// As in `ChangeSet`.
    package var undoes = Revision.zero
    /// Whether the changes are those of a waiting set, whose bases were checked when it was submitted.
    var isWaiting = false

    package init(_ writes: [WriteRequest], source: String = "") {
        self.writes = writes
        self.source = source
    }
}

/// The inputs of a plan, which any thread can use.
package struct PlanningContext: Sendable {
    package private(set) var store: FlagStore
    package let caller: Caller
    /// The cluster's time.
    package let now: Timestamp
    /// The name of the cluster.
    package var cluster = ""
    /// The time zone with an IANA name; `nil` if the machine has none.
    package var timeZone: @Sendable (String) -> TimeZoneRules? = { _ in nil }
    /// The records, which hold at least the state; `nil` unless the request reads them.
    package var ledger: Ledger?
    var clientLevels: ClientLevels?
    /// The fingerprints of the identity providers, by organization.
    var providers: [String: String] = [:]

    package init(store: FlagStore, caller: Caller, now: Timestamp) {
        self.store = store
        self.caller = caller
        self.now = max(now, store.time)
    }

    package init(_ context: ServiceContext) {
        self.init(store: context.store, caller: context.caller, now: context.now)
        self.cluster = context.cluster
        self.timeZone = context.timeZone
        self.clientLevels = context.clientLevels
        self.providers = context.providers
    }

    /// The time zone of an organization.
    package func zone(of organization: String) throws(Status) -> TimeZoneRules {
        let name = self.store.organization(organization)?.timeZone ?? ""
        guard let zone = name.isEmpty ? .utc : self.timeZone(name) else {
            throw Status(code: .failedPrecondition, message: .timeZoneMissing(name))
        }
        return zone
    }

    /// The context at the time of a schedule, for a request that compares the state with the one that it wants.
    ///
    /// - Parameters:
    ///   - source: as in `ChangeSet`.
    ///   - kept: an environment that is read as it is now.
    func anticipating(
        _ terms: ChangeTerms,
        of organization: String,
        source: String,
        except kept: String = ""
    ) throws(Status) -> PlanningContext {
        guard let schedule = try ScheduledTime(terms.at, of: organization, in: self) else {
            return self
        }
        let earlier = self.store.schedules(of: organization, until: schedule.time).filter {
            !$0.set.environments.contains(kept)
                && !(schedule.mayRepeat($0.set, by: self.caller) && $0.set.source == source)
        }
        var context = self
        context.store = Outlook(self.store, after: earlier, for: nil).store
        return context
    }

    /// Refuses a caller who lacks a permission in an environment, and says who has it.
    package func demand(_ action: AccessAction, in environment: EnvironmentID) throws(Status) {
        let authority = self.caller.authority
        guard !authority.permits(action, in: environment) else { return }
        throw Status(authority.refusal(action, environment), to: authority, in: self.store)
    }
}

/// Planning that a node does on a worker thread.
package struct PlanningJob: Sendable {
    package let organization: String
    package var method = ClientMethod.change
    package var isDryRun = false
    /// Whether `prepare` needs the records.
    package let readsRecords: Bool
    package let prepare: @Sendable (Ledger?) throws(Status) -> PreparedChangeSet
}
