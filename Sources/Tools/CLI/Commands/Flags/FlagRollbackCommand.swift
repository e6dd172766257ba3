internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag rollback`.
struct FlagRollbackCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollback",
        abstract: "Restore a flag to an earlier revision.",
        discussion:
            "'bandera flag history KEY' shows the revisions, and 'bandera flag diff KEY REVISION' "
            + "the differences. The rollback is recorded in the history as a new change. With "
            + "--wait, the output and the exit status are those of 'bandera flag "
            + "emergency-rollback'."
    )

    @OptionGroup var flag: FlagArgument

    @Option(help: ArgumentHelp("The revision to restore.", valueName: "revision"))
    var to: UInt64

    @OptionGroup var waiting: WaitOption
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        let revision = Revision(self.to)
        let limit = try self.waiting.limit
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("rollback", "flag \(key)")
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            let then = try await session.client.getFlag(key, in: environment, asOf: revision).flag
            if let warning = ExperimentWarnings.restoring(then) { StandardStreams.warn(warning) }
            let mutation = Mutation(
                "rollback",
                "flag",
                key.rawValue,
                in: environment,
                .restoreFlag(environment, key, FlagDefinition(then), from: revision)
            )
            try await mutation.run(in: session, on: self.change.terms, waiting: limit)
        }
    }
}
