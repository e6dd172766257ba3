internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera metrics`.
struct MetricsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "metrics",
        abstract: "Show flag metrics: usage, errors, latency, adoption, feedback.",
        discussion: """
            Shows each flag over its whole life, and each variation in a period.

            JSON fields: revision, metrics (flag, usage_count, error_rate, performance_impact, \
            adoption_rate, user_feedback_score, users, last_updated, variations, period).
            """
    )

    @Argument(
        help: ArgumentHelp("The flag's key (default: all flags with usage data).", valueName: "key")
    )
    var key: String = ""

    @OptionGroup var period: PeriodOptions
    @OptionGroup var watch: WatchOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let zone = try await self.period.zone(self.connection)
        _ = try self.period.moments(in: zone)
        try await self.watch.show(self.connection, doing: Texts.cannot("show", "metrics")) {
            session in
            let environment = try session.settings.requiredEnvironment()
            let (from, to) = try self.period.moments(in: zone)
            let found = try await session.client.metrics(
                MetricsRequest(environment: environment, flag: self.key, from: from, to: to)
            )
            let reads = FlagReadsRequest(environment: environment, flag: self.key)
            let failures =
                session.format != .table
                ? []
                : ((try? await session.client.call(reads).reads) ?? []).filter { !$0.error.isEmpty }
            // Nothing was measured, or there is no such flag.
            if found.metrics.isEmpty, !self.key.isEmpty {
                _ = try await session.client.getFlag(FlagKey(self.key), in: environment)
            }
            let document = UsageRendering.document(found)
            guard !failures.isEmpty else { return document }
            return Document(
                text:
                    "\(document.text)\n\nFailed evaluations, which returned the application's default:\n"
                    + SubscriberRendering.table(failures).text,
                json: found
            )
        }
    }
}
