internal import BanderaClientProtocol
internal import Declarative
internal import Flags
internal import TimeZones

/// The result of the steps of a plan.
struct ApplyOutcome: Sendable {
    static let applied = ChangeSet.State.applied.rawValue

    /// As in `ChangeResponse`.
    private(set) var state = ChangeResponse.planned
    /// The revision that each step ended with; `nil` unless it was applied.
    private(set) var revisions: [Revision?] = []
    /// The change set of each step; `nil` if it is in none.
    private(set) var sets: [Revision?] = []
    /// The IDs of the change sets, each with the time for which it is scheduled.
    private(set) var times: [(id: Revision, at: Timestamp?, places: [String])] = []
    /// The time zone in which times are shown.
    private(set) var zone = TimeZoneRules.utc
    /// Whether the same changes were already proposed or scheduled.
    private(set) var isRepeated = false
    /// The number of changes that the answer to a repeated request only counts.
    private(set) var unlisted = 0

    /// As in `ChangeResponse`.
    private(set) var rescheduled: [ChangeSet] = []

    /// The result of a dry run.
    init() {}

    /// The result before any of `count` steps is made.
    init(count: Int) {
        self.state = ChangeResponse.unchanged
        self.revisions = Array(repeating: nil, count: count)
        self.sets = self.revisions
    }

    var isDryRun: Bool { self.state == ChangeResponse.planned }

    /// Whether the changes wait for approvals or for their time.
    var isWaiting: Bool {
        [ChangeSet.State.proposed.rawValue, ChangeSet.State.scheduled.rawValue].contains(self.state)
    }

    /// Reads the time zone of the steps' organization, if a time will be shown.
    mutating func findZone(of steps: [ApplyStep], in session: ClusterSession) async {
        guard self.times.contains(where: { $0.at != nil }), let step = steps.first else { return }
        self.zone = await session.displayZone(of: step.organization)
    }

    /// Adds the answer to a change set.
    mutating func add(_ response: ChangeResponse, of set: StepSet) {
        self.rescheduled += response.rescheduled
        guard response.state != ChangeResponse.unchanged else { return }
        self.state = response.state
        self.isRepeated = response.isRepeated
        if set.steps.isEmpty { self.unlisted = response.counts.reduce(0) { $0 + Int($1.count) } }
        self.times.append((response.id, response.at, response.environments))
        for index in set.indices { self.sets[index] = response.id }
        if response.state == Self.applied { self.add(set.revisions(in: response), of: set) }
    }

    /// Adds the revisions that the steps of a set ended with.
    mutating func add(_ revisions: [Revision], of set: StepSet) {
        self.state = Self.applied
        for (index, revision) in zip(set.indices, revisions) { self.revisions[index] = revision }
    }
}
