internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol

/// The session of a long-running command, which also uses nodes that the settings do not name.
final class FailoverSession {
    private static let discoveryInterval = Duration.seconds(30)

    private(set) var session: ClusterSession
    private var discovered: [Endpoint] = []
    private var nextDiscovery = ContinuousClock.now
    /// The client that this object created; the first one belongs to the caller.
    private var client: AdministrationClient?

    init(_ session: ClusterSession) { self.session = session }

    deinit { self.client?.shutdown() }

    /// Adds the cluster's nodes after the configured endpoints; changes nothing if that fails.
    func discoverNodes() async {
        guard self.nextDiscovery <= .now else { return }
        self.nextDiscovery = .now + Self.discoveryInterval
        // A node that is cut off does not tell; the view must not wait for that.
        let end = Moment.now + ClientLimits.searchMilliseconds
        guard let nodes = try? await self.session.client.call(TopologyRequest(), until: end).nodes,
            var configuration = try? self.session.settings.administration()
        else { return }
        let found = nodes.compactMap { Endpoint($0.clientAddress, region: $0.region) }
        guard found != self.discovered else { return }
        let given = configuration.endpoints.map { endpoint in
            found.first { $0.address == endpoint.address } ?? endpoint
        }
        configuration.endpoints = given + found.filter { !given.contains($0) }
        ClusterSession.configure(&configuration, for: self.session.settings)
        guard let client = try? AdministrationClient(configuration) else { return }
        self.client?.shutdown()
        self.client = client
        self.discovered = found
        self.session = ClusterSession(
            settings: self.session.settings,
            client: client,
            format: self.session.format
        )
    }
}
