import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import Testing
import TransportTestKit

/// Nodes that accept connections or calls and answer nothing, as a process that was frozen does.
@Suite struct SilentNodeTests {
    private static func client(
        _ cluster: FakeCluster,
        _ endpoints: [Endpoint],
        timeout: Duration
    ) throws -> AdministrationClient {
        try AdministrationClient(
            AdministrationConfiguration(
                endpoints: endpoints,
                credentials: cluster.credentials,
                cluster: FakeCluster.name,
                timeout: timeout
            )
        )
    }

    @Test(.timeLimit(.minutes(1))) func aSilentNodeIsUnavailableNotUnauthorized() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let mute = try await MutePort.open()
        let endpoint = Endpoint(host: "127.0.0.1", port: mute.port)
        let client = try Self.client(cluster, [endpoint], timeout: .milliseconds(300))
        await #expect(throws: BanderaError(.unavailable, "")) { try await client.status() }
        client.shutdown()
        try await mute.close()
    }

    @Test(.timeLimit(.minutes(1))) func aWatchOutlivesANodeThatFallsSilent() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let client = try Self.client(cluster, [node.endpoint], timeout: .milliseconds(500))
        let following = Following(client)
        var seen = following.revisions.makeAsyncIterator()
        #expect(await seen.next() == cluster.revision)
        await node.stop()
        let mute = try await MutePort.open(node.endpoint.port)
        try await mute.isAbandoned()
        try await mute.close()
        let change = cluster.change("a")
        let other = try await FakeNode.start(
            cluster,
            id: 1,
            region: "MX",
            port: node.endpoint.port
        )
        #expect(await seen.next() == change)
        try await following.stop()
        client.shutdown()
        await other.stop()
    }

    @Test(.timeLimit(.minutes(1))) func aWatchThatANodeDoesNotBeginIsOpenedOnAnother() async throws
    {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let first = try await FakeNode.start(cluster, id: 1, region: "MX")
        let second = try await FakeNode.start(cluster, id: 2, region: "CO")
        cluster.ignoreWatches(on: 1)
        let client = try Self.client(
            cluster,
            [first.endpoint, second.endpoint],
            timeout: .seconds(4)
        )
        let following = Following(client)
        var seen = following.revisions.makeAsyncIterator()
        #expect(await seen.next() == cluster.revision)
        try await following.stop()
        client.shutdown()
        await first.stop()
        await second.stop()
    }
}

/// Somebody who follows an environment, and the revisions that they hear of.
private struct Following {
    let revisions: AsyncStream<Revision>
    private let task: Task<Void, any Error>

    init(_ client: AdministrationClient) {
        let (revisions, continuation) = AsyncStream<Revision>.makeStream()
        self.revisions = revisions
        self.task = Task {
            defer { continuation.finish() }
            try await client.follow(acme) { event in
                switch event {
                case .snapshot(_, let revision): continuation.yield(revision)
                case .change(let change): continuation.yield(change.revision)
                }
                return true
            }
        }
    }

    func stop() async throws {
        self.task.cancel()
        try await self.task.value
    }
}
