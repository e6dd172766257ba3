internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera overview`.
struct OverviewCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "overview",
        abstract: "Show a summary of flags, releases, alerts, nodes, companies and users.",
        discussion:
            "JSON fields: revision, active_features, pending_releases, rollback_alerts, "
            + "healthy_nodes, nodes, companies, users, uptime_ms, dropped_usage."
    )

    @Option(help: "Only this organization (default: all that you have access to).")
    var organization: String = ""

    @OptionGroup var watch: WatchOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await self.watch.show(self.connection, doing: Texts.cannot("show", "the overview")) {
            session in
            let request = OverviewRequest(organization: self.organization)
            return UsageRendering.document(try await session.client.overview(request))
        }
    }
}
