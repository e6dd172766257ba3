package import Flags
internal import Statistics

/// How many units and days an experiment needs to detect an effect.
package struct ExperimentSizing: Sendable {
    /// The state of the experiment after some weeks.
    package struct Week: Hashable, Sendable {
        package let number: Int
        package let units: UInt64
        /// The probability of having detected the effect.
        package let power: Double
    }

    /// The conventional power of an experiment.
    package static let usualPower = 0.8

    /// The value of the metric in the control group.
    package let baseline: Double
    /// The change to detect, in the unit of the metric.
    package let effect: Double
    /// The probability of detecting it with `units`.
    package let power: Double
    /// In all variations together.
    package let units: UInt64
    /// `nil` if the traffic is unknown.
    package let days: Int?
    /// At most 12, to beyond the planned end; empty if the traffic is unknown.
    package let weeks: [Week]

    /// Sizes an experiment for the sequential test that will analyze it.
    ///
    /// `deviation` is the standard deviation between units, or `nil` for a share. `effect` is absolute, and negative
    /// for a decrease. `weights`, the control group first, replace `arms` equal ones. `unitsPerDay` counts new units
    /// that enter the experiment.
    package init(
        baseline: Double,
        deviation: Double? = nil,
        effect: Double,
        arms: Int = 2,
        weights: [UInt32] = [],
        unitsPerDay: Double? = nil,
        alpha: Double = 0.05,
        power: Double = Self.usualPower
    ) throws(FlagsError) {
        let arms = weights.isEmpty ? arms : weights.count
        let values = [baseline, baseline + effect]
        try require(
            (2...ExperimentLimits.armsMax).contains(arms) && !weights.contains(0),
            .armsOutOfRange(ExperimentLimits.armsMax)
        )
        try require((0.0001...0.2).contains(alpha), .alphaOutOfRange)
        try require((0.5...0.999).contains(power), .powerOutOfRange)
        try require((1...1e9).contains(unitsPerDay ?? 1), .unitsPerDayOutOfRange)
        try require(
            (1e-9...ExperimentLimits.valueMax).contains(deviation ?? 1),
            .deviationNotPositive
        )
        try require(
            values.allSatisfy { abs($0) <= ExperimentLimits.valueMax },
            .baselineTooLarge
        )
        try require(
            deviation != nil || values.allSatisfy { $0 > 0 && $0 < 1 },
            .shareOutOfRange
        )

        let sizes = weights.isEmpty ? Array(repeating: 1, count: arms) : weights.map { Double($0) }
        // The smallest variation is the last to show the effect.
        let shares = [sizes[0], sizes.dropFirst().min() ?? 1].map { $0 / sizes.reduce(0, +) }
        let samples = zip(shares, values).map { share, value in
            deviation.map { Sample(count: share, value: value, variance: $0 * $0) }
                ?? Sample(count: share, proportion: value)
        }
        let analysis = PowerAnalysis(
            control: samples[0],
            treatment: samples[1],
            alpha: alpha / Double(arms - 1)
        )
        let needed = analysis.units(power: power)
        try require(needed <= 1e12, .effectTooSmall)
        let smallest = (Double(Comparison.unitsMin) / min(shares[0], shares[1])).rounded(.up)
        let units = max(needed, smallest)
        (self.baseline, self.effect, self.power, self.units) = (
            baseline, effect, power, UInt64(units)
        )
        guard let unitsPerDay else {
            (self.days, self.weeks) = (nil, [])
            return
        }
        let days = Int((units / unitsPerDay).rounded(.up))
        let last = (days + 6) / 7 + 1
        let step = (last + 11) / 12
        self.days = days
        self.weeks = stride(from: step, to: last + step, by: step).map { week in
            let reached = unitsPerDay * 7 * Double(week)
            return Week(
                number: week,
                units: UInt64(reached),
                power: reached < smallest ? 0 : analysis.power(units: reached, plannedUnits: units)
            )
        }
    }

    /// Whether one experiment can hold so many units.
    package var isFeasible: Bool { self.units <= ExperimentLimits.engineUnitsMax }
}

private func require(_ condition: Bool, _ message: @autoclosure () -> Phrase) throws(FlagsError) {
    if !condition { throw FlagsError(.invalidPlan, message()) }
}
