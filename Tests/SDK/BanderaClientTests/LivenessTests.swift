import BanderaClient
import BanderaClientProtocol
import Glibc
import NIOCore
import NIOPosix
import Synchronization
import Testing

/// What a client tells its node about itself, and when it stops trusting its flags.
@Suite(.timeLimit(.minutes(10))) struct LivenessTests {
    static func withClient(
        reportingEvery interval: Duration = .seconds(600),
        _ body: (BanderaClient, FakeCluster) async throws -> Void
    ) async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let revision = cluster.change("search")
        var configuration = ClientConfiguration(
            endpoints: [node.endpoint],
            environment: acme,
            credentials: cluster.credentials,
            usage: .on(interval: interval)
        )
        configuration.application = "cart"
        configuration.timing.staleAfter = .seconds(5)
        configuration.timing.callTimeout = .seconds(120)
        configuration.timing.keepAliveTimeout = .seconds(120)
        let client = try BanderaClient(configuration)
        try await client.waitForRevision(revision, timeout: .seconds(120))
        try await body(client, cluster)
        await client.shutdown()
        await node.stop()
    }

    @Test func aClientHasANameAsksForRevisionsAndSaysGoodbye() async throws {
        try await Self.withClient { client, cluster in
            #expect(cluster.watches[0].subscriber?.application == "cart")
            let wait = Task {
                try? await client.waitForRevision(Revision(99), timeout: .seconds(600))
            }
            var sent = cluster.acknowledgements.stream.makeAsyncIterator()
            while try #require(await sent.next()).wanted != Revision(99) {}
            await client.shutdown()
            while try !#require(await sent.next()).isLeaving {}
            await wait.value
        }
    }

    @Test func aFlushCommitsWhatANodeHasOnlyAccepted() async throws {
        try await Self.withClient(reportingEvery: .milliseconds(100)) { client, cluster in
            #expect(!client.isEnabled("serach"))
            #expect(
                client.stringValue("search", default: "none", context: EvaluationContext("ana"))
                    == "none"
            )
            while cluster.reports.isEmpty { await Task.yield() }
            try await client.flush()
            let failures = cluster.reports.filter(\.waitsForCommit).flatMap(\.failures)
            #expect(
                failures.map { "\($0.flag) \($0.code) \($0.count)" }.sorted() == [
                    "search TYPE_MISMATCH 1", "serach FLAG_NOT_FOUND 1",
                ]
            )
        }
    }

    /// In a process of its own, because it stops the event loops that all tests share.
    @Test func aFrozenClientIsStaleBeforeItsEventLoopRunsAgain() async {
        await #expect(processExitsWith: .success) {
            try await LivenessTests.withClient { client, cluster in
                let isFrozen = Atomic(true)
                for loop in MultiThreadedEventLoopGroup.singleton.makeIterator() {
                    loop.execute { while isFrozen.load(ordering: .relaxed) { usleep(10_000) } }
                }
                while client.freshness == .live { usleep(10_000) }
                let revision = cluster.change("search")
                #expect(
                    client.boolDetails("search", default: false, context: EvaluationContext("ana"))
                        .reason == .stale
                )
                isFrozen.store(false, ordering: .relaxed)
                let freshness = try await client.waitUntilReady(timeout: .seconds(120))
                #expect(freshness == .live)
                #expect(client.revision == revision)
                #expect(
                    cluster.watches.count > 1
                        && Set(cluster.watches.map(\.subscriber?.id)).count == 1
                )
            }
        }
    }
}
