import BanderaClient
import Flags
import Testing

/// Dates of flags go by the cluster's time, whatever the clock of the program's machine shows.
struct ClusterTimeTests {
    private static let noon = Timestamp(milliseconds: 1_700_000_000_000)
    private static let day: Int64 = 86_400_000

    @Test("what a node says corrects a wrong clock, by the middle of the round trip")
    func correction() {
        let time = ClusterTime()
        #expect(time.corrected(Self.noon) == Self.noon)
        let ahead = Self.noon.milliseconds + 3_600_000
        time.heard(ahead, at: Self.noon, roundTripMicroseconds: 40_000)
        #expect(time.corrected(Self.noon).milliseconds == ahead + 20)
        // The last correction stays when nobody answers, and when a released node does.
        time.heard(0, at: Self.noon, roundTripMicroseconds: 40_000)
        #expect(time.corrected(Self.noon).milliseconds == ahead + 20)
        time.heard(Self.noon.milliseconds, at: Self.noon, roundTripMicroseconds: 0)
        #expect(time.corrected(Self.noon) == Self.noon)
    }

    @Test("what may be the time that the answer took changes nothing")
    func tolerance() {
        let time = ClusterTime()
        time.heard(Self.noon.milliseconds + 200, at: Self.noon, roundTripMicroseconds: 1_000)
        #expect(time.corrected(Self.noon) == Self.noon)
        // Half of eight seconds, and the answer may have been made at either end.
        time.heard(Self.noon.milliseconds, at: Self.noon, roundTripMicroseconds: 8_000_000)
        #expect(time.corrected(Self.noon) == Self.noon)
    }

    @Test("nonsense does not trap", arguments: [Int64.max, 1])
    func nonsense(time: Int64) {
        let clock = ClusterTime()
        clock.heard(time, at: Timestamp(milliseconds: .min), roundTripMicroseconds: .max)
        clock.heard(time, at: Timestamp(milliseconds: .max), roundTripMicroseconds: 0)
        _ = clock.corrected(Self.noon)
    }

    @Test("a program whose clock is 200 days behind has today's flags", .timeLimit(.minutes(1)))
    func aWrongClock() async throws {
        let cluster = try FakeCluster()
        defer { cluster.remove() }
        cluster.clockAhead = 200 * Self.day
        let today = Timestamp(milliseconds: cluster.time)
        cluster.change("begun") { $0.start = today.advanced(by: -Self.day) }
        cluster.change("ended") { $0.end = today.advanced(by: -Self.day) }
        cluster.change("coming") { $0.start = today.advanced(by: Self.day) }
        let node = try await FakeNode.start(cluster, id: 1, region: "MX")
        let client = try BanderaClient(
            ClientConfiguration(
                endpoints: [node.endpoint],
                environment: acme,
                credentials: cluster.credentials,
                cluster: FakeCluster.name
            )
        )
        try await client.waitUntilReady()
        let ana = EvaluationContext(targetingKey: "ana")
        // The time comes with the list of nodes, a moment after the flags.
        while !client.isEnabled(FlagKey("begun"), context: ana) { await Task.yield() }
        #expect(!client.isEnabled(FlagKey("ended"), context: ana))
        #expect(!client.isEnabled(FlagKey("coming"), context: ana))
        await client.shutdown()
        await node.stop()
    }
}
