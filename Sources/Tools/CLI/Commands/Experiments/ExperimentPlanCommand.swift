internal import ArgumentParser
internal import Experiments
internal import Flags

/// The command `bandera experiment plan`.
struct ExperimentPlanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Calculate the sample size, length and power of an experiment.",
        discussion: """
            The command needs no cluster. 'experiment start' accepts the same estimates.

              bandera experiment plan --baseline 12% --effect 10% --units-per-day 4000
              bandera experiment plan --goal 'sum(order_value)' \\
                --baseline 8 --deviation 30 --effect 5%

            JSON fields: baseline, effect, power, units, feasible, days, weeks (week, units, power).
            """
    )

    @Option(help: MetricText.goalHelp)
    var goal = "conversion"

    @OptionGroup var sizing: SizingOptions

    @Option(
        help: ArgumentHelp("The number of variations, including the control.", valueName: "count")
    )
    var variations = 2

    @Option(help: ExperimentOptions.alphaHelp)
    var alpha: String?

    @OptionGroup var language: LanguageOption
    @OptionGroup var output: OutputOptions

    func run() async throws {
        let rendering = ExperimentRendering(try self.language.checked())
        let goal = try MetricText.goal(self.goal)
        let plan = ExperimentPlan(
            goal: goal,
            alpha: try MetricText.fraction(self.alpha, from: "--alpha")
        )
        let sizing = try self.sizing.checked(for: plan, arms: self.variations)
        let text = rendering.goal(goal) + "\n" + rendering.text(sizing, of: goal)
        let document = Document(text: text, json: SizingAnswer(sizing: sizing))
        StandardStreams.output(document.rendered(try self.output.format()))
    }
}
