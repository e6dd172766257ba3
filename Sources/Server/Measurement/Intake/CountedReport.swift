package import BanderaClientProtocol
internal import BanderaUsage
package import BanderaWire
package import Events
package import FlagStore
package import Flags

/// The events that the intake has accepted from one report, until they are committed.
///
/// They stay apart from those of other reports, because only the commit shows whether another node has
/// counted them.
package struct CountedReport: Sendable {
    /// Built-in events of one kind, flag, variant and user.
    struct Event: Sendable {
        let kind: BuiltInEvent
        var total: EventTotal
        let key: UsageKey
        let minute: Timestamp
        /// The user's register in the sketches; `nil` without a targeting key.
        let user: HyperLogLog.Position?
        /// The key of the events' tally.
        let tally: UInt64
        let route: EventRoute
        /// The arm that the flag assigns to the user.
        let arm: Int?
        /// `nil` if no experiment counts the events.
        let observation: Observation?
        /// If the environment keeps events: its row, and then those of its holdouts.
        var rows: [EventRow] = []
    }

    /// A phase that has lost events; revision 0 stands for the time before the flag's current phase.
    struct Phase: Hashable {
        let flag: FlagKey
        let id: Revision
    }

    let environment: EnvironmentID
    /// Whether it is from a `client_sdk` token.
    package let isPublic: Bool
    /// The key of the report's id; `nil` if it has none.
    var id: UInt64?
    var events: [Event] = []
    /// Usage that an SDK has added up, and its minute.
    var entries: [UsageReport.Entry] = []
    var minute = Timestamp(milliseconds: 0)
    var sketches: [UsageSketch] = []
    /// Observations that are no usage, or that an SDK has also added to the entries.
    var observations: [Observations] = []
    /// The numbers of events that experiments count as dropped or late.
    var losses: [Phase: UInt64] = [:]
    var uncounted: [EventCount] = []
    /// Events that count as dropped usage of the cluster.
    var droppedUsage: UInt64 = 0
    /// The number of events that were sent.
    var eventCount: UInt64 = 0
    /// Where raw events go; `nil` if the environment keeps none.
    var stream: KeptStream?
    /// The raw events that are not part of `events`.
    var rows: [EventRow] = []
    /// The raw events that the sender or this node had no room for.
    var lostRows: UInt64 = 0
    /// The bytes of all raw events.
    var rowBytes = 0
    /// The number of the ticket under which the raw events are on the disk already; 0 if they are not.
    var ticket: UInt64 = 0
    /// Delays the node's handover while the raw events wait for the commit.
    package var admission: Departure.Admission?
    /// The answer to the sender.
    package internal(set) var receipt = UsageReceipt(dropped: 0)
    /// Receives the answer after the commit; `nil` if the sender does not wait.
    package var completion: (@Sendable (Result<UsageReceipt, Status>) -> Void)?

    init(environment: EnvironmentID, isPublic: Bool) {
        self.environment = environment
        self.isPublic = isPublic
    }

    /// A measure of its memory, and of its part of a log entry.
    var weight: Int {
        let count = 8 + self.events.count + self.entries.count + self.sketches.count
        return self.observations.reduce(count + self.rowBytes >> 10) { $0 + $1.rows.count }
    }

    /// Whether a guardrail, the sender or a tail of raw events waits for it.
    var isUrgent: Bool {
        self.completion != nil || self.rowBytes > 0 || !self.observations.isEmpty
            || !self.losses.isEmpty
            || self.events.contains { $0.observation != nil }
    }

    var batchTable: EventMarks.Table { self.isPublic ? .publicBatches : .serverBatches }
    var eventTable: EventMarks.Table { self.isPublic ? .publicEvents : .serverEvents }

    /// Whether a report with the same id is committed.
    package func isCommitted(in store: FlagStore, now: Timestamp) -> Bool {
        let marks = store.marks(of: self.environment.organization, in: self.batchTable)
        return self.id.flatMap { marks.value(of: $0, now: now) } != nil
    }

    /// The change that writes the raw events before the commit, so that a crash after it cannot lose them.
    ///
    /// - Returns: `nil` if there are none; otherwise also the change that takes them back.
    package mutating func stage() -> (change: EventChange, undo: EventChange)? {
        let rows = self.events.isEmpty ? self.rows : self.events.flatMap(\.rows) + self.rows
        guard let stream = self.stream, !rows.isEmpty else { return nil }
        self.ticket = UInt64.random(in: 1...(.max))
        let id = self.id ?? self.ticket
        self.id = id
        let ticket = EventTicket(number: self.ticket, mark: id, table: self.batchTable)
        return (.append(stream, rows, ticket: ticket), .settle(self.ticket, isKept: false))
    }

    /// The changes of the disk once the report is committed, given the events that are new.
    func changes(keeping events: [Event], isWhole: Bool) -> [EventChange] {
        guard let stream = self.stream else { return [] }
        let settlement = self.ticket == 0 ? [] : [EventChange.settle(self.ticket, isKept: isWhole)]
        var rows: [EventRow] = []
        if self.ticket == 0 || !isWhole {
            rows = self.rows
            for event in events where event.total.count > 0 && !event.rows.isEmpty {
                rows += event.rows
                rows[rows.count - event.rows.count].total = event.total
            }
        }
        let ticket =
            self.ticket == 0
            ? nil : EventTicket(number: self.ticket, mark: nil, table: self.batchTable)
        return settlement
            + (rows.isEmpty && self.lostRows == 0
                ? []
                : [.append(stream, rows, lost: self.lostRows, ticket: rows.isEmpty ? nil : ticket)])
    }

    /// Counts all events as lost because of an overload, and removes them.
    mutating func discard() {
        if self.ticket == 0, self.stream != nil {
            self.lostRows &+= self.events.reduce(self.rows.eventCount) { $0 &+ $1.total.count }
        }
        self.rows = []
        self.rowBytes = 0
        self.ticket = 0
        var lost = self.entries.reduce(0 as UInt64) { $0.addingCapped($1.counts.total) }
        for event in self.events {
            lost = lost.addingCapped(event.total.count)
            guard let phase = event.observation?.phase else { continue }
            self.losses[Phase(flag: phase.flag, id: phase.id), default: 0] &+= event.total.count
        }
        for report in self.observations {
            self.losses[Phase(flag: report.flag, id: report.phase), default: 0] &+=
                report.eventCount &+ report.dropped
        }
        self.uncounted.add(lost, .overload)
        self.droppedUsage = self.droppedUsage.addingCapped(lost)
        self.events = []
        self.entries = []
        self.sketches = []
        self.observations = []
    }
}

extension CompiledFlag {
    /// The name under which a variation is counted: names that somebody makes up cost nothing.
    func countedName(of variation: String) -> String {
        variation.isEmpty || self.flag.variations.contains { $0.name == variation }
            ? variation : UsageRow.others
    }
}

extension UsageKey {
    init(_ flag: FlagKey, _ variation: String, _ context: EvaluationContext) {
        func short(_ text: String) -> String {
            text.utf8.count <= UsageLimits.valueBytesMax ? text : UsageRow.others
        }
        self.init(
            flag: flag,
            variation: variation,
            company: short(context.company),
            plan: short(context.plan),
            role: short(context.role),
            region: short(context.region)
        )
    }
}

extension UnitEvent {
    /// Whether it is an error whose unit should have an exposure, given the assignment of its context.
    func isEligibleError(_ evaluation: Evaluation, _ arm: Int?) -> Bool {
        guard self.name == BuiltInEvent.error.rawValue else { return false }
        // A user who had the feature is in the audience, whichever attributes the event omits.
        return arm != nil
            || evaluation.reason == .default && !self.variant.isEmpty
                && self.variant != evaluation.variation
    }
}
