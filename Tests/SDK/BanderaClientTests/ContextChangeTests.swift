import BanderaClient
import Flags
import Glibc
import Testing
import TransportTestKit

/// Clients of one user, who may be another one later.
@Suite struct ContextChangeTests {
    private let ana = EvaluationContext("ana", ["plan": "PREMIUM"])
    private let luis = EvaluationContext("luis")

    private func configuration(_ cluster: FakeCluster, _ node: FakeNode) -> ClientConfiguration {
        ClientConfiguration(
            endpoints: [node.endpoint],
            environment: acme,
            credentials: cluster.credentials,
            cluster: FakeCluster.name,
            context: self.ana
        )
    }

    @Test(.timeLimit(.minutes(1))) func anInvalidContextLeavesNobodysValues() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let revision = cluster.change("search")
        let client = try BanderaClient(self.configuration(cluster, node))
        try await client.waitForRevision(revision)
        #expect(client.isEnabled("search"))
        let endless = EvaluationContext(String(repeating: "x", count: 300_000))
        await #expect(throws: BanderaError(.invalidContext, "")) {
            try await client.setContext(endless)
        }
        while client.isReady { await Task.yield() }
        let details = client.boolDetails("search", default: false)
        #expect(!details.value && details.errorCode == .invalidContext)
        #expect(details.errorMessage == "the cluster does not accept the client's context")
        cluster.change("search")
        try await client.setContext(self.luis)
        #expect(client.isEnabled("search") && client.freshness == .live)
        await client.shutdown()
        await node.stop()
    }

    @Test(.timeLimit(.minutes(1))) func openFeatureHearsOfTheChange() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let client = try BanderaClient(self.configuration(cluster, node))
        try await client.waitUntilReady()
        var events = client.openFeatureEvents.makeAsyncIterator()
        #expect(await events.next()?.kind == .ready)
        try await client.setContext(self.luis)
        #expect(await events.next()?.kind == .reconciling)
        #expect(await events.next()?.kind == .contextChanged)
        cluster.change("search")
        let change = await events.next()
        #expect(change?.kind == .configurationChanged && change?.flagsChanged == ["search"])
        #expect(change?.description == "PROVIDER_CONFIGURATION_CHANGED: search")
        await client.shutdown()
        #expect(await events.next() == nil)
        await node.stop()
    }

    @Test(.timeLimit(.minutes(1))) func whoLoggedInBeforeHasValuesWithoutTheCluster() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let revision = cluster.change("search")
        var configuration = self.configuration(cluster, node)
        configuration.lastKnownGoodPath = "\(cluster.folder)/flags"
        let first = try BanderaClient(configuration)
        try await first.waitForRevision(revision)
        try await first.setContext(self.luis)
        await first.shutdown()
        await node.stop()

        let second = try BanderaClient(configuration)
        #expect(try await second.waitUntilReady(timeout: .milliseconds(200)) == .cached)
        #expect(second.isEnabled("search"))
        try await second.setContext(self.luis, timeout: .milliseconds(100))
        #expect(second.boolDetails("search", default: false).reason == .cached)
        await #expect(throws: BanderaError(.timedOut, "")) {
            try await second.setContext(EvaluationContext("eva"), timeout: .milliseconds(100))
        }
        let details = second.boolDetails("search", default: false)
        #expect(!details.value && details.errorCode == .providerNotReady, "luis's values are his")
        await second.shutdown()
    }

    @Test(.timeLimit(.minutes(1))) func aNodeThatDoesNotAnswerLeavesNobodysValues() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let revision = cluster.change("search")
        let client = try BanderaClient(self.configuration(cluster, node))
        try await client.waitForRevision(revision)
        cluster.ignoreWatches(on: 1)
        var events = client.openFeatureEvents.makeAsyncIterator()
        #expect(await events.next()?.kind == .ready)
        await #expect(throws: BanderaError(.timedOut, "")) {
            try await client.setContext(self.luis, timeout: .milliseconds(50))
        }
        #expect(await events.next()?.kind == .reconciling)
        #expect(await events.next()?.error?.code == .unavailable)
        #expect(client.boolDetails("search", default: false).errorCode == .providerNotReady)
        await client.shutdown()
        await node.stop()
    }

    @Test(
        .timeLimit(.minutes(1)),
        arguments: ["/nowhere/flags", "/proc/flags", "/tmp"]
    ) func aFileThatCannotBeWrittenIsAnError(path: String) async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        var configuration = self.configuration(cluster, node)
        configuration.lastKnownGoodPath = path
        let log = RecordedLog()
        configuration.logger = log.logger
        let client = try BanderaClient(configuration)
        await log.has("invalidConfiguration: \(path)")
        await client.shutdown()
        await node.stop()
    }
}
