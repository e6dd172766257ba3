internal import ArgumentParser
internal import Experiments
internal import Flags

/// The estimates that determine the size of an experiment.
struct SizingOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("The current value of the goal, such as 12% or 8.5.", valueName: "value")
    )
    var baseline: String?

    @Option(
        help: ArgumentHelp(
            "The smallest improvement to detect: relative to the baseline (10%), in percentage "
                + "points (1.2pp), or in the unit of the goal (0.5, 20ms).",
            valueName: "change"
        )
    )
    var effect: String?

    @Option(
        help: ArgumentHelp(
            "The standard deviation between units. Required for counts, sums and means.",
            valueName: "value"
        )
    )
    var deviation: String?

    @Option(
        help: ArgumentHelp(
            "The new units that enter the experiment each day. Do not count those that its "
                + "share, group or holdout excludes.",
            valueName: "count"
        )
    )
    var unitsPerDay: UInt32?

    @Option(
        help: ArgumentHelp(
            "The probability of detecting the effect (default: 80%).",
            valueName: "probability"
        )
    )
    var power: String?

    var isEmpty: Bool {
        self.unitsPerDay == nil
            && [self.baseline, self.effect, self.deviation, self.power].allSatisfy { $0 == nil }
    }

    /// The size of `plan`; `arms` applies if the plan has no variations.
    func checked(for plan: ExperimentPlan, arms: Int = 2) throws(CommandFailure) -> ExperimentSizing
    {
        guard let goal = plan.goal, let baseline = self.baseline, let effect = self.effect else {
            throw .usage(
                "the size of an experiment requires --baseline and --effect",
                next:
                    "for a conversion that should rise from 12 % to 13.2 %, use --baseline 12% --effect 10%"
            )
        }
        guard goal.quantile == nil else {
            throw .usage(
                "the size cannot be calculated for a quantile",
                next: "start the experiment with --planned-units or --days-min"
            )
        }
        guard self.deviation != nil || goal.unit == .percent else {
            throw .usage(
                "the goal \(goal.text) requires --deviation, its standard deviation between units"
            )
        }
        let value = try MetricText.value(baseline, of: goal, from: "--baseline")
        let change = try MetricText.reading("--effect") { () throws(FlagsError) in
            try MetricAmount(text: effect).change(of: goal)
        }
        guard change.size >= 0 || goal.lowerIsBetter else {
            throw .usage(
                "--effect \(effect) is a decrease, but higher is better for the goal \(goal.text)",
                next: "give the improvement to detect, or add the word lower to --goal"
            )
        }
        let size = abs(change.isRelative ? change.size * value : change.size)
        var deviation: Double?
        if let text = self.deviation {
            deviation = try MetricText.value(text, of: goal, from: "--deviation")
        }
        let power =
            try MetricText.fraction(self.power, from: "--power") ?? ExperimentSizing.usualPower
        return try MetricText.reading("plan") { () throws(FlagsError) in
            try ExperimentSizing(
                baseline: value,
                deviation: deviation,
                effect: goal.lowerIsBetter ? -size : size,
                arms: arms,
                weights: plan.variations.map(\.weight),
                unitsPerDay: self.unitsPerDay.map { Double($0) },
                alpha: plan.significanceLevel,
                power: power
            )
        }
    }
}
