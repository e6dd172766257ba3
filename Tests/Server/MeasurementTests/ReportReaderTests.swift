import BanderaClient
import BanderaClientProtocol
import BanderaUsage
import BanderaWire
import FlagStore
import Flags
import Measurement
import PropertyTestKit
import Testing

@Suite struct ReportReaderTests {
    enum Scenario: CaseIterable, Sendable {
        case release, nextStep, experiment, stoppedExperiment
    }

    private static let production = EventCluster.production

    @Test(arguments: Scenario.allCases, [FormatLevel.epochs, FormatLevel.newest])
    func countsAsTheSwiftSDKsReportDoes(_ scenario: Scenario, format: UInt32) throws {
        var (swift, other) = (Self.cluster(scenario, format), Self.cluster(scenario, format))
        var activity = Activity(start: swift.now)
        var random = SeededGenerator(seed: 36)
        activity.simulate(on: &swift, &random)
        if scenario == .experiment {
            var rolledBack = FlagPatch()
            rolledBack.enabled = false
            swift.apply(.updateFlag(Self.production, "menu", rolledBack))
            other.now = swift.store.time
            other.apply(.updateFlag(Self.production, "menu", rolledBack))
            activity.simulate(on: &swift, &random)
            #expect(activity.observations.contains { $0.json.contains("bypass") } == (format > 2))
        }
        other.now = swift.now
        if let end = Self.end(of: scenario) {
            #expect(swift.apply(end) == .done(swift.store.applied))
            other.apply(end)
        }
        let binary = try #require(activity.binaryReport(now: swift.now))
        let json = try Self.parse(activity.json, in: other)
        #expect(Set(json.entries) == Set(binary.entries))
        #expect(Set(json.sketches) == Set(binary.sketches))
        #expect(try swift.send(binary) == other.send(json))
        swift.settle()
        other.settle()
        // Only a cluster at the newest level recognizes a report at another node.
        try other.send(json, to: format == FormatLevel.newest ? 1 : 0)
        other.settle()
        #expect(swift.usage.evaluations > 50 && swift.usage == other.usage)
        let data = try #require(swift.data)
        #expect(data.unitCount > 0 || data.lateEvents > 0)
        #expect(data == other.data)
    }

    @Test func aBadRowCostsOnlyItsOwnEvents() throws {
        var cluster = Self.cluster(.release, FormatLevel.newest)
        let phase = try #require(cluster.store.flag(Self.production, "menu")?.flag.phase?.id)
        let (row, long) = (
            #""flag": "menu", "phase": \#(phase)"#, String(repeating: "x", count: 1_025)
        )
        let report = try Self.parse(
            #"""
            {"later": true, "dropped": 100, "usage": [7, {"counts": {"errors": 2}},
              {"flag": "menu", "counts": {"errors": -1}},
              {"flag": "menu", "plan": "\#(long)", "role": "\ud83d\udea9\\ud800\ud800",
               "counts": {"evaluations": 3, "later": 9}}],
             "users": [{"flag": "menu", "keys": [1, "", "\#(long)", "ana"]}],
             "observations": [{\#(row), "unit": "ana", "arm": 1, "count": 3},
              {\#(row), "unit": "ben", "arm": 16, "count": 4}, {\#(row), "unit": "", "arm": 0},
              {\#(row), "unit": "ana", "event": "unknown"}, {\#(row), "dropped": 20},
              {"flag": "menu", "phase": 1, "unit": "ana", "arm": 0}]}
            """#,
            in: cluster
        )
        #expect(report.entries.map(\.key.plan) == [UsageRow.others])
        #expect(report.entries.map(\.key.role) == ["🚩\\ud800\u{FFFD}"])
        #expect(report.sketches.map(\.registers.count) == [1])
        #expect(try cluster.send(report).dropped == 11)
        cluster.settle()
        #expect(cluster.usage.evaluations == 3 && cluster.arms == [0b10])
        #expect(cluster.data?.droppedEvents == 26)
        #expect(cluster.uncounted(.overload) == 111)
    }

    @Test func refusesAReportBeyondItsLimits() {
        let zeros = { (count: Int) in "[" + String(repeating: "0,", count: count) + "0]" }
        let refusals = [
            "[]": "must be an object", #"{"usage": 1}"#: "usage",
            #"{"id": "\#(String(repeating: "x", count: 129))"}"#: "the limit is 128",
            #"{"usage": \#(zeros(10_000))}"#: "the limit is 10000",
            #"{"users": [{"flag": "a", "keys": \#(zeros(50_000))}]}"#: "the limit is 50000",
        ]
        for (json, words) in refusals {
            let status = #expect(throws: Status.self) { try Self.parse(json, in: EventCluster()) }
            #expect(status?.code == .invalidArgument && status?.message.contains(words) == true)
        }
    }

    private static func cluster(_ scenario: Scenario, _ format: UInt32) -> EventCluster {
        var cluster = EventCluster(format: format)
        if scenario == .release || scenario == .nextStep {
            cluster.startRelease()
        } else {
            let plan = ExperimentPlan(goal: FlagMetric(event: "order", aggregation: .sum))
            cluster.apply(.tenancy(.init(kind: .startExperiment(Self.production, "menu", plan))))
        }
        return cluster
    }

    /// The command that ends the phase while the report is under way.
    private static func end(of scenario: Scenario) -> Command? {
        switch scenario {
        case .release, .experiment: nil
        case .nextStep: .controlRelease(Self.production, "menu", .skip, step: 0)
        case .stoppedExperiment:
            .tenancy(.init(kind: .stopExperiment(Self.production, "menu", winner: "")))
        }
    }

    private static func parse(_ json: String, in cluster: EventCluster) throws -> UsageReport {
        var report = UsageReport(environment: Self.production, start: cluster.now)
        report.json = Array(json.utf8)
        return try report.parsed(in: cluster.store, now: cluster.now).report
    }
}

/// The same evaluations and events in the Swift SDK's recorders, and in the rows of the specification.
private struct Activity {
    let start: Timestamp
    private(set) var observations: [Value] = []
    private var users: [Value] = []
    private var sums: [UsageKey: UsageCounts] = [:]
    private let recorder = UsageRecorder()
    private let observer = ObservationRecorder()

    init(start: Timestamp) { self.start = start }

    var json: String {
        let usage = self.sums.map { key, counts -> Value in
            [
                "flag": "menu", "variant": .string(key.variation), "plan": .string(key.plan),
                "counts": counts.document,
            ]
        }
        let report: Value = [
            "id": "first", "start": .whole(self.start.milliseconds), "usage": .array(usage),
            "users": .array(self.users), "observations": .array(self.observations),
        ]
        return report.json
    }

    func binaryReport(now: Timestamp) -> UsageReport? {
        var outbox = UsageOutbox(environment: EventCluster.production, start: self.start)
        self.recorder.drain { outbox.add($0) }
        outbox.add(self.observer.drain())
        return outbox.next(now: now)
    }

    mutating func simulate(on cluster: inout EventCluster, _ random: inout SeededGenerator) {
        let flags = [cluster.store.flag(EventCluster.production, "menu")?.flag].compactMap(\.self)
        let rules = Ruleset(environment: EventCluster.production, flags: flags)
        for _ in 0..<200 {
            cluster.now = cluster.now.advanced(by: Int64(random.below(20)))
            let (now, key) = (cluster.now, "user-\(random.below(40))")
            let user = EvaluationContext(targetingKey: key, plan: random.pick(["", "FREE"]))
            var exposure: (phase: CompiledPhase, arm: Int?)?
            let variant =
                rules.evaluate("menu", user, now: now, exposure: &exposure).variation ?? ""
            func observe(_ members: Value, if event: String = "evaluation") {
                guard let phase = rules.phases["menu"], phase.events.contains(event) else { return }
                let row: Value = [
                    "flag": "menu", "phase": .whole(phase.id.rawValue), "unit": .string(key),
                    "time": .whole(now.milliseconds), "count": 1,
                ]
                self.observations.append(.document(row, and: members))
            }
            var counts = UsageCounts()
            switch random.below(4) {
            case 0:
                let total = EventTotal(count: 1, sum: Int64(random.below(9_000)) - 1_000)
                self.observer.track(metric: "order", total, user, now: now, in: rules)
                observe(["event": "order", "sum": .whole(total.sum)], if: "order")
                continue
            case 1:
                counts.errors = 1
                self.recorder.happened(.error, "menu", variant, user)
                self.observer.track(counts, "menu", user, now: now, in: rules)
                observe(["event": "error"], if: "error")
                let eligible = ExperimentPhase.eligibleError
                if exposure?.arm != nil { observe(["event": .string(eligible)], if: eligible) }
            default:
                counts.evaluations = 1
                self.recorder.evaluated("menu", variant, user)
                _ = self.observer.evaluate("menu", user, now: now, in: rules)
                guard let exposure else { break }
                observe(
                    exposure.arm.map {
                        [
                            "arm": .whole($0), "variant": .string(variant),
                            "plan": .string(user.plan),
                        ]
                    } ?? ["bypass": .string(variant)]
                )
            }
            let row = UsageKey(flag: "menu", variation: variant, plan: user.plan)
            self.sums[row, default: UsageCounts()].add(counts)
            self.users.append(["flag": "menu", "variant": .string(variant), "keys": [.string(key)]])
        }
    }
}
