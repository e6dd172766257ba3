internal import FlagStore
internal import Flags
internal import Statistics

/// Divides one probability of a false alarm among everything that a release or an experiment tests.
package struct AlarmBudget: Sendable {
    /// The part of each kind of slice; the rest is for everybody.
    private static let shareOfKind = 0.1

    /// For one guardrail in one arm and step.
    private let alpha: Double

    /// Creates the budget of so many guardrails, in so many steps or variations.
    package init(
        alpha: Double = ExperimentPlan().significanceLevel,
        guardrails: Int,
        comparisons: Int
    ) {
        self.alpha = alpha / Double(max(1, guardrails * comparisons))
    }

    /// The p-value at which harm counts as proven in one of `count` slices of a kind, or in everybody.
    ///
    /// A slice is tested at every cut and at every look. Cuts tell something new only as the units beyond
    /// them double, and looks only as the evaluations do.
    func alpha(
        of kind: UnitSlice.Kind?,
        among count: Double = 1,
        units: Int,
        evaluations: Int
    ) -> Double {
        func doublings(_ count: Int) -> Double {
            Double(Int.bitWidth - max(1, count).leadingZeroBitCount)
        }
        let share =
            kind == nil
            ? 1 - Self.shareOfKind * Double(UnitSlice.Kind.allCases.count)
            : Self.shareOfKind / count
        // From some hundred units on, cuts are finer than that: they also tell something between the doublings.
        let cuts = doublings(units) * (units < 256 ? 1 : 2)
        return self.alpha * share / (cuts * doublings(evaluations))
    }

    /// The number among which the latest minute counts: the reciprocals of all minutes add up to less than 1.
    static func rank(ofMinute minute: UInt32) -> Double {
        let number = Double(minute) + 1
        return 2.7 * number * number.squareRoot()
    }

    /// The smallest share of the feature's units whose failure is proven, if no other unit fails.
    ///
    /// - Parameter share: the part of the units that has the feature.
    /// - Returns: `nil` if not even all of them would prove it.
    package func detectableShare(units: Int, share: Double) -> Double? {
        let feature = Int((Double(units) * share).rounded())
        guard feature > 0, feature < units else { return nil }
        let alpha = self.alpha(of: nil, units: units, evaluations: 50 * units)
        let hits = bisect(0...Double(feature + 1)) {
            FisherTest(min(Int($0), feature), of: feature, against: 0, of: units - feature).pValue
                <= alpha
        }
        return Int(hits) > feature ? nil : hits.rounded(.down) / Double(feature)
    }
}
