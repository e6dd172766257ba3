import BanderaClientProtocol
import BanderaUsage
import BanderaWire
import FlagStore
import Flags
import Measurement
import PropertyTestKit
import SizeTestKit
import Synchronization
import Testing

/// Every event counts once, by whatever routes and at whichever nodes it arrives.
struct EventBatcherTests {
    private var cluster = EventCluster()

    @Test(arguments: TestSize.sample(0..<20 as Range<UInt64>))
    func aServiceThatAlsoReportsItsEvaluationsHasTheTrueErrorRate(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var cluster = self.cluster
        cluster.startRelease()
        let users = (0..<6).map { "u\($0)" }
        // For each user: 33 evaluations, their report with one error, and that error again.
        for (user, step) in users.flatMap({ user in (0..<35).map { (user, $0) } })
            .shuffled(using: &random)
        {
            let node = Int.random(in: 0..<3, using: &random)
            let error = cluster.events("error", 1, of: user)
            if step < 33 {
                cluster.serve(user, at: node)
            } else if step == 33 {
                let counts = [cluster.events("evaluation", 33, of: user), error]
                try cluster.send(cluster.report(of: user, counts: counts), to: node)
            } else {
                try cluster.send(cluster.report(of: user, events: [error]), to: node)
            }
            if Int.random(in: 0..<20, using: &random) == 0 {
                cluster.race([0, 1, 2].shuffled(using: &random))
                cluster.settle()
            }
        }
        cluster.settle()
        #expect(cluster.usage.evaluations == 6 * 33 && cluster.usage.errors == 6)
        #expect(cluster.measured("evaluation") == 6 * 33 && cluster.measured("error") == 6)
        #expect(cluster.uncounted(.duplicateEvent) == 6 * 34)
    }

    @Test mutating func otherUsersOtherTokensAndCachedValuesAddUp() throws {
        self.cluster.serve("ana")
        for (user, count, caller) in [
            ("ana", 10 as UInt64, EventCluster.server), ("ben", 5, EventCluster.server),
            ("ana", 100, EventCluster.caller("other", .serverSDK)),
        ] {
            let counts = [self.cluster.events("evaluation", count, of: user)]
            try self.cluster.send(self.cluster.report(of: user, counts: counts), to: 1, by: caller)
        }
        self.cluster.settle()
        #expect(self.cluster.usage.evaluations == 115)
        #expect(self.cluster.store.metrics(EventCluster.production, "menu")?.users == 2)
    }

    @Test mutating func evaluationsBeforeAPhaseHideNoneInIt() throws {
        let users = (0..<20).map { "u\($0)" }
        for user in users { self.cluster.serve(user) }
        self.cluster.settle()
        self.cluster.startRelease()
        for user in users {
            let exposure = self.cluster.events("evaluation", 1, of: user)
            try self.cluster.send(self.cluster.report(of: user, events: [exposure]))
        }
        self.cluster.settle()
        #expect(self.cluster.usage.evaluations == 40 && self.cluster.measured("evaluation") == 20)
        #expect(Set(self.cluster.arms) == [1, 2])
    }

    @Test(arguments: [false, true])
    func evaluationsInAnotherCompanyAddUp(isMeasured: Bool) throws {
        var cluster = EventCluster { $0.bucketBy = "company" }
        if isMeasured { cluster.startRelease() }
        cluster.serve("ana", of: "globex")
        var report = cluster.report(of: "ana", events: [UnitEvent(exposureTo: "menu")])
        report.units[0].context.company = "initech"
        try cluster.send(report)
        cluster.settle()
        #expect(cluster.usage.evaluations == 2 && cluster.arms.count == (isMeasured ? 2 : 0))
    }

    @Test(arguments: [false, true])
    func anExposureToTheOtherArmIsAMultipleExposure(isAtOnce: Bool) throws {
        var cluster = self.cluster
        cluster.startRelease()
        cluster.wait(minutes: 1)
        cluster.serve("ana")
        if !isAtOnce { cluster.settle() }
        var exposure = cluster.events("evaluation", 1, of: "ana")
        exposure.variant = exposure.variant == "on" ? "off" : "on"
        try cluster.send(cluster.report(of: "ana", events: [exposure]))
        cluster.settle()
        #expect(cluster.arms == [3] && cluster.usage.evaluations == 2)
    }

    @Test mutating func aRepeatedExposureKeepsItsArmAndItsTime() throws {
        self.cluster.startRelease()
        var exposure = self.cluster.events("evaluation", 1, of: "ana")
        exposure.time = self.cluster.now.advanced(by: 1_000)
        self.cluster.wait(minutes: 1)
        self.cluster.serve("ana")
        self.cluster.settle()
        let report = self.cluster.report(of: "ana", events: [exposure])
        try self.cluster.send(report)
        try self.cluster.send(report, to: 1)
        let batch = self.cluster.batchers[1].next(self.cluster.store, now: self.cluster.now)
        let record = try #require(batch.observations.first?.rows.first?.record)
        #expect(record.arm != nil && record.timeline.exposedAt == exposure.time)
        #expect(batch.rows.isEmpty && record.eventCount == 0)
        self.cluster.race([0])
        #expect(self.cluster.batchers[0].isEmpty && self.cluster.measured("evaluation") == 1)
    }

    @Test(arguments: [false, true])
    func onlyTheIDsOfAnSDKHoldAcrossTokens(isSDK: Bool) throws {
        var cluster = self.cluster
        var report = cluster.report(of: "ana", id: 1)
        let view = UsageCounts(.view, EventTotal(count: 1))
        report.entries = [UsageReport.Entry(UsageKey(flag: "menu", variation: "on"), view)]
        report.countsUnits = !isSDK
        for name in ["shop", "mail", "shop"] {
            try cluster.send(report, by: EventCluster.caller(name, .serverSDK))
        }
        cluster.settle()
        #expect(cluster.usage.views == (isSDK ? 1 : 2))
    }

    @Test mutating func aRouteThatIsNoLongerUsedHidesNothingForLong() throws {
        let counts = [self.cluster.events("evaluation", 1_000, of: "ana")]
        try self.cluster.send(self.cluster.report(of: "ana", counts: counts))
        for _ in 0..<4 {
            self.cluster.settle()
            self.cluster.wait(minutes: 20)
            self.cluster.serve("ana")
        }
        self.cluster.settle()
        #expect(self.cluster.usage.evaluations == 1_001)
    }

    @Test mutating func copiesOfABatchInFlightAtAllNodesCountOnce() throws {
        let error = self.cluster.events("error", 1, of: "ana")
        for node in 0..<3 {
            try self.cluster.send(self.cluster.report(of: "ana", events: [error], id: 7), to: node)
            try self.cluster.send(self.cluster.report(of: "u\(node)", events: [error]), to: node)
        }
        #expect(self.cluster.settle() == 2)
        #expect(self.cluster.usage.errors == 4 && self.cluster.uncounted(.duplicateBatch) == 2)

        self.cluster.store = FlagStore(restoring: self.cluster.store.contents())
        for (minutes, errors) in [(59 as Int64, 4 as UInt64), (2, 5)] {
            self.cluster.wait(minutes: minutes)
            try self.cluster.send(self.cluster.report(of: "ana", events: [error], id: 7))
            self.cluster.settle()
            #expect(self.cluster.usage.errors == errors)
        }
    }

    @Test func beforeFormatLevel3ANodeRecognizesOnlyItsOwnBatches() throws {
        var cluster = EventCluster(format: FormatLevel.epochs)
        let report = cluster.report(of: "a", events: [cluster.events("view", 1, of: "a")], id: 7)
        for node in [0, 0, 1] {
            try cluster.send(report, to: node)
            cluster.settle()
        }
        #expect(cluster.usage.views == 2 && cluster.store.contents().marks.isEmpty)
    }

    @Test mutating func manyReportsShareOneLogEntry() throws {
        for id in 1...200 as ClosedRange<UInt64> {
            let view = self.cluster.events("view", 1, of: "u\(id)")
            try self.cluster.send(self.cluster.report(of: "u\(id)", counts: [view], id: id))
        }
        #expect(self.cluster.settle() == 1 && self.cluster.usage.views == 200)
    }

    @Test mutating func aSenderThatWaitsIsAnsweredAfterTheCommit() throws {
        let receipts = Receipts()
        let report = self.cluster.report(of: "ana", id: 7)
        for node in 0..<2 {
            var counted = try #require(
                EventIntake.read(
                    report,
                    from: EventCluster.server,
                    self.cluster.store,
                    now: self.cluster.now
                )
            )
            counted.completion = { result in receipts.all.withLock { $0.append(try? result.get()) }
            }
            #expect(self.cluster.batchers[node].queue.add(counted))
        }
        #expect(receipts.all.withLock { $0.isEmpty })
        self.cluster.settle()
        let all = receipts.all.withLock { $0 }
        #expect(all.map { $0?.isDuplicate } == [false, true])
        #expect(all.last??.revision == self.cluster.store.applied)
    }

    @Test mutating func aFullQueueCountsServedEvaluationsAsDropped() {
        self.cluster.batchers[0] = EventBatcher(EventQueue(capacity: 8), node: 1, isPublic: false)
        for user in 0..<10 { self.cluster.serve("u\(user)") }
        self.cluster.settle()
        #expect(self.cluster.usage.evaluations == 4 && self.cluster.uncounted(.overload) == 6)
    }

    @Test(arguments: [1, 3, 20]) mutating func batchesOfAnySizeCountAlike(size: Int) throws {
        self.cluster.batchers[0] = EventBatcher(EventQueue(capacity: 8), node: 1, isPublic: false)
        for start in stride(from: 0, to: 20, by: size) {
            self.cluster.serve(
                (start..<min(20, start + size)).map {
                    EvaluationContext(targetingKey: "u\($0 % 10)")
                }
            )
        }
        self.cluster.settle()
        #expect(self.cluster.usage.evaluations == 8 && self.cluster.uncounted(.overload) == 12)
    }

    @Test func talliesKeepTheirDifferencesBeyondTheirBits() {
        let now = self.cluster.now
        var tally = EventTally(mark: nil, now: now)
        for _ in 0..<5 {
            #expect(tally.add(900_000, by: .served) == 900_000)
            tally = EventTally(mark: tally.mark, now: now)
            #expect(tally.add(900_000, by: .totaled) == 0)
        }
    }
}

private final class Receipts: Sendable {
    let all = Mutex<[UsageReceipt?]>([])
}
