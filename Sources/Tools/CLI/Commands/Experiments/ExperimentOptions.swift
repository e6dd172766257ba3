internal import ArgumentParser
internal import Declarative
internal import Experiments
internal import Flags

/// The plan of an experiment: in options, in a file, or both.
struct ExperimentOptions: ParsableArguments {
    static var alphaHelp: ArgumentHelp {
        ArgumentHelp(
            "The accepted probability of a false alarm (default: 5%).",
            valueName: "probability"
        )
    }

    @Option(
        name: [.short, .long],
        help: ArgumentHelp(
            "A YAML or JSON file with the plan. Options replace its values; --guardrail and --secondary-goal add.",
            valueName: "file"
        ),
        completion: .file(extensions: ["yaml", "yml", "json"])
    )
    var file: String?

    @Option(help: MetricText.goalHelp)
    var goal: String?

    @Option(
        name: .customLong("secondary-goal"),
        help: ArgumentHelp(
            "A further metric to compare, which does not decide. Can be repeated.",
            valueName: "metric"
        )
    )
    var secondaryGoals: [String] = []

    @OptionGroup var guardrails: GuardrailOptions

    @Option(help: ArgumentHelp("What you expect to happen.", valueName: "text"))
    var hypothesis: String?

    @Option(
        help: ArgumentHelp(
            "The variations, the control first: 'off,on', or with percentages 'off=80,on=20' "
                + "(default: the off variation and all others, in equal parts).",
            valueName: "list"
        )
    )
    var variations: String?

    @Option(
        help: ArgumentHelp(
            "The context attribute that is randomized, such as company (default: the flag's).",
            valueName: "attribute"
        )
    )
    var unit: String?

    @Option(
        help: ArgumentHelp(
            "The percentage of the audience that takes part; the others get the off variation "
                + "(default: 100).",
            valueName: "percent"
        )
    )
    var share: String?

    @Option(
        help: ArgumentHelp("An exclusive group; see 'experiment create-group'.", valueName: "key")
    )
    var group: String?

    @Option(help: ArgumentHelp("A holdout; see 'experiment create-holdout'.", valueName: "key"))
    var holdout: String?

    @Option(help: ArgumentHelp("The planned size of all variations together.", valueName: "count"))
    var plannedUnits: UInt64?

    @Option(help: ArgumentHelp("Recommend no decision before so many days.", valueName: "days"))
    var daysMin: UInt32?

    @Option(
        help: ArgumentHelp(
            "The conversion window: count the goal for so long after a unit's first exposure (default: 7d).",
            valueName: "duration"
        )
    )
    var window: String?

    @Option(help: Self.alphaHelp)
    var alpha: String?

    @ArgumentParser.Flag(help: "Correct for several variations by Benjamini-Hochberg, not Holm.")
    var falseDiscoveryRate = false

    @Option(
        help: ArgumentHelp(
            "Move traffic to the best variation after each period, such as 1d.",
            valueName: "period"
        )
    )
    var bandit: String?

    @Option(
        help: ArgumentHelp(
            "The smallest percentage of each variation in a bandit (default: 5).",
            valueName: "percent"
        )
    )
    var floor: String?

    /// The plan, not yet checked against its flag.
    func checked() throws(CommandFailure) -> ExperimentPlan {
        var plan = ExperimentPlan()
        if let file = self.file {
            plan = try CommandFailure.catching { try DeclarativeFile.read(file).experimentPlan() }
        }
        if let goal = self.goal { plan.goal = try MetricText.goal(goal) }
        guard plan.goal != nil else {
            throw .usage(
                "no goal is set",
                next: "use --goal, such as --goal conversion, or --file with a plan"
            )
        }
        for text in self.secondaryGoals {
            plan.secondaryGoals.append(
                try MetricText.reading("--secondary-goal") { () throws(FlagsError) in
                    try FlagMetric(text: text)
                }
            )
        }
        if let variations = self.variations { plan.variations = try Self.variations(variations) }
        if let share = self.share { plan.share = try FlagFields.rollout(share) }
        plan.guardrails += try self.guardrails.checked()
        if self.guardrails.serversOnly { plan.serversOnly = true }
        plan.hypothesis = self.hypothesis ?? plan.hypothesis
        plan.unit = self.unit ?? plan.unit
        plan.group = self.group ?? plan.group
        plan.holdout = self.holdout ?? plan.holdout
        plan.plannedUnits = self.plannedUnits ?? plan.plannedUnits
        plan.daysMin = self.daysMin ?? plan.daysMin
        plan.alpha = try MetricText.fraction(self.alpha, from: "--alpha") ?? plan.alpha
        if self.falseDiscoveryRate { plan.falseDiscoveryRate = true }
        if let window = self.window {
            try MetricText.reading("--window") { () throws(FlagsError) in
                try plan.setWindow(milliseconds: try HoldText.milliseconds(window))
            }
        }
        if let period = self.bandit {
            let milliseconds = try MetricText.reading("--bandit") { () throws(FlagsError) in
                try HoldText.milliseconds(period)
            }
            plan.bandit = BanditPlan(
                periodSeconds: UInt32(clamping: milliseconds / 1_000),
                floor: plan.bandit?.floor ?? 0.05
            )
        }
        if let floor = self.floor {
            guard plan.bandit != nil else { throw .usage("--floor requires --bandit") }
            plan.bandit?.floor = try FlagFields.rollout(floor).percent / 100
        }
        return plan
    }

    private static func variations(_ text: String) throws(CommandFailure) -> [WeightedVariation] {
        let parts = text.split(separator: ",", omittingEmptySubsequences: false).map(
            \.trimmingSpaces
        )
        guard text.contains("=") else { return WeightedVariation.equal(parts) }
        return try parts.map { (part) throws(CommandFailure) in
            let sides = part.split(separator: "=").map(\.trimmingSpaces)
            guard sides.count == 2 else {
                throw .usage("in --variations, give a percentage for all variations or for none")
            }
            return WeightedVariation(
                variation: sides[0],
                weight: try FlagFields.rollout(sides[1]).thousandths
            )
        }
    }
}
