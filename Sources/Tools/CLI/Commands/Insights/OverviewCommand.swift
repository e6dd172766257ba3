internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera overview`.
struct OverviewCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "overview",
        abstract: "Show a summary of flags, releases, alerts, nodes, companies, users and uptime.",
        discussion:
            "The cluster's uptime is the share of the last 30 days in which it could commit; a region's "
            + "is the share in which its flags were current. "
            + "JSON fields: revision, active_features, pending_releases, rollback_alerts, "
            + "healthy_nodes, nodes, companies, users, uptime_ms, dropped_usage, uptime. "
            + "With --by-organization: revision, matching, needing_attention, total, organizations."
    )

    @Option(help: "Only this organization (default: all that you have access to).")
    var organization: String = ""

    @Flag(
        help:
            "List the organizations, starting with those that need attention. Requires super_admin."
    )
    var byOrganization = false

    @Option(help: "With --by-organization: words that the ID, name or host must contain.")
    var search: String?

    @Option(help: "With --by-organization: the number of rows, at most 1000 (default: 50).")
    var limit: UInt32?

    @Option(help: "With --by-organization: the number of rows to skip.")
    var offset: UInt32?

    @OptionGroup var watch: WatchOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard self.byOrganization || self.search == nil && self.limit == nil && self.offset == nil
        else {
            throw CommandFailure.usage("--search, --limit and --offset require --by-organization")
        }
        guard !self.byOrganization || self.organization.isEmpty else {
            throw CommandFailure.usage(
                "--by-organization lists all organizations: use --search instead of --organization"
            )
        }
        try await self.watch.show(self.connection, doing: Texts.cannot("show", "the overview")) {
            session in
            if self.byOrganization {
                let request = RankOrganizationsRequest(
                    search: self.search ?? "",
                    offset: self.offset ?? 0,
                    limit: self.limit ?? 0
                )
                return PlatformRendering.document(try await session.client.call(request))
            }
            let request = OverviewRequest(organization: self.organization)
            return UsageRendering.document(try await session.client.overview(request))
        }
    }
}
