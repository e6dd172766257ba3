internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera metrics`.
struct MetricsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "metrics",
        abstract: "Show flag metrics: usage, errors, latency, adoption, feedback.",
        discussion:
            "JSON fields: revision, metrics (flag, usage_count, error_rate, performance_impact, "
            + "adoption_rate, user_feedback_score, users, last_updated)."
    )

    @Argument(
        help: ArgumentHelp("The flag's key (default: all flags with usage data).", valueName: "key")
    )
    var key: String = ""

    @OptionGroup var watch: WatchOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await self.watch.show(self.connection, doing: Texts.cannot("show", "metrics")) {
            session in
            let environment = try session.settings.requiredEnvironment()
            let found = try await session.client.metrics(
                MetricsRequest(environment: environment, flag: self.key)
            )
            // Nothing was measured, or there is no such flag.
            if found.metrics.isEmpty, !self.key.isEmpty {
                _ = try await session.client.getFlag(FlagKey(self.key), in: environment)
            }
            return UsageRendering.document(found)
        }
    }
}
