internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The settings, the client and the output format of a command that connects to a cluster.
struct ClusterSession: Sendable {
    let settings: ConnectionSettings
    let client: AdministrationClient
    let format: OutputFormat

    /// Takes the settings from options, environment and profile, connects, and runs `body`.
    ///
    /// Errors of the client become a ``CommandFailure`` that starts with `what`.
    static func run(
        _ options: some ConnectionSource,
        doing what: String,
        _ body: (ClusterSession) async throws -> Void
    ) async throws {
        let settings = try options.settings(environment: Files.environment, read: Files.read)
        Interruption.endsProgram()
        SecretWarnings.check(settings.credentials)
        do {
            var configuration = try settings.administration()
            configuration.report = { StandardStreams.warn($0.message) }
            let client = try await Self.client(configuration)
            defer { client.shutdown() }
            let session = ClusterSession(
                settings: settings,
                client: client,
                format: OutputFormat.chosen(settings.output)
            )
            try await body(session)
            await SecretWarnings.announceExpiry(in: session)
        } catch let failure as CommandFailure {
            failure.printProblems(settings)
            throw failure
        } catch let error as BanderaError {
            throw CommandFailure(error, doing: what)
        }
    }

    /// A client that asks nodes of the requested region first.
    ///
    /// Endpoints are given without their regions, which the cluster knows.
    private static func client(
        _ configuration: AdministrationConfiguration
    ) async throws -> AdministrationClient {
        let client = try AdministrationClient(configuration)
        guard !configuration.region.isEmpty,
            let nodes = try? await client.topology().nodes
        else { return client }
        let home = nodes.filter { $0.region == configuration.region }.compactMap {
            Endpoint($0.clientAddress, region: $0.region)
        }
        guard !home.isEmpty else { return client }
        client.shutdown()
        var regional = configuration
        let addresses = Set(home.map(\.address))
        regional.endpoints =
            home + configuration.endpoints.filter { !addresses.contains($0.address) }
        return try AdministrationClient(regional)
    }

    /// Refuses what the nodes would not refuse: a trial, or what they answer in part.
    func require(_ action: AccessAction) async throws(BanderaError) {
        try await self.client.require(action)
    }

    /// Prints the answer of the command.
    func answer(_ document: Document, in format: OutputFormat? = nil) {
        StandardStreams.output(document.rendered(format ?? self.format))
    }
}

extension AdministrationClient {
    /// Refuses a caller who has no right to an action.
    func require(_ action: AccessAction) async throws(BanderaError) {
        let caller = try await self.whoAmI()
        guard !caller.authority.permits(action) else { return }
        throw BanderaError(
            .unauthorized,
            "\(caller.actor) has the role \(caller.authority.role.rawValue); this requires the role "
                + action.leastRole.rawValue
        )
    }
}

extension OutputFormat {
    /// The requested format, or the default: a table on a terminal, otherwise JSON.
    static func chosen(_ asked: OutputFormat?) -> OutputFormat {
        asked ?? (StandardStreams.isOutputTerminal ? .table : .json)
    }
}
