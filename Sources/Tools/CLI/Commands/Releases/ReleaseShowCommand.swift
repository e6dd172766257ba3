internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags

/// The command `bandera release show`.
struct ReleaseShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show the latest release of a flag: its steps and the conditions it waits for.",
        aliases: ["status"]
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var watch: WatchOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        try await self.watch.show(
            self.connection,
            doing: Texts.cannot("show", "the release of flag \(key)")
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            let release = try await session.client.latestRelease(of: key, in: environment)
            // The caller may not be allowed to read metrics; the release is shown without them.
            let request = MetricsRequest(environment: environment, flag: key.rawValue)
            let countsEvaluations =
                release.isUnfinished && release.currentStep?.evaluationsMin ?? 0 > 0
            let metrics =
                countsEvaluations ? try? await session.client.metrics(request).metrics.first : nil
            // The cluster keeps fewer finished experiments than releases.
            let measured =
                release.isGuarded
                ? try? await session.client.experiment(release.id, of: key, in: environment) : nil
            return ReleaseRendering.document(
                release,
                evaluations: metrics?.usageCount ?? 0,
                measured: measured,
                now: SystemClock.now
            )
        }
    }
}
