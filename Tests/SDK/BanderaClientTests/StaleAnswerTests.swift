import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import Testing
import TransportTestKit

@Suite(.timeLimit(.minutes(1))) struct StaleAnswerTests {
    private func configuration(
        _ cluster: FakeCluster,
        _ endpoints: [Endpoint]
    ) -> AdministrationConfiguration {
        var configuration = AdministrationConfiguration(
            endpoints: endpoints,
            credentials: cluster.credentials,
            timeout: .seconds(40)
        )
        configuration.choice = .nearest
        return configuration
    }

    @Test func aStaleAnswerIsCountedAndASilentNodeDoesNotHoldItUp() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let mute = try await MutePort.open()
        let silent = Endpoint(host: "127.0.0.1", port: mute.port)
        let client = try AdministrationClient(self.configuration(cluster, [silent, node.endpoint]))
        _ = try await client.listFlags(in: acme)
        #expect(client.staleAnswerCount == 0)
        cluster.setStale([1])
        _ = try await client.listFlags(in: acme)
        #expect(client.staleAnswerCount == 1)
        client.shutdown()
        await node.stop()
        try await mute.close()
    }

    @Test func aRememberedTopologyIsRefreshedBesideTheFirstCall() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        var configuration = self.configuration(cluster, [node.endpoint])
        configuration.topology = TopologyResponse(nodes: [], roundTrips: [], answeredBy: 1)
        // A client does not wait long for the topology, which a busy machine may tell too late.
        var known: TopologyResponse?
        while known?.nodes.map(\.id) != [1] {
            try Task.checkCancellation()
            let client = try AdministrationClient(configuration)
            defer { client.shutdown() }
            _ = try await client.listFlags(in: acme)
            known = await client.knownTopology()
        }
        await node.stop()
    }

    @Test func noWriteIsSentAfterTheDeadlineOfTheCommand() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        var configuration = self.configuration(cluster, [Endpoint(host: "127.0.0.1", port: 1)])
        configuration.deadline = { Moment(0) }
        let client = try AdministrationClient(configuration)
        await #expect(throws: BanderaError(.timedOut, "")) {
            try await client.write(.emergencyRollback(acme, FlagKey("x")))
        }
        client.shutdown()
    }

    @Test func anSDKThatStartsAtANodeThatIsBehindSaysSoUntilThatHasCaughtUp() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        cluster.change("a")
        cluster.setStale([1])
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        var configuration = ClientConfiguration(
            endpoints: [node.endpoint],
            environment: acme,
            credentials: cluster.credentials
        )
        configuration.timing.homeProbeInterval = .milliseconds(20)
        let client = try BanderaClient(configuration)
        #expect(try await client.waitUntilReady(timeout: .seconds(50)) == .stale)
        var events = client.changes.makeAsyncIterator()
        cluster.setStale([])
        while let event = await events.next(), event != .ready(.live) {}
        #expect(client.freshness == .live)
        await client.shutdown()
        await node.stop()
    }
}
