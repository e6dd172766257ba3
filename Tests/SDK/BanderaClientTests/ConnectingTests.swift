import BanderaClient
import Logging
import ServiceLifecycle
import Synchronization
import Testing
import TransportTestKit

/// How a client gets to a node that is not simply there.
@Suite struct ConnectingTests {
    private func configuration(
        _ cluster: FakeCluster,
        _ endpoints: Endpoint...
    ) -> ClientConfiguration {
        ClientConfiguration(
            endpoints: endpoints,
            environment: acme,
            credentials: cluster.credentials,
            cluster: FakeCluster.name
        )
    }

    @Test(.timeLimit(.minutes(1))) func aFrozenNodeDoesNotHoldUpTheStart() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let mute = try await MutePort.open()
        var configuration = self.configuration(
            cluster,
            Endpoint(host: "127.0.0.1", port: mute.port),
            node.endpoint
        )
        configuration.timing.connectTimeout = .seconds(50)
        configuration.timing.raceDelay = .milliseconds(10)
        let client = try BanderaClient(configuration)
        #expect(try await client.waitUntilReady(timeout: .seconds(30)) == .live)
        await client.shutdown()
        await node.stop()
        try await mute.close()
    }

    @Test(.timeLimit(.minutes(1))) func aProxyOpensATunnel() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        // "ana:secret" in base 64.
        let proxy = try await TunnelProxy.open(authorization: "Basic YW5hOnNlY3JldA==")
        let endpoint = Endpoint(host: "127.0.0.1", port: proxy.port)
        var configuration = self.configuration(cluster, node.endpoint)
        configuration.proxy = HTTPProxy(endpoint, user: "ana", password: "secret")
        let client = try BanderaClient(configuration)
        #expect(try await client.waitUntilReady() == .live)
        #expect(proxy.targets.first == node.endpoint.address)
        await client.shutdown()

        configuration.proxy = HTTPProxy(endpoint)
        let stranger = try BanderaClient(configuration)
        do {
            try await stranger.waitUntilReady(timeout: .milliseconds(500))
            Issue.record("a proxy that asks for a password needs none")
        } catch {
            #expect(error.message.contains("407 Proxy Authentication Required"), "\(error)")
        }
        await stranger.shutdown()
        await node.stop()
        try await proxy.close()
    }

    @Test func aProxyIsNotAskedForItsExceptions() throws {
        var proxy = try #require(HTTPProxy(url: "http://proxy:3128"))
        #expect(!proxy.passesOver("127.0.0.1"))
        proxy.exceptions = ["127.0.0.1", ".Example.com", "flags"]
        for host in ["127.0.0.1", "mx.example.com", "example.com", "FLAGS", "a.flags"] {
            #expect(proxy.passesOver(host), "\(host)")
        }
        for host in ["127.0.0.11", "badexample.com", "flagship"] {
            #expect(!proxy.passesOver(host), "\(host)")
        }
        proxy.exceptions = ["*"]
        #expect(proxy.passesOver("anything"))
    }

    @Test(.timeLimit(.minutes(1))) func aTokenThatDoesNotComeIsAskedForAgain() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let asked = Atomic<Int>(0)
        var configuration = self.configuration(cluster, node.endpoint)
        configuration.timing.connectTimeout = .milliseconds(500)
        configuration.tokenSource = .closure {
            // The first time nobody answers, the second time there is none yet.
            switch asked.add(1, ordering: .relaxed).newValue {
            case 1: try await Task.sleep(for: .seconds(600))
            case 2: throw BanderaError(.notFound, "the vault is sealed")
            default: break
            }
            return "bnd_token"
        }
        let client = try BanderaClient(configuration)
        var events = client.events.makeAsyncIterator()
        #expect(try await client.waitUntilReady(timeout: .seconds(30)) == .live)
        guard case .error(let error)? = await events.next() else {
            Issue.record("no error was told")
            return
        }
        #expect(error.message.contains("cannot get a token: its source does not answer"))
        #expect(await events.next() == .ready, "and that it is over")
        await client.shutdown()
        await node.stop()
    }

    @Test(.timeLimit(.minutes(1))) func nobodyListeningIsAnErrorWithItsCause() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let log = RecordedLog()
        var configuration = self.configuration(cluster, Endpoint(host: "127.0.0.1", port: 1))
        configuration.logger = log.logger
        let client = try BanderaClient(configuration)
        await log.has("unavailable: no node can be reached: 127.0.0.1:1: ")
        do {
            try await client.waitUntilReady(timeout: .milliseconds(300))
            Issue.record("nobody listens")
        } catch {
            #expect(error.code == .timedOut && error.message.contains("127.0.0.1:1"), "\(error)")
        }
        await client.shutdown()
    }

    @Test(.timeLimit(.minutes(1))) func aServiceGroupShutsTheClientDown() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let revision = cluster.change("search")
        let client = try BanderaClient(self.configuration(cluster, node.endpoint))
        try await client.waitForRevision(revision)
        let group = ServiceGroup(services: [client], logger: .init(label: "test"))
        async let running: Void = group.run()
        #expect(client.freshness == .live)
        await group.triggerGracefulShutdown()
        try await running
        try await client.run()
        await #expect(throws: BanderaError(.shutDown, "")) { try await client.waitUntilReady() }
        #expect(client.freshness == .stale, "nobody says any more that the flags are the cluster's")
        #expect(client.isEnabled("search"))
        await node.stop()
    }

    @Test(.timeLimit(.minutes(1))) func flushReturnsWhenANodeHasTheCounts() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let revision = cluster.change("search")
        var configuration = self.configuration(cluster, node.endpoint)
        configuration.usage = .on(interval: .seconds(600))
        let client = try BanderaClient(configuration)
        try await client.waitForRevision(revision)
        try await client.flush()
        #expect(cluster.reports.isEmpty, "nothing was counted")
        #expect(client.isEnabled("search", context: EvaluationContext("ana")))
        client.track(
            .click,
            TypedFlagKey("search", default: false),
            context: EvaluationContext("ana")
        )
        try await client.flush()
        #expect(cluster.reports.count == 1 && client.usage.reported == 2)
        await node.stop()
        try await Self.disconnected(client)
        #expect(client.isEnabled("search", context: EvaluationContext("ana")))
        await #expect(throws: BanderaError(.unavailable, "")) { try await client.flush() }
        await client.shutdown()
    }

    private static func disconnected(_ client: BanderaClient) async throws {
        while true {
            do {
                try await client.flush()
                await Task.yield()
            } catch { return }
        }
    }
}
