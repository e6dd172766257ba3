internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import Experiments
internal import Flags

/// The command `bandera experiment stop`.
struct ExperimentStopCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stop",
        abstract: "Stop the experiment of a flag, with or without a winner.",
        discussion: """
            Without --winner, the flag returns to its state before the experiment. The result \
            stays available in 'experiment show'. A stopped experiment cannot be resumed.

            The command warns if the data do not support the winner. Use --dry-run to check first.
            """
    )

    @OptionGroup var flag: FlagArgument

    @Option(
        help: ArgumentHelp(
            "Give this variation to the whole audience, except for a holdout.",
            valueName: "variation"
        )
    )
    var winner: String?

    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        // An unset shell variable must not end the experiment.
        guard self.winner != "" else {
            throw CommandFailure.usage("--winner must name a variation")
        }
        try await Mutation.run(
            self.connection,
            doing: Texts.cannot("stop", "the experiment of flag \(key)"),
            on: self.change.terms
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            if let winner = self.winner {
                let experiment = try await session.client.experiment(of: key, in: environment)
                Self.warn(about: winner, in: experiment)
                if let warning = await session.client.flagWarning(for: experiment) {
                    StandardStreams.warn(warning)
                }
            }
            let command = TenancyCommand(
                kind: .stopExperiment(environment, key, winner: self.winner ?? "")
            )
            return Mutation("stop", "experiment", key.rawValue, in: environment, .tenancy(command))
        }
    }

    /// Stays silent about a stop that the cluster will refuse.
    private static func warn(about winner: String, in experiment: Experiment) {
        guard experiment.isRunning, !experiment.isRelease,
            experiment.plan.variations.contains(where: { $0.variation == winner }),
            let objection = ExperimentRendering(about: experiment.plan).wording.objection(
                to: winner,
                in: experiment
            )
        else { return }
        StandardStreams.warn(Table.printable(objection))
    }
}
