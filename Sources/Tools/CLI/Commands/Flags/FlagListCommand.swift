internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import Service

/// The command `bandera flag list`.
struct FlagListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the flags of an environment, and who gets each.",
        discussion: "JSON fields: revision, flags (in the format of 'flag get')."
    )

    @ArgumentParser.Flag(help: "Include archived flags.")
    var archived = false

    @OptionGroup var search: FlagSearchOptions
    @OptionGroup var freshness: FreshnessOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let filter = try self.search.filter()
        try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "flags")) {
            session in
            let environment = try session.settings.requiredEnvironment()
            var rest = filter.query.request(in: environment)
            rest.includeArchived = self.archived || filter.wantsArchived
            var first = rest
            first.isLinearizable = self.freshness.linearizable
            var found = try await session.client.portions(first, rest: rest)
            found.flags = found.flags.filter(filter.admits)
            guard session.format == .table, !session.settings.isWide else {
                return session.answer(FlagRendering.document(found))
            }
            let surroundings = try await FlagSurroundings(of: found.flags, in: environment, session)
            session.answer(FlagRendering.overview(found, among: surroundings))
        }
    }
}
