internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera alert`.
struct AlertCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "alert",
        abstract: "List and acknowledge alerts, such as emergency rollbacks.",
        subcommands: [List.self, Acknowledge.self]
    )

    /// The command `bandera alert list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List alerts, newest first.",
            discussion:
                "With --environment, only those of that environment.\n\n"
                + "JSON fields: alerts (id, environment, flag, kind, message, raised_at, raised_by, "
                + "acknowledged_at, acknowledged_by, deliveries)."
        )

        @ArgumentParser.Flag(help: "Include acknowledged alerts.")
        var all = false

        @Option(help: "Only alerts of this organization (default: all that you have access to).")
        var organization: String = ""

        @OptionGroup var watch: WatchOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await self.watch.show(self.connection, doing: Texts.cannot("list", "alerts")) {
                session in
                let place = self.connection.narrowing(self.organization, in: session.settings)
                let found = try await session.client.alerts(
                    AlertsRequest(
                        organization: place?.organization ?? self.organization,
                        environment: place?.environment ?? "",
                        includeAcknowledged: self.all
                    )
                )
                let owners =
                    session.format == .table ? found.alerts.map(\.environment.organization) : []
                let zones = await session.displayZones(of: Set(owners))
                return AlertRendering.document(found, zones: zones)
            }
        }
    }

    /// The command `bandera alert acknowledge`.
    struct Acknowledge: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "acknowledge",
            abstract: "Acknowledge an alert.",
            discussion:
                "An acknowledged alert is no longer counted. If several people acknowledge it, the "
                + "first one is recorded.",
            aliases: ["ack"]
        )

        @Argument(
            help: ArgumentHelp("The alert's ID, as shown by 'bandera alert list'.", valueName: "id")
        )
        var id: UInt64

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var why: ReasonOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let id = String(self.id)
            try await TenancyChange.run(
                self.connection,
                "acknowledge",
                "alert",
                id,
                on: self.why.terms
            ) { session in
                let owner = try self.owner.id(session.settings)
                return (owner, .acknowledgeAlert(owner, Revision(self.id)))
            }
        }
    }
}
