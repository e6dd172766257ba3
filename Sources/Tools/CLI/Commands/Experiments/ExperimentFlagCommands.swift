internal import ArgumentParser
internal import Flags

/// The command `bandera experiment create-group`.
struct ExperimentGroupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create-group",
        abstract: "Create a flag that makes experiments mutually exclusive.",
        discussion: """
            The flag divides all units into equal slots. Each experiment that starts with \
            --group KEY takes a free slot, so no unit is in two of them.
            """
    )

    @Option(
        help: ArgumentHelp("How many experiments can run at the same time.", valueName: "count")
    )
    var slots = 2

    @OptionGroup var options: ExperimentFlagOptions

    func run() async throws {
        // One variation is the off variation.
        guard (2..<FlagsLimits.variationsMax).contains(self.slots) else {
            throw CommandFailure.usage("--slots must be from 2 to \(FlagsLimits.variationsMax - 1)")
        }
        let slots = (1...self.slots).map { "slot-\($0)" }
        try await self.options.create { flag in
            flag.description = "An exclusive group. Each slot holds one experiment."
            flag.variations = (slots + ["off"]).map { Variation(name: $0, value: .string($0)) }
            (flag.onVariation, flag.offVariation) = (slots[0], "off")
            flag.targeting.weights = WeightedVariation.equal(slots)
            flag.rollout = .all
        }
    }
}

/// The command `bandera experiment create-holdout`.
struct ExperimentHoldoutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create-holdout",
        abstract: "Create a flag that keeps some units out of experiments.",
        discussion: """
            Held-out units get the off variation in each experiment that starts with --holdout KEY, \
            also after it stops with a winner. 'bandera flag rollout KEY 100' ends the holdout.
            """
    )

    @Option(help: ArgumentHelp("The percentage of units that are held out.", valueName: "percent"))
    var share = "5"

    @OptionGroup var options: ExperimentFlagOptions

    func run() async throws {
        let share = try FlagFields.rollout(self.share)
        guard share > .none, share < .all,
            let rest = RolloutPercentage(
                thousandths: RolloutPercentage.all.thousandths - share.thousandths
            )
        else {
            throw CommandFailure.usage("--share must be above 0 and below 100")
        }
        try await self.options.create { flag in
            flag.description = "A holdout. Units with the off variation stay out of experiments."
            flag.rollout = rest
        }
    }
}

/// The options that the flags of groups and holdouts have in common.
struct ExperimentFlagOptions: ParsableArguments {
    @OptionGroup var flag: FlagArgument

    @Option(
        help: ArgumentHelp(
            "The unit of its experiments, such as company (default: targetingKey).",
            valueName: "attribute"
        )
    )
    var unit = ""

    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    /// Creates an active flag with the fields that `fill` sets.
    func create(_ fill: (inout FlagDefinition) -> Void) async throws {
        var flag = FlagDefinition(
            key: try self.flag.checked(),
            enabled: true,
            status: .active,
            bucketBy: self.unit
        )
        fill(&flag)
        try await FlagChange.run(self.connection, "create", flag.key, on: self.change.terms) {
            .createFlag($0, flag)
        }
    }
}
