import BanderaClientProtocol
import BanderaUsage
import FlagStore
import Flags
import Testing

/// Events without a time or a variant that are under way while their flag changes.
struct RecentChangesTests {
    private static let error = UnitEvent("error", EventTotal(count: 1), flag: "menu")

    private var cluster = EventCluster()
    private var batch: [UnitActivity] = []

    /// Evaluates at a node, and keeps the exposures for a later report.
    private mutating func serve(_ users: Range<Int>) {
        for user in users.map({ "u\($0)" }) {
            self.cluster.serve(user)
            let exposure = self.cluster.events("evaluation", 1, of: user)
            self.add(user, [exposure])
        }
    }

    private mutating func add(_ user: String, _ events: [UnitEvent]) {
        self.batch.append(
            UnitActivity(context: EvaluationContext(targetingKey: user), events: events)
        )
    }

    private mutating func flush() throws {
        var report = self.cluster.report(of: "")
        (report.units, self.batch) = (self.batch, [])
        try self.cluster.send(report, to: 1)
        self.cluster.settle()
    }

    private var errors: [String: UInt64] {
        let all = self.cluster.store.totals(EventCluster.production, "menu")?.variations ?? []
        let pairs = all.map { ($0.name, $0.counts.errors) }
        return Dictionary(uniqueKeysWithValues: pairs.filter { $0.1 > 0 })
    }

    /// Starts a release, and returns a user who has the new variation.
    private mutating func startRelease() throws -> String {
        self.cluster.startRelease()
        self.cluster.wait(minutes: 1)
        let cluster = self.cluster
        let user = (0..<100).map { "u\($0)" }.first {
            cluster.events("evaluation", 1, of: $0).variant == "on"
        }
        return try #require(user)
    }

    @Test mutating func aBatchThatSpansTheStartStaysOutOfTheRelease() throws {
        self.serve(0..<400)
        self.cluster.startRelease()
        self.serve(400..<500)
        try self.flush()
        // Only the few unchanged users at the boundary cannot be dated.
        #expect((500..<510).contains(self.cluster.usage.evaluations))
        #expect((100..<110).contains(self.cluster.arms.count))
        #expect(self.cluster.arms.allSatisfy { $0.nonzeroBitCount == 1 })
    }

    @Test mutating func aBatchThatSpansARollbackCountsOnce() throws {
        _ = try self.startRelease()
        self.serve(0..<400)
        self.cluster.settle()
        self.cluster.apply(.emergencyRollback(EventCluster.production, "menu"))
        self.serve(400..<500)
        try self.flush()
        #expect((500..<510).contains(self.cluster.usage.evaluations))
    }

    @Test mutating func variantsThatAnApplicationChoosesAreNotLate() throws {
        self.cluster.startRelease()
        for index in 0..<100 {
            self.add(
                "u\(index)",
                [UnitEvent(exposureTo: "menu", variant: index < 50 ? "off" : "on")]
            )
        }
        try self.flush()
        #expect(self.cluster.arms.count == 100 && self.cluster.uncounted(.late) == 0)
    }

    @Test mutating func anErrorAroundARollbackIsNotBlamedOnTheOldCode() throws {
        let user = try self.startRelease()
        var dated = Self.error
        dated.time = self.cluster.now.advanced(by: -1)
        self.cluster.apply(.emergencyRollback(EventCluster.production, "menu"))
        self.add(user, [Self.error, dated])
        try self.flush()
        #expect(self.errors == ["on": 1, UsageRow.others: 1])
        self.cluster.wait(minutes: 1)
        self.add(user, [Self.error])
        try self.flush()
        #expect(self.errors["off"] == 1)
    }

    @Test mutating func theErrorOfAFallbackBelongsToTheVariationThatFailed() throws {
        let user = try self.startRelease()
        let exposures = ["on", "off"].map { UnitEvent(exposureTo: "menu", variant: $0) }
        self.add(user, exposures + [Self.error])
        self.add(user, [exposures[1], Self.error])
        try self.flush()
        #expect(self.errors == ["on": 2])
    }
}
