internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag get`.
struct FlagGetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show a flag."
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var freshness: FreshnessOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        try await ClusterSession.run(self.connection, doing: Texts.cannot("show", "flag \(key)")) {
            session in
            let environment = try session.settings.requiredEnvironment()
            let found = try await session.client.getFlag(
                key,
                in: environment,
                isLinearizable: self.freshness.linearizable
            )
            var surroundings =
                session.format == .table
                ? try await FlagSurroundings(of: [found.flag], in: environment, session) : nil
            await surroundings?.readHistory(of: found.flag, in: environment, session)
            session.answer(FlagRendering.document(found, among: surroundings))
        }
    }
}
