import BanderaClient
import Flags
import Testing

@Suite struct StandbyTests {
    @Test(.timeLimit(.minutes(1))) func theWatchMovesToTheStandbyConnection() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let home = try await FakeNode.start(cluster, id: 1, region: "MX")
        let other = try await FakeNode.start(cluster, id: 2, region: "CO")
        var configuration = ClientConfiguration(
            endpoints: [home.endpoint],
            region: "MX",
            environment: acme,
            credentials: cluster.credentials,
            cluster: FakeCluster.name,
            usage: .off
        )
        configuration.timing.standbyAfter = .milliseconds(1)
        let client = try BanderaClient(configuration)
        #expect(await cluster.standbys.stream.first { _ in true } == 2)
        // After this round trip, the client has also read the greeting of its standby.
        try await client.waitForRevision(cluster.change("before"))
        await home.stop()
        try await client.waitForRevision(cluster.change("after"))
        #expect(await cluster.standbyWatches.stream.first { _ in true } == 2)
        await client.shutdown()
        await other.stop()
    }
}
