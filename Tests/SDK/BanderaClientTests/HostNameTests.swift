import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import NIOCore
import Testing
import TransportTestKit

/// Endpoints whose host name has two addresses, the first of which does not answer.
@Suite struct HostNameTests {
    @Test(.timeLimit(.minutes(1)), arguments: [Obstruction.Kind.refuses, .silent])
    func anApplicationIsServed(first kind: Obstruction.Kind) async throws {
        try await Self.withNode(behind: kind) { cluster, endpoint, resolver in
            var configuration = ClientConfiguration(
                endpoints: [endpoint],
                environment: acme,
                credentials: cluster.credentials,
                cluster: FakeCluster.name
            )
            configuration.resolver = resolver
            let client = try BanderaClient(configuration)
            #expect(try await client.waitUntilReady() == .live)
            await client.shutdown()
        }
    }

    @Test(.timeLimit(.minutes(1)), arguments: [Obstruction.Kind.refuses, .silent])
    func anOperatorIsServed(first kind: Obstruction.Kind) async throws {
        try await Self.withNode(behind: kind) { cluster, endpoint, resolver in
            var configuration = AdministrationConfiguration(
                endpoints: [endpoint],
                credentials: cluster.credentials,
                cluster: FakeCluster.name
            )
            configuration.resolver = resolver
            let client = try AdministrationClient(configuration)
            #expect(try await client.topology().nodes.map(\.id) == [1])
            client.shutdown()
        }
    }

    private static func withNode(
        behind kind: Obstruction.Kind,
        _ body: (FakeCluster, Endpoint, TwoAddresses) async throws -> Void
    ) async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let obstruction = try await Obstruction.open(kind)
        let address = try SocketAddress(ipAddress: node.endpoint.host, port: node.endpoint.port)
        let endpoint = Endpoint(host: "twin.example", port: node.endpoint.port)
        try await body(cluster, endpoint, TwoAddresses(obstruction.address, address))
        try await obstruction.close()
        await node.stop()
    }
}
