package import Flags
internal import HashTreeCollections

/// Attributes outcomes to the first exposure of their unit, and keeps the sums of the goal by cohort.
///
/// The goal counts within the conversion window. Guardrails count from the exposure on, and wait for no window.
/// All figures depend only on the records of the units.
package struct Attribution: Hashable, Sendable {
    /// How long an exposure takes from an SDK that sends no times to the log, at most, if nothing fails.
    private static let exposureDelayMilliseconds: Int64 = 1_000

    package private(set) var outcomesBeforeExposure: UInt64 = 0
    /// Only those of the goal.
    package private(set) var outcomesAfterWindow: UInt64 = 0
    /// Units that got another variation than that of their first exposure.
    package private(set) var movedUnits = 0
    /// By arm, the units with outcomes before their exposure.
    package private(set) var unitsWithEarlyOutcomes: [Int]
    /// The sums of the units that have a value of the goal and no exposure.
    package private(set) var unexposedSums = MetricSums()
    /// By arm, the sums of the goal without its fixed cap; `nil` if it has none.
    package private(set) var uncappedSums: [MetricSums]?
    /// The sums of each secondary goal within the window, by arm.
    package private(set) var secondarySums: [[MetricSums]]
    /// The sums of the goal by `Experiment.cohort(at:)`, then by arm.
    private var sums: TreeDictionary<UInt32, [MetricSums]> = [:]
    private let noSums: [MetricSums]
    private let goal: MetricReader?
    private let uncappedGoal: MetricReader?
    private let secondaryGoals: [MetricReader]
    private let isBandit: Bool
    let window: Int64
    /// Positions in the events of the plan.
    private let timedEvents: [Int]
    private let goalEvents: [Int]

    /// `nil` if the plan has no conversion window.
    init?(_ plan: ExperimentPlan) {
        guard plan.hasWindow else { return nil }
        let (events, timed) = (plan.events, plan.timedEvents)
        self.noSums = plan.variations.map { _ in MetricSums() }
        self.goal = plan.goal.map { MetricReader($0, events: events) }
        var uncapped = plan.goal?.cap == nil ? nil : plan.goal
        uncapped?.cap = nil
        self.uncappedGoal = uncapped.map { MetricReader($0, events: events) }
        self.uncappedSums = uncapped == nil ? nil : self.noSums
        self.secondaryGoals = plan.secondaryGoals.map { MetricReader($0, events: events) }
        self.secondarySums = Array(repeating: self.noSums, count: plan.secondaryGoals.count)
        self.unitsWithEarlyOutcomes = plan.variations.map { _ in 0 }
        self.isBandit = plan.bandit != nil
        self.window = plan.windowMilliseconds
        self.timedEvents = events.indices.filter { timed.contains(events[$0]) }
        self.goalEvents = self.timedEvents.filter {
            plan.goal?.timedEvents.contains(events[$0]) == true
        }
    }

    /// The cohorts that have units, in no order.
    package var cohorts: [UInt32] { Array(self.sums.keys) }

    /// The sums of the goal in each arm, over some cohorts.
    package func goalSums(in cohorts: Range<Int>) -> [MetricSums] {
        if cohorts.count == 1 {
            return self.sums[UInt32(clamping: cohorts.lowerBound)] ?? self.noSums
        }
        var total = self.noSums
        for (cohort, sums) in self.sums where cohorts.contains(Int(cohort)) {
            for arm in total.indices { total[arm].add(sums[arm]) }
        }
        return total
    }

    /// The record without the outcomes that the goal excludes.
    package func windowed(_ record: UnitRecord) -> UnitRecord {
        self.removing(
            .after,
            self.goalEvents,
            from: self.removing(.before, self.timedEvents, from: record)
        )
    }

    /// A reported record with the times that the plan needs, none of them later than `now`.
    ///
    /// Without a time, an exposure gets the earliest likely one, and an outcome the latest.
    func dated(_ reported: UnitRecord, now: Timestamp, in experiment: Experiment) -> UnitRecord {
        var (record, untimed) = (reported, reported)
        record.timeline = UnitTimeline()
        let first = reported.timeline.firstArms & reported.arms
        let time =
            first == 0
            ? now.advanced(by: -Self.exposureDelayMilliseconds)
            : min(reported.timeline.exposedAt, now)
        record.timeline.expose(
            to: first == 0 ? reported.arms : first,
            at: time,
            cohort: experiment.cohort(at: time)
        )
        for entry in reported.timeline.entries
        where entry.isBypass || self.timedEvents.contains(entry.kind) {
            record.timeline.add(entry.total, kind: entry.kind, at: min(entry.time, now))
            if !entry.isBypass { untimed.add(entry.total, to: entry.kind, sign: -1) }
        }
        for event in self.timedEvents where untimed[event].count > 0 {
            record.timeline.add(untimed[event], kind: event, at: now)
        }
        return record
    }

    /// Adds a unit `sign` times, and returns its record as guardrails count it; -1 removes it.
    mutating func add(_ whole: UnitRecord, sign: Int) -> UnitRecord {
        var record = whole
        // New weights reassign units. Excluding those would leave a shrinking arm without its returning units.
        if self.isBandit { record.arms = whole.timeline.firstArms }
        if record.arms != whole.arms || self.wasBypassed(record) { self.movedUnits += sign }
        if record.arms == 0, let value = self.goal?.value(of: record), value.x != 0 {
            self.unexposedSums.add(value, sign: sign)
        }
        guard record.arms != 0 else { return record }
        let exposed = self.removing(.before, self.timedEvents, from: record)
        guard let arm = record.arm else { return exposed }
        let windowed = self.removing(.after, self.goalEvents, from: exposed)
        let factor = UInt64(truncatingIfNeeded: sign)
        self.outcomesBeforeExposure &+= (record.eventCount &- exposed.eventCount) &* factor
        self.outcomesAfterWindow &+= (exposed.eventCount &- windowed.eventCount) &* factor
        if record.eventCount != exposed.eventCount { self.unitsWithEarlyOutcomes[arm] += sign }
        if let value = self.uncappedGoal?.value(of: windowed) {
            self.uncappedSums?[arm].add(value, sign: sign)
        }
        for (index, goal) in self.secondaryGoals.enumerated() {
            let events = goal.metric.timedEvents.isEmpty ? [] : self.timedEvents
            let value = goal.value(of: self.removing(.after, events, from: exposed))
            self.secondarySums[index][arm].add(value, sign: sign)
        }
        guard let value = self.goal?.value(of: windowed) else { return exposed }
        let (cohort, empty) = (record.timeline.cohort, self.noSums)
        self.sums[cohort, default: empty][arm].add(value, sign: sign)
        if sign < 0, self.sums[cohort] == empty { self.sums[cohort] = nil }
        return exposed
    }

    /// Whether the unit was served another variation than that of its arm during its window.
    private func wasBypassed(_ record: UnitRecord) -> Bool {
        guard let arm = record.arm else { return false }
        return record.timeline.entries.contains {
            $0.isBypass && $0.kind != UnitTimeline.bypass(serving: arm)
                && record.timeline.position(of: $0, window: self.window) == .inside
        }
    }

    private func removing(
        _ position: UnitTimeline.Position,
        _ events: [Int],
        from whole: UnitRecord
    ) -> UnitRecord {
        var record = whole
        for entry in whole.timeline.entries
        where events.contains(entry.kind)
            && whole.timeline.position(of: entry, window: self.window) == position
        {
            record.add(entry.total, to: entry.kind, sign: -1)
        }
        return record
    }
}
