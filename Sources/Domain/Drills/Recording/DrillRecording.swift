/// What happens while a drill runs, counted as it happens.
///
/// Moments are nanoseconds of one monotonic clock.
package struct DrillRecording: Sendable {
    /// How finely it is counted when.
    package static let slotNanoseconds: UInt64 = 100_000_000

    /// What happened within one slot.
    struct Slot: Sendable {
        var acknowledged = 0
        var retried = 0
        var failed = 0
        /// Of acknowledged writes, in microseconds.
        var latencies: [UInt32] = []
        var evaluated = 0
        var evaluationsFailed = 0
        var pushed = 0
    }

    package let startedAt: UInt64
    /// When the first fault began; `nil` before.
    package private(set) var injectedAt: UInt64?
    package private(set) var writes = DrillReport.Writes()
    package private(set) var pushes = DrillReport.Pushes()
    package private(set) var evaluations = DrillReport.Evaluations()
    /// The longest time from an acknowledgement until a client had the change.
    package private(set) var longestPushDelay: UInt64 = 0
    /// Writes that were begun and acknowledged while nodes failed.
    package private(set) var acceptedDuringFaults = 0
    /// The longest time that a node answered and had no leader.
    package private(set) var longestWithoutLeader: UInt64 = 0
    /// Each emergency rollback, from its request until a subscriber had it.
    package var rollbacks: [ClosedRange<UInt64>] = []
    package var greedyRuns: [GreedyRun] = []
    private var leaderlessSince: [UInt64: UInt64] = [:]
    private(set) var slots: [Slot] = []
    private var events: [(at: UInt64, event: DrillReport.Event)] = []
    private var lastWriteAt: UInt64
    private var longestGap: UInt64 = 0
    private var hasFirstWrite = false
    /// Whether nodes fail at the moment; writes of that time are counted apart.
    private var failingSince: UInt64?

    package init(startedAt: UInt64) {
        self.startedAt = startedAt
        self.lastWriteAt = startedAt
    }

    // MARK: - Faults

    /// The first fault begins.
    package mutating func inject(at moment: UInt64) {
        self.injectedAt = moment
        self.lastWriteAt = max(self.lastWriteAt, moment)
    }

    /// From now on nodes fail, or no longer do.
    package mutating func set(isFailing: Bool, at moment: UInt64) {
        self.failingSince = isFailing ? moment : nil
    }

    /// Something happened that people are told.
    package mutating func note(
        _ kind: DrillReport.Event.Kind,
        node: UInt64? = nil,
        text: String = "",
        at moment: UInt64
    ) {
        self.events.append((moment, DrillReport.Event(kind, at: 0, node: node, text: text)))
    }

    /// A node said whether it has a leader.
    package mutating func heard(from node: UInt64, hasLeader: Bool, at moment: UInt64) {
        let since = self.leaderlessSince[node] ?? moment
        self.longestWithoutLeader = max(self.longestWithoutLeader, moment - since)
        self.leaderlessSince[node] = hasLeader ? nil : since
    }

    // MARK: - The load

    package mutating func acknowledged(begunAt: UInt64, at moment: UInt64) {
        self.writes.acknowledged += 1
        self.count(moment) { slot in
            slot.acknowledged += 1
            slot.latencies.append(UInt32(clamping: (moment - begunAt) / 1_000))
        }
        if let since = self.failingSince, begunAt >= since { self.acceptedDuringFaults += 1 }
        guard let injected = self.injectedAt else { return }
        if !self.hasFirstWrite, begunAt >= injected {
            self.hasFirstWrite = true
            self.note(.firstWrite, at: moment)
        }
        guard moment > self.lastWriteAt else { return }
        self.longestGap = max(self.longestGap, moment - self.lastWriteAt)
        self.lastWriteAt = moment
    }

    package mutating func retriedWrite(at moment: UInt64) {
        self.writes.retried += 1
        self.count(moment) { $0.retried += 1 }
    }

    package mutating func failedWrite(at moment: UInt64) {
        self.writes.failed += 1
        self.count(moment) { $0.failed += 1 }
    }

    package mutating func evaluated(isStale: Bool, at moment: UInt64) {
        self.evaluations.answered += 1
        if isStale { self.evaluations.stale += 1 }
        self.count(moment) { $0.evaluated += 1 }
    }

    package mutating func retriedEvaluation(at moment: UInt64) { self.evaluations.retried += 1 }

    package mutating func failedEvaluation(at moment: UInt64) {
        self.evaluations.failed += 1
        self.count(moment) { $0.evaluationsFailed += 1 }
    }

    /// A client has a change, so many nanoseconds after the acknowledgement of its write.
    package mutating func pushed(isRepeated: Bool, delay: UInt64, at moment: UInt64) {
        self.pushes.delivered += 1
        self.longestPushDelay = max(self.longestPushDelay, delay)
        if isRepeated { self.pushes.repeated += 1 }
        self.count(moment) { $0.pushed += 1 }
    }

    /// So many changes are missing at clients afterwards.
    package mutating func missedPushes(_ count: Int) { self.pushes.missed += count }

    /// So many acknowledged writes are on every node afterwards.
    package mutating func found(_ count: Int) { self.writes.found = count }

    private mutating func count(_ moment: UInt64, _ change: (inout Slot) -> Void) {
        let index = Int((max(moment, self.startedAt) - self.startedAt) / Self.slotNanoseconds)
        while self.slots.count <= index { self.slots.append(Slot()) }
        change(&self.slots[index])
    }

    // MARK: - Looking at it

    /// The longest time without an acknowledged write since the first fault, in nanoseconds.
    package func longestGap(until moment: UInt64) -> UInt64 {
        guard self.injectedAt != nil else { return 0 }
        return max(self.longestGap, moment > self.lastWriteAt ? moment - self.lastWriteAt : 0)
    }

    /// What a moment is in a report: milliseconds from the first fault.
    package func offset(_ moment: UInt64) -> Double {
        let origin = self.injectedAt ?? self.startedAt
        return Self.milliseconds(Int64(bitPattern: moment &- origin))
    }

    /// Nanoseconds as reports have them: in milliseconds, cut to two decimal places.
    package static func milliseconds(_ nanoseconds: some BinaryInteger) -> Double {
        Double(nanoseconds / 10_000) / 100
    }

    /// What happened, in order.
    package var timeline: [DrillReport.Event] {
        self.events.sorted { $0.at < $1.at }.map { entry in
            var event = entry.event
            event.at = self.offset(entry.at)
            return event
        }
    }
}
