import BanderaClientProtocol
import Flags
import Operations
import Testing

@Suite struct UptimeTests {
    private static let day: Int64 = 86_400_000
    private static let start: Int64 = 20_000 * day + 1_234

    /// Three nodes, each in its own region, that observe in steps of 100 ms.
    private struct Cluster {
        var meters = [UptimeMeter](repeating: UptimeMeter(), count: 3)
        var running: Set<Int> = [0, 1, 2]
        var leader: Int? = 0
        var term: UInt64 = 1
        var elapsed: Int64 = 0
        var clock = UptimeTests.start
        var stored: UptimeRecord?
        var writes = 0

        var now: Int64 { self.clock + self.elapsed }
        var uptime: Uptime? { self.stored?.uptime(now: self.now) }

        mutating func run(_ milliseconds: Int64) {
            for _ in 0..<milliseconds / 100 {
                self.elapsed += 100
                for node in self.running.sorted() { self.observe(node) }
            }
        }

        mutating func kill(_ node: Int) {
            self.running.remove(node)
            self.meters[node] = UptimeMeter(lastUp: self.meters[node].durableTime)
            if self.leader == node { self.leader = nil }
        }

        mutating func elect(_ node: Int) {
            self.running.insert(node)
            self.leader = node
            self.term += 1
        }

        private mutating func observe(_ node: Int) {
            var seen = UptimeObservation(
                now: self.now,
                elapsed: self.elapsed,
                node: UInt64(node + 1),
                term: self.term
            )
            seen.isLeading = self.leader == node
            seen.silence = self.leader == nil ? nil : 0
            seen.outageStarts = self.running.subtracting([node]).map { self.meters[$0].outageStart }
            for other in 0..<3 {
                let silence: Int64? = self.running.contains(other) ? 0 : nil
                seen.regions.updateValue(silence, forKey: "R\(other)")
            }
            guard let record = self.meters[node].observe(seen, stored: self.stored) else { return }
            self.stored = UptimeRecord(record.document)
            self.writes += 1
        }
    }

    @Test func anIdleClusterIsAlwaysUpAndWritesOnce() {
        var cluster = Cluster()
        cluster.run(120_000)
        #expect(cluster.uptime?.cluster.percent == 100 && cluster.uptime?.isPartial == true)
        #expect(cluster.writes == 1)
    }

    @Test func aLeaderThatWasAwayCountsOnlyTheElection() {
        var cluster = Cluster()
        cluster.run(5_000)
        cluster.kill(1)
        cluster.run(60_000)
        cluster.kill(0)
        cluster.run(400)
        cluster.elect(1)
        cluster.run(5_000)
        #expect(cluster.uptime?.cluster.downMilliseconds == 500)
        let region = cluster.uptime?.regions.first { $0.region == "R1" }
        #expect((60_000...62_000).contains(region?.current.downMilliseconds ?? 0))
    }

    @Test func aShortOutageIsNeverRoundedAway() {
        var cluster = Cluster()
        cluster.run(5_000)
        cluster.elect(1)
        cluster.run(5_000)
        let later = cluster.stored?.uptime(now: cluster.now + 29 * Self.day)
        #expect(later?.cluster.percent == 99.999)
        let forgotten = cluster.stored?.uptime(now: cluster.now + 31 * Self.day)
        #expect(forgotten?.cluster.percent == 100 && forgotten?.isPartial == false)
    }

    @Test func aCorrectionOfTheClockIsNoOutage() {
        var cluster = Cluster()
        cluster.run(5_000)
        cluster.clock += Self.day
        cluster.run(20_000)
        #expect(cluster.uptime?.cluster.downMilliseconds == 0)
    }

    @Test func theRecordStaysSmall() throws {
        var cluster = Cluster()
        for _ in 0..<500 {
            cluster.run(1_500)
            cluster.elapsed += Self.day
        }
        let record = try #require(cluster.stored)
        #expect(record.document.json.utf8.count < 20_000)
    }

    @Test(arguments: 1...20)
    func downtimeIsThatOfTheFaults(seed: Int) throws {
        var state = UInt64(seed)
        func random(_ count: Int) -> Int {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int(state >> 33) % count
        }
        var cluster = Cluster()
        cluster.run(3_000)
        var (down, unsure): (Int64, Int64) = (0, 0)
        for _ in 0..<20 {
            let victims = random(3) == 0 ? [0, 1, 2] : [cluster.leader ?? 0]
            for node in victims { cluster.kill(node) }
            let outage = Int64(random(50)) * 100
            cluster.run(outage)
            cluster.running = [0, 1, 2]
            cluster.elect(random(3))
            // A leader may fail before it has recorded the outage, and then its time counts as down.
            let up = Int64(1 + random(40)) * 100
            cluster.run(up)
            down += outage
            unsure += up < 1_500 ? up + 100 : 100
        }
        cluster.run(3_000)
        let measured = try #require(cluster.uptime).cluster.downMilliseconds
        #expect(measured >= down && measured <= down + unsure)
    }
}
