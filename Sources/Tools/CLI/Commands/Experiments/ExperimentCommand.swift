internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera experiment`.
struct ExperimentCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "experiment",
        abstract: "Manage experiments: A/B tests and bandits with the variations of a flag.",
        subcommands: [
            ExperimentPlanCommand.self, ExperimentStartCommand.self, Show.self, List.self,
            ExperimentStopCommand.self, ExperimentGroupCommand.self, ExperimentHoldoutCommand.self,
        ]
    )

    /// The command `bandera experiment show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show the result of a flag's latest experiment or guarded release.",
            discussion: """
                You can look as often as you like: the ranges are valid at every look.

                JSON fields: id, flag, plan, started_at, stopped_at, winner, decisions, \
                checkpoints, disruptions, result (recommendation, leader, provisional, goal, \
                guardrails, quality), headline, reason. In scripts, act on result.recommendation.
                """
        )

        @OptionGroup var flag: FlagArgument

        @Option(help: "The ID of an earlier experiment or guarded release of the flag.")
        var id: UInt64?

        @ArgumentParser.Flag(help: "Also show p-values, Welch's test and the chance to win.")
        var statistics = false

        @OptionGroup var language: LanguageOption
        @OptionGroup var watch: WatchOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let key = try self.flag.checked()
            let language = try self.language.checked()
            try await self.watch.show(
                self.connection,
                doing: Texts.cannot("show", "the experiment of flag \(key)")
            ) { session in
                let experiment = try await session.client.experiment(
                    self.id.map { Revision($0) },
                    of: key,
                    in: try session.settings.requiredEnvironment()
                )
                return ExperimentRendering(language, about: experiment.plan).document(
                    experiment,
                    showsStatistics: self.statistics,
                    warning: await session.client.flagWarning(for: experiment, in: language),
                    now: SystemClock.now
                )
            }
        }
    }

    /// The command `bandera experiment list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the running experiments and guarded releases, newest first.",
            discussion: "JSON fields: experiments (as in 'experiment show', without the sentences)."
        )

        @ArgumentParser.Flag(help: "Include those that have stopped.")
        var finished = false

        @OptionGroup var language: LanguageOption
        @OptionGroup var watch: WatchOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let rendering = ExperimentRendering(try self.language.checked())
            try await self.watch.show(self.connection, doing: Texts.cannot("list", "experiments")) {
                session in
                let request = ExperimentsRequest(
                    environment: try session.settings.requiredEnvironment(),
                    includeFinished: self.finished
                )
                return rendering.document(try await session.client.portions(request))
            }
        }
    }
}
