internal import FlagStore
package import Flags
internal import Statistics

/// Units that have the same segment, variation and totals of a metric's two events.
package struct UnitGroup: Hashable, Sendable {
    /// The variation of units that had several.
    package static let mixed = "(mixed)"

    package var segment: String
    package var variation: String
    /// The totals of the metric's event, and of its denominator or covariate.
    package var first: EventTotal
    package var second: EventTotal

    package init(segment: String, variation: String, first: EventTotal, second: EventTotal) {
        (self.segment, self.variation, self.first, self.second) = (
            segment, variation, first, second
        )
    }

    /// The record of one such unit, with the totals at the positions of `events`.
    func record(of metric: FlagMetric, events: [String], arms: UInt16 = 0) -> UnitRecord {
        let totals = events.map {
            $0 == metric.event ? self.first : $0 == metric.secondEvent ? self.second : EventTotal()
        }
        return UnitRecord(arms: arms, totals: totals)
    }
}

/// Computes metrics by segment from groups of units, with the arithmetic of experiments.
package struct Breakdown {
    /// The segments of a metric; smaller ones are merged.
    package static let segmentsMax = 100
    /// The name of the merged segments.
    package static let others = "(others)"

    private typealias Groups = [(key: UnitGroup, value: Int)]

    /// The arms to compare; `nil` only describes each variation.
    private let plan: ExperimentPlan?
    private var uncorrected: [MetricResult] = []

    /// Creates a breakdown that compares the variations of `plan`, or none.
    package init(comparing plan: ExperimentPlan?) { self.plan = plan }

    /// The figures, corrected for all comparisons together.
    package var results: [MetricResult] {
        self.plan.map(self.uncorrected.corrected) ?? self.uncorrected
    }

    /// The number of comparisons.
    package var comparisons: Int {
        self.uncorrected.count * ((self.plan?.variations.count ?? 1) - 1)
    }

    /// Adds a metric, given the number of units in each group.
    package mutating func add(_ metric: FlagMetric, _ groups: [UnitGroup: Int]) {
        var sizes: [String: Int] = [:]
        for (group, units) in groups { sizes[group.segment, default: 0] += units }
        let named = sizes.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(
            Self.segmentsMax
        ).map(\.key)
        let known = Set(named)
        let segments = Dictionary(grouping: groups) {
            known.contains($0.key.segment) ? $0.key.segment : Self.others
        }
        for segment in named + (known.contains(Self.others) ? [] : [Self.others]) {
            guard let groups = segments[segment] else { continue }
            self.uncorrected.append(
                MetricResult(metric: metric, segment: segment, arms: self.arms(metric, groups))
            )
        }
    }

    private func arms(_ metric: FlagMetric, _ groups: Groups) -> [ArmResult] {
        let byVariation = Dictionary(grouping: groups, by: \.key.variation)
        var plan = self.plan ?? ExperimentPlan()
        if self.plan == nil { plan.variations = WeightedVariation.equal(byVariation.keys.sorted()) }
        let events = [metric.event, metric.secondEvent]
        let reader = MetricReader(metric, events: events)
        let values = plan.variations.map { arm in
            byVariation[arm.variation, default: []].map {
                (
                    value: reader.value(of: $0.key.record(of: metric, events: events)),
                    units: $0.value
                )
            }
        }
        let sums = values.map { $0.reduce(into: MetricSums()) { $0.add($1.value, sign: $1.units) } }
        let arms = GoalAnalysis(plan: plan, goal: metric, sums: sums) {
            values.map { $0.flatMap { repeatElement($0.value, count: $0.units) } }
        }.uncorrected()
        guard self.plan == nil else { return arms }
        // Without randomization, a difference says nothing about its cause.
        return arms.map {
            var arm = ArmResult(variation: $0.variation, units: $0.units, value: $0.value)
            arm.unitsWithoutValue = $0.unitsWithoutValue
            return arm
        }
    }
}

extension FlagMetric {
    /// The event of the denominator or of the covariate; empty if there is none.
    package var secondEvent: String { self.aggregation == .rate ? self.per : self.covariate }
}

extension Experiment {
    /// The result with the goal and the sizes of the arms from raw events.
    ///
    /// `all` has the units by the goal's events, and `closed` those whose window has ended.
    package func reanalyzed(
        _ replicated: ExperimentResult,
        all: [UnitGroup: Int],
        closed: [UnitGroup: Int],
        now: Timestamp
    ) -> ExperimentResult {
        let open = UInt64(clamping: all.values.reduce(0, +) - closed.values.reduce(0, +))
        var whole = self.reanalyzed(replicated, from: all, isProvisional: open > 0, now: now)
        whole.quality.openUnits = open
        guard open > 0, !closed.isEmpty else { return whole }
        var decided = self.reanalyzed(replicated, from: closed, isProvisional: false, now: now)
        decided.quality = whole.quality
        return [.ship, .keepControl, .inconclusive].contains(decided.recommendation)
            ? decided : whole
    }

    private func reanalyzed(
        _ replicated: ExperimentResult,
        from groups: [UnitGroup: Int],
        isProvisional: Bool,
        now: Timestamp
    ) -> ExperimentResult {
        guard let goal = self.plan.goal else { return replicated }
        var plan = self.plan
        (plan.guardrails, plan.secondaryGoals) = ([], [])
        var summary = PhaseSummary(plan)
        let events = plan.events
        for (group, units) in groups {
            let arm = plan.variations.firstIndex { $0.variation == group.variation }
            summary.add(
                group.record(of: goal, events: events, arms: arm.map { 1 << $0 } ?? 0b11),
                sign: units
            )
        }
        var breakdown = Breakdown(comparing: plan)
        breakdown.add(goal, groups)
        let data = PhaseData(summary: summary)
        var result = replicated
        result.goal = breakdown.results.first?.arms ?? []
        result.quality = DataQuality(self, data, now: now)
        (result.provisional, result.isFromEngine, result.cap) = (isProvisional, true, nil)
        return self.concluded(result, data, now: now)
    }
}

extension ExperimentPlan {
    /// Whether the numbers of units, by variation, contradict the weights.
    package func hasBrokenSplit(_ sizes: [String: Int]) -> Bool {
        let arms = self.variations.map {
            ArmSize(
                variation: $0.variation,
                share: Double($0.weight) / Double(WeightedVariation.total),
                units: UInt64(sizes[$0.variation] ?? 0)
            )
        }
        var quality = DataQuality(
            arms: arms,
            multipleExposures: 0,
            repeatedExposures: 0,
            unexposedUnits: 0,
            lateEvents: 0,
            droppedEvents: 0
        )
        quality.sampleRatioPValue = quality.sampleRatio?.pValue
        return quality.hasBrokenSplit
    }
}
