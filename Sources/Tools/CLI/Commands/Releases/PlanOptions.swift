internal import ArgumentParser
internal import BanderaClient
internal import Declarative
internal import Flags

/// The plan of a release: on the command line, or in a file.
struct PlanOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The steps, separated by commas. The parts of a step are separated by colons: a "
                + "rollout percentage, a minimum duration, conditions (approvals=N, "
                + "evaluations=N) and an audience (regions=A+B, plans=A+B, roles=A+B, "
                + "companies=A+B; * for all). Kinds that are not named stay as they are.",
            valueName: "steps"
        )
    )
    var steps: String?

    @Option(
        name: [.short, .long],
        help: ArgumentHelp("A YAML or JSON file with the release plan.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml", "json"])
    )
    var file: String?

    @OptionGroup var guardrails: GuardrailOptions

    /// The plan, checked.
    func checked() throws(CommandFailure) -> ReleasePlan {
        var plan: ReleasePlan
        switch (self.steps, self.file) {
        case (let steps?, nil): plan = try PlanText.plan(steps)
        case (nil, let file?):
            plan = try CommandFailure.catching { try DeclarativeFile.read(file).plan() }
        case (nil, nil):
            throw .usage(
                "no release plan is set",
                next: "use --steps, such as --steps '5%:30m, 25%:1h, 100%', or --file with a plan"
            )
        case (.some, .some): throw .usage(Texts.cannotCombine("--steps", "--file"))
        }
        plan.guardrails += try self.guardrails.checked()
        if self.guardrails.serversOnly { plan.serversOnly = true }
        do throws(FlagsError) {
            try plan.validate()
            return plan
        } catch {
            throw .usage(error.message)
        }
    }
}
