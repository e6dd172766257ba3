/// The number of one unit's events of one kind, and the sum of their values.
package struct EventTotal: Hashable, Sendable {
    /// Values are integers, so that their sum does not depend on the order of reports.
    package static let scale: Int64 = 1_000

    package var count: UInt64
    /// In thousandths.
    package var sum: Int64

    package init(count: UInt64 = 0, sum: Int64 = 0) {
        self.count = count
        self.sum = sum
    }

    /// One event; `nil` if the value is not a number or exceeds `ExperimentLimits.valueMax`.
    package init?(value: Double) {
        guard value.magnitude <= ExperimentLimits.valueMax else { return nil }
        self.init(count: 1, sum: Int64((value * Double(Self.scale)).rounded()))
    }

    /// Adds a total `sign` times; -1 removes it.
    ///
    /// Sums wrap, because saturation would depend on the order.
    package mutating func add(_ other: EventTotal, sign: Int64 = 1) {
        self.count &+= other.count &* UInt64(bitPattern: sign)
        self.sum &+= other.sum &* sign
    }

    /// Appends the count and the zigzag-encoded sum.
    package func write(to numbers: inout [UInt64]) {
        numbers.append(self.count)
        numbers.append(UInt64(bitPattern: (self.sum << 1) ^ (self.sum >> 63)))
    }

    /// Reads the next total; `nil` if the numbers end.
    package init?(reading numbers: inout some IteratorProtocol<UInt64>) {
        guard let count = numbers.next(), let zigzag = numbers.next() else { return nil }
        self.init(count: count, sum: Int64(zigzag >> 1) ^ -Int64(zigzag & 1))
    }
}

/// The exposures and outcomes of one unit.
package struct UnitRecord: Hashable, Sendable {
    /// In the order of `ExperimentPhase.events`.
    ///
    /// Totals at the end that are zero may be missing.
    package var totals: [EventTotal]
    /// Empty before format level 4, and in the reports of earlier SDKs.
    package var labels = UnitLabels()
    /// Of the `ExperimentPhase.percentileEvents`; likewise.
    package var values = ValueCounts()
    /// Only the state machine sets it, from format level 4 on.
    package var clock: UnitClock?
    /// Empty without a conversion window, and in the reports of SDKs that send no times.
    package var timeline = UnitTimeline()
    /// Bit `n` is set if the unit was exposed to arm `n`.
    ///
    /// Arm 0 is the control group. Declared last, it fills the padding of the timeline.
    package var arms: UInt16

    package init(arms: UInt16 = 0, totals: [EventTotal] = []) {
        self.arms = arms
        self.totals = totals
    }

    /// The only arm that the unit was exposed to.
    package var arm: Int? { self.arms.nonzeroBitCount == 1 ? self.arms.trailingZeroBitCount : nil }

    /// Whether it only says that evaluations bypassed the randomization.
    package var isBypass: Bool { self.arms == 0 && self.totals.isEmpty && !self.timeline.isEmpty }

    /// The number of events of all kinds.
    package var eventCount: UInt64 { self.totals.reduce(0) { $0 &+ $1.count } }

    /// The total of an event of the phase.
    package subscript(event: Int) -> EventTotal {
        event < self.totals.count ? self.totals[event] : EventTotal()
    }

    /// Adds to the total of an event `sign` times; -1 subtracts.
    package mutating func add(_ total: EventTotal, to event: Int, sign: Int64 = 1) {
        guard total.count > 0 else { return }
        while self.totals.count <= event { self.totals.append(EventTotal()) }
        self.totals[event].add(total, sign: sign)
    }

    /// Adds another report about the same unit.
    ///
    /// Commutative and associative. It leaves the clock alone.
    package mutating func merge(_ other: UnitRecord) {
        self.arms |= other.arms
        self.timeline.merge(other.timeline)
        self.labels.merge(other.labels)
        self.values.add(other.values)
        for (event, total) in other.totals.enumerated() { self.add(total, to: event) }
    }
}

/// When the reports about a unit reached the log.
package struct UnitClock: Hashable, Sendable {
    /// The time of the first report, in tenths of a second since the start of the phase.
    package var first: UInt32
    /// The minute of the phase in which the latest one came, from 0.
    package var minute: UInt32
    /// What the unit had reported before that minute.
    package var earlierTotals: [EventTotal] = []
    package var earlierValues = ValueCounts()

    /// The clock of a report that comes so long after the start of the phase.
    package init(milliseconds: Int64) {
        self.first = UInt32(clamping: milliseconds / 100)
        self.minute = UInt32(clamping: milliseconds / 60_000)
    }
}

/// Exposures and outcomes of some units in one phase of an experiment.
package struct Observations: Hashable, Sendable {
    /// A unit and its record.
    package struct Row: Hashable, Sendable {
        /// The hash of the unit's id, seeded with the id of the phase.
        package var unit: UInt64
        package var record: UnitRecord

        package init(unit: UInt64, record: UnitRecord) {
            self.unit = unit
            self.record = record
        }
    }

    package var environment: EnvironmentID
    package var flag: FlagKey
    package var phase: Revision
    package var rows: [Row]
    /// Events that the sender had no room for.
    package var dropped: UInt64

    package init(
        environment: EnvironmentID,
        flag: FlagKey,
        phase: Revision,
        rows: [Row] = [],
        dropped: UInt64 = 0
    ) {
        self.environment = environment
        self.flag = flag
        self.phase = phase
        self.rows = rows
        self.dropped = dropped
    }
}
