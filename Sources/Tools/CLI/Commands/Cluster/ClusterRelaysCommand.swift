internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// `bandera cluster relays`.
struct ClusterRelaysCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "relays",
        abstract: "List the running relays, with their regions and subscribers.",
        discussion: """
            A relay has one row for each environment that it serves, and reports every 5 seconds. \
            JSON fields: relays (id, name, \
            region, environment, certified, client_address, web_url, version, subscribers, upstream, \
            node, seen_at, certificate_expires_at), omitted and lost.
            """
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "relays")) {
            session in
            let response = try await session.client.call(RelaysRequest())
            let names = Dictionary(response.relays.map { ($0.id, $0.name) }) { first, _ in first }
            let rows = response.relays.map { relay in
                [
                    relay.name, relay.region, relay.environment.description,
                    relay.isCertified ? relay.clientAddress : "sidecar",
                    names[relay.upstream] ?? "node \(relay.upstream)", relay.version,
                    "\(relay.subscribers)", "\(relay.silentSeconds(at: SystemClock.now)) s ago",
                ]
            }
            let columns = [
                "NAME", "REGION", "ENVIRONMENT", "CLIENTS", "FED BY", "VERSION", "SUBSCRIBERS",
                "LAST SEEN",
            ]
            for relay in response.lost {
                StandardStreams.warn(
                    "relay \(relay.name) has not served \(relay.environment) since \(relay.seenAt.rfc3339)"
                )
            }
            if response.omitted > 0 {
                StandardStreams.warn("\(response.omitted) more relays are not listed")
            }
            session.answer(
                Document(table: Table(columns.map(Table.Column.words), rows: rows), json: response)
            )
        }
    }
}

extension RelaysResponse {
    /// The line of `cluster status`; `nil` without relays.
    var summary: String? {
        guard !self.relays.isEmpty else { return nil }
        let regions = Dictionary(grouping: self.relays, by: \.region).sorted { $0.key < $1.key }.map
        { region, relays in
            "\(Set(relays.map(\.id)).count) in \(region.isEmpty ? "no region" : Table.printable(region))"
        }
        let subscribers = self.relays.reduce(0) { $0 + Int($1.subscribers) }
        return
            "Relays: \(regions.joined(separator: ", ")); subscribers behind them: \(subscribers)."
    }
}
