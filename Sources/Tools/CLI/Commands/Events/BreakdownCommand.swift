internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Experiments
internal import Flags
internal import Measurement

/// The command `bandera events breakdown`.
struct BreakdownCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "breakdown",
        abstract:
            "Compute any metric from raw events, by variation and by plan, region, role or company.",
        discussion: """
            With --experiment or --holdout, it compares the groups, and corrects for the number of comparisons. \
            The metric need not be part of the experiment's plan.

              bandera events breakdown error_rate latency --flag new_search --by plan
              bandera events breakdown 'sum(order)' --experiment one_page --by region
              bandera events breakdown @revenue --holdout holdout_q1 --from 90d

            JSON fields: results (metric, segment, arms), comparisons, warnings, gaps.
            """
    )

    @Argument(
        help: ArgumentHelp(
            "Up to 8 metrics, written as goals (default: the experiment's goals, or error_rate).",
            valueName: "metric"
        )
    )
    var metrics: [String] = []

    @Option(
        help: ArgumentHelp(
            "The dimension to group by: total, company, plan, role or region.",
            valueName: "dimension"
        ),
        completion: .list(UsageDimension.allCases.map(\.rawValue))
    )
    var by = UsageDimension.total.rawValue

    @Option(help: ArgumentHelp("Only the users of this flag, by variation.", valueName: "key"))
    var flag = ""

    @Option(
        help: ArgumentHelp(
            "Compare the groups of this flag's latest experiment, over its whole duration.",
            valueName: "key"
        )
    )
    var experiment: String?

    @Option(help: "The ID of an earlier experiment of that flag.")
    var id: UInt64?

    @Option(help: "The step of a guarded release, from 1 (default: the current or last one).")
    var step: UInt32?

    @Option(
        help: ArgumentHelp("Compare the units of this holdout with all others.", valueName: "key")
    )
    var holdout = ""

    @OptionGroup var period: PeriodOptions
    @OptionGroup var language: LanguageOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard let dimension = UsageDimension(rawValue: self.by.lowercased()) else {
            throw CommandFailure.usage(
                Texts.invalidChoice(
                    self.by,
                    option: "--by",
                    UsageDimension.allCases.map(\.rawValue)
                )
            )
        }
        guard self.id == nil || self.experiment != nil else {
            throw CommandFailure.usage("--id requires --experiment")
        }
        guard self.step == nil || self.step != 0 && self.experiment != nil else {
            throw CommandFailure.usage("--step counts from 1, and requires --experiment")
        }
        let language = try self.language.checked()
        let rendering = ExperimentRendering(language)
        let (from, to) = try self.period.moments(in: await self.period.zone(self.connection))
        try await ClusterSession.run(
            self.connection.patient,
            doing: Texts.cannot("break down", "events")
        ) { session in
            var request = BreakdownRequest(
                environment: try session.settings.requiredEnvironment(),
                metrics: self.metrics,
                by: dimension,
                flag: self.flag,
                holdout: self.holdout,
                step: self.step ?? 0
            )
            if let key = self.experiment {
                let experiment = try await session.client.experiment(
                    self.id.map { Revision($0) },
                    of: FlagKey(key),
                    in: request.environment
                )
                // A node of version 0.3 would answer for the last step.
                guard self.step == nil || !experiment.steps.isEmpty else {
                    throw CommandFailure.usage(
                        "--step needs a release with guardrails that ran with version 0.4 or later"
                    )
                }
                request.experiment = experiment.id
            }
            if self.experiment == nil || !self.period.isDefault {
                (request.from, request.to) = (from, to ?? request.to)
            }
            let response = try await session.client.call(request)
            let table = rendering.table(
                response.results,
                by: dimension,
                comparisons: Int(response.comparisons)
            )
            let period =
                self.experiment == nil ? rendering.say("From ", "Desde ") + from.rfc3339 + "\n" : ""
            session.answer(Document(text: period + table, json: response))
            EventRendering.warn(
                of: response.gaps,
                response.warnings.map(Phrase.eventWarning),
                in: language
            )
        }
    }
}
