internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag history`.
struct FlagHistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show the change history of a flag, newest first.",
        discussion:
            "JSON fields: history (revision, environment, key, time, actor, action, reason, "
            + "before, after), has_more."
    )

    @OptionGroup var flag: FlagArgument

    @Option(help: ArgumentHelp("The maximum number of rows.", valueName: "count"))
    var limit = 1_000

    @Option(
        help: ArgumentHelp(
            "Show only changes before this revision.",
            valueName: "revision"
        )
    )
    var before: UInt64?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        guard self.limit >= 1 else {
            throw CommandFailure.usage(Texts.invalidCount(self.limit, option: "--limit"))
        }
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("show", "the history of flag \(key)")
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            let found = try await session.client.history(
                of: key,
                in: environment,
                before: Revision(self.before ?? 0),
                limit: self.limit
            )
            let zone = await session.tableZone(of: environment.organization)
            session.answer(FlagRendering.document(found, in: zone))
        }
    }
}
