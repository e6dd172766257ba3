internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera release list`.
struct ReleaseListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the running and paused releases of an environment, newest first.",
        discussion: "JSON fields: releases (in the format of 'release show')."
    )

    @ArgumentParser.Flag(help: "Include finished releases.")
    var finished = false

    @OptionGroup var watch: WatchOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await self.watch.show(self.connection, doing: Texts.cannot("list", "releases")) {
            session in
            let environment = try session.settings.requiredEnvironment()
            let found = try await session.client.releases(
                ReleasesRequest(environment: environment, includeFinished: self.finished)
            )
            return ReleaseRendering.document(found)
        }
    }
}
