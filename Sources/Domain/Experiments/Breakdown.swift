package import FlagStore
package import Flags
internal import Statistics

/// Units that have the same segment and variation, byte for byte: no store equates the forms of Unicode.
package struct UnitGroup: Hashable, Sendable {
    /// The variation of units that had several.
    package static let mixed = "(mixed)"

    package var segment: String
    package var variation: String

    package init(segment: String, variation: String) {
        (self.segment, self.variation) = (segment, variation)
    }

    package static func == (a: Self, b: Self) -> Bool {
        a.segment.isSame(as: b.segment) && a.variation.isSame(as: b.variation)
    }
}

/// A segment or a variation as a key that compares bytes.
private struct Label: Hashable, Comparable {
    let text: String

    init(_ text: String) { self.text = text }

    static func == (a: Self, b: Self) -> Bool { a.text.isSame(as: b.text) }
    static func < (a: Self, b: Self) -> Bool { a.text.utf8.lexicographicallyPrecedes(b.text.utf8) }
}

/// The values that a metric has for the units of a group.
package struct GroupValues: Hashable, Sendable {
    package private(set) var sums: MetricSums
    /// The `x` and `y` of units, and their number; only for a metric that `needsUnitValues`.
    private var counts: [SIMD3<Int64>] = []

    package init(_ sums: MetricSums = MetricSums()) { self.sums = sums }

    /// Adds units with one value.
    package mutating func add(_ value: (x: Int64, y: Int64), units: Int = 1, keepsValue: Bool) {
        self.sums.add(value, sign: units)
        if keepsValue { self.counts.append(SIMD3(value.x, value.y, Int64(units))) }
    }

    /// Adds the units of another group.
    package mutating func add(_ other: GroupValues) {
        self.sums.add(other.sums)
        self.counts += other.counts
    }

    fileprivate var unitValues: [(x: Int64, y: Int64)] {
        self.counts.flatMap { repeatElement((x: $0.x, y: $0.y), count: Int($0.z)) }
    }
}

/// The values of one metric in a cohort.
package typealias CohortValues = [UnitGroup: GroupValues]

extension CohortValues {
    /// The number of all units.
    package var units: Int { self.values.reduce(0) { $0 + $1.sums.units } }

    /// The number of units for each segment or variation.
    package func units<Name: Hashable>(by label: (UnitGroup) -> Name) -> [Name: Int] {
        self.reduce(into: [:]) { $0[label($1.key), default: 0] += $1.value.sums.units }
    }
}

/// Computes metrics by segment from groups of units, with the arithmetic of experiments.
package struct Breakdown {
    /// The segments of a metric; smaller ones are merged.
    package static let segmentsMax = 100
    /// The name of the merged segments.
    package static let others = "(others)"

    private typealias Groups = [CohortValues.Element]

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
        self.plan == nil ? 0 : self.uncorrected.reduce(0) { $0 + $1.arms.count - 1 }
    }

    /// Adds a metric.
    package mutating func add(_ metric: FlagMetric, _ groups: CohortValues) {
        let sizes = groups.units { Label($0.segment) }
        let named = sizes.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(
            Self.segmentsMax
        ).map(\.key)
        let (known, others) = (Set(named), Label(Self.others))
        let segments = Dictionary(grouping: groups) {
            known.contains(Label($0.key.segment)) ? Label($0.key.segment) : others
        }
        for segment in named + (known.contains(others) ? [] : [others]) {
            guard let groups = segments[segment] else { continue }
            self.uncorrected.append(
                MetricResult(metric: metric, segment: segment.text, arms: self.arms(metric, groups))
            )
        }
    }

    private func arms(_ metric: FlagMetric, _ groups: Groups) -> [ArmResult] {
        let byVariation = groups.reduce(into: [Label: GroupValues]()) {
            $0[Label($1.key.variation), default: GroupValues()].add($1.value)
        }
        var plan = self.plan ?? ExperimentPlan()
        // No variation is left out, also if the plan does not know it.
        let planned = Set(
            self.plan == nil
                ? [] : plan.variations.map { Label($0.variation) } + [Label(UnitGroup.mixed)]
        )
        plan.variations += byVariation.keys.filter { !planned.contains($0) }.sorted().map {
            WeightedVariation(variation: $0.text, weight: 0)
        }
        let values = plan.variations.map { byVariation[Label($0.variation)] ?? GroupValues() }
        let arms = GoalAnalysis(plan: plan, goal: metric, sums: values.map(\.sums)) {
            values.map(\.unitValues)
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
    /// Whether sums are not enough, because it takes a percentile.
    package var needsUnitValues: Bool { self.quantile != nil || self.capQuantile != nil }

    /// The event of the denominator or of the covariate; empty if there is none.
    package var secondEvent: String { self.aggregation == .rate ? self.per : self.covariate }
}

extension Experiment {
    /// The result with the goal and the sizes of the arms from raw events.
    ///
    /// `all` has the units by the goal's events, and `closed` those whose window has ended.
    package func reanalyzed(
        _ replicated: ExperimentResult,
        all: CohortValues,
        closed: CohortValues,
        now: Timestamp
    ) -> ExperimentResult {
        let open = UInt64(clamping: all.units - closed.units)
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
        from groups: CohortValues,
        isProvisional: Bool,
        now: Timestamp
    ) -> ExperimentResult {
        guard let goal = self.plan.goal else { return replicated }
        var plan = self.plan
        (plan.guardrails, plan.secondaryGoals) = ([], [])
        var summary = PhaseSummary(plan)
        var planned = CohortValues()
        for (group, values) in groups {
            let arm = plan.variations.firstIndex { $0.variation == group.variation }
            summary.add(values.sums, of: goal, to: arm)
            if arm != nil { planned[group] = values }
        }
        var breakdown = Breakdown(comparing: plan)
        breakdown.add(goal, planned)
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
