import BanderaClientProtocol
import Events
import FlagStore
import Flags
import Measurement
import PropertyTestKit
import SizeTestKit
import Synchronization
import Testing

struct RawEventTests {
    private final class Disk: Sendable {
        let changes = Mutex([EventChange]())

        var events: [EventRow] {
            self.changes.withLock { $0 }.flatMap { change -> [EventRow] in
                if case .append(_, let rows, _, _) = change { rows } else { [] }
            }
        }

        func count(_ name: String) -> UInt64 {
            self.events.reduce(0) { $0 + ($1[.name] == name ? $1.total.count : 0) }
        }
    }

    private let disk = Disk()
    private var cluster = EventCluster()

    init() {
        self.cluster.batchers = (0..<6).map { [disk] in
            EventBatcher(EventQueue(), node: UInt64($0 % 3 + 1), isPublic: $0 >= 3) { new in
                disk.changes.withLock { $0 += new }
            }
        }
        let stream = KeptStream(
            in: EventCluster.production,
            days: 1,
            hashesUsers: false,
            now: self.cluster.now
        )
        let change = ResourceChange(
            organization: "acme",
            edits: [ResourceEdit(resource: stream.resource)]
        )
        self.cluster.apply(.tenancy(TenancyCommand(kind: .changeResources(change))))
    }

    @Test(arguments: TestSize.sample(0..<10 as Range<UInt64>))
    mutating func theRowsAddUpToTheUsageWhateverTheRoutesAndRetries(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var reports: [UsageReport] = []
        for id in 1...200 as ClosedRange<UInt64> {
            let user = "u\(random.below(5))"
            let events = [
                self.cluster.events(
                    random.pick(["evaluation", "error"]),
                    UInt64(1 + random.below(3)),
                    of: user
                )
            ]
            reports.append(
                random.isOne(in: 2)
                    ? self.cluster.report(of: user, counts: events, id: id)
                    : self.cluster.report(
                        of: user,
                        events: events + [UnitEvent("order", EventTotal(count: 1))],
                        id: id
                    )
            )
            for report in [reports[reports.count - 1], random.pick(reports)] {
                try self.cluster.send(report, to: random.below(3))
            }
            self.cluster.serve(user, at: random.below(3))
            if random.isOne(in: 10) { self.cluster.settle() }
        }
        self.cluster.settle()
        #expect(
            self.disk.count("evaluation") == self.cluster.usage.evaluations
                && self.disk.count("error") == self.cluster.usage.errors
        )
        #expect(self.disk.count("order") == reports.count { !$0.units[0].events.isEmpty })
    }

    @Test mutating func aPublicTokenCannotListEventsAndOldOnesAreNamed() throws {
        var report = UsageReport(environment: EventCluster.production, start: self.cluster.now)
        report.events = [-2 * EventLimits.day, 0, EventLimits.day].map {
            RawEvent(
                "order",
                EventTotal(count: 1),
                at: self.cluster.now.advanced(by: $0),
                of: EvaluationContext(targetingKey: "ana")
            )
        }
        try self.cluster.send(report, by: EventCluster.page)
        let receipt = try self.cluster.send(report)
        self.cluster.settle()
        #expect(
            receipt.keepsEvents && receipt.expired == 1
                && self.disk.events.map(\.time) == [self.cluster.now, self.cluster.now]
        )
    }

    @Test mutating func aGrowingShareMovesNobodyAndIgnoresEarlierEvaluations() throws {
        func setRollout(_ percent: UInt32) -> Outcome {
            var patch = FlagPatch()
            patch.rollout = RolloutPercentage(thousandths: percent * 1_000)
            return self.cluster.apply(.updateFlag(EventCluster.production, "menu", patch))
        }
        let plan = ExperimentPlan(share: RolloutPercentage(thousandths: 20_000), goal: .conversion)
        self.cluster.apply(
            .tenancy(TenancyCommand(kind: .startExperiment(EventCluster.production, "menu", plan)))
        )
        self.cluster.wait(minutes: 1)
        let users = (0..<500).map { "u\($0)" }
        let before = users.map { user in
            var exposure = self.cluster.events("evaluation", 1, of: user)
            exposure.time = self.cluster.now
            return exposure
        }
        self.cluster.wait(minutes: 1)
        let (shrinking, growing) = (setRollout(10), setRollout(100))
        #expect(shrinking != growing && growing == .done(self.cluster.store.applied))
        #expect(
            self.cluster.store.experiments(in: EventCluster.production).first?.experiment.plan.share
                == .all
        )
        for (user, exposure) in zip(users, before) {
            try self.cluster.send(self.cluster.report(of: user, events: [exposure]))
        }
        self.cluster.settle()
        #expect(
            (70...130).contains(self.cluster.arms.count)
                && self.disk.events.count { $0.phase != .zero } == self.cluster.arms.count
        )
        for user in users { self.cluster.serve(user) }
        self.cluster.settle()
        #expect(self.cluster.arms.count == 500 && self.cluster.data?.summary.multipleExposures == 0)
    }
}
