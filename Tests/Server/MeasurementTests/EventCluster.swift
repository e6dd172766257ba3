import BanderaClientProtocol
import BanderaUsage
import FlagStore
import Flags
import Measurement
import Service
import Testing

/// A store with the flag `menu`, and three nodes that count events in it.
struct EventCluster {
    static let production = EnvironmentID(organization: "acme", environment: "production")
    static let server = Self.caller("shop", .serverSDK)
    static let page = Self.caller("web", .clientSDK)

    var store = FlagStore()
    var now = Timestamp(milliseconds: 1_770_000_000_000)
    /// Those of servers, then those of public tokens.
    var batchers = (0..<6).map {
        EventBatcher(EventQueue(), node: UInt64($0 % 3 + 1), isPublic: $0 >= 3)
    }

    init(format: UInt32 = FormatLevel.newest, _ change: (inout FlagDefinition) -> Void = { _ in }) {
        for raise in Command.formatRaises.prefix(Int(format) - 1) { self.apply(raise) }
        self.apply(.putOrganization(Organization(id: "acme", name: "Acme")))
        self.apply(.putEnvironment(Environment(id: Self.production, name: "Production")))
        var flag = FlagDefinition(key: "menu", enabled: true, status: .active)
        change(&flag)
        self.apply(.createFlag(Self.production, flag))
    }

    static func caller(_ name: String, _ role: Role) -> Caller {
        Caller(
            actor: "token/acme/\(name)",
            authority: Authority(role: role, organization: "acme", environment: "production")
        )
    }

    @discardableResult
    mutating func apply(_ command: Command) -> Outcome {
        #expect(command.format <= self.store.cluster.format)
        let revision = Revision(self.store.applied.rawValue + 1)
        let stamp = CommandStamp(revision: revision, time: self.now, actor: "operator/ana")
        return self.store.apply(command, stamp: stamp).outcome
    }

    /// Starts a release whose first step has half of the users, and measures errors and `order`.
    mutating func startRelease(serversOnly: Bool = false) {
        var step = ReleaseStep(rollout: RolloutPercentage(thousandths: 50_000))
        step.evaluationsMin = 1_000
        let plan = ReleasePlan(
            steps: [step, ReleaseStep(rollout: .all)],
            guardrails: [
                Guardrail(metric: .errorRate, threshold: 0.02),
                Guardrail(metric: FlagMetric(event: "order", aggregation: .sum), margin: 1),
            ],
            serversOnly: serversOnly
        )
        let outcome = self.apply(.startRelease(Self.production, "menu", plan))
        #expect(outcome == .done(self.store.applied))
    }

    mutating func wait(minutes: Int64) {
        self.now = Timestamp(milliseconds: self.now.milliseconds + minutes * 60_000)
    }

    // MARK: Sending

    func serve(
        _ user: String,
        of company: String = "",
        at node: Int = 0,
        by caller: Caller = Self.server
    ) {
        self.serve([EvaluationContext(targetingKey: user, company: company)], at: node, by: caller)
    }

    func serve(_ contexts: [EvaluationContext], at node: Int = 0, by caller: Caller = Self.server) {
        var batch = ServedBatch(
            in: Self.production,
            to: caller,
            from: SharedStore(self.store),
            now: self.now
        )
        batch.evaluations = contexts.map {
            ServedEvaluation(
                EvaluateRequest(environment: Self.production, key: "menu", context: $0),
                error: nil
            )
        }
        guard let report = EventIntake.read(batch) else { return }
        self.batchers[node + (report.isPublic ? 3 : 0)].queue.add(served: report)
    }

    @discardableResult
    func send(
        _ report: UsageReport,
        to node: Int = 0,
        by caller: Caller = Self.server
    ) throws
        -> UsageReceipt
    {
        let counted = try #require(
            EventIntake.read(report, from: caller, self.store, now: self.now)
        )
        #expect(self.batchers[node + (counted.isPublic ? 3 : 0)].queue.add(counted))
        return counted.receipt
    }

    /// A report over HTTP: `events` as in `/observations`, `counts` as in `/usage`.
    func report(
        of user: String,
        events: [UnitEvent] = [],
        counts: [UnitEvent] = [],
        id: UInt64 = 0
    ) -> UsageReport {
        var report = UsageReport(
            environment: Self.production,
            start: self.now,
            client: id,
            number: 1
        )
        let context = EvaluationContext(targetingKey: user)
        report.units = [UnitActivity(context: context, events: events, counts: counts)]
        report.countsUnits = true
        return report
    }

    /// Events of `menu`, with the variant that the user receives.
    func events(_ name: String, _ count: UInt64, of user: String) -> UnitEvent {
        let evaluation = self.store.view(of: Self.production)?
            .evaluate("menu", EvaluationContext(targetingKey: user), now: self.now)
        return UnitEvent(
            name,
            EventTotal(count: count),
            flag: "menu",
            variant: evaluation?.variation ?? ""
        )
    }

    /// Builds an entry on each of these nodes from the same state, and then applies them all.
    mutating func race(_ nodes: [Int]) {
        let batches = nodes.map { self.batchers[$0].next(self.store, now: self.now) }
        for (node, batch) in zip(nodes, batches) {
            if case .done(let revision) = self.apply(.recordUsage(batch)) {
                self.batchers[node].committed(at: revision)
            } else {
                self.batchers[node].refused()
            }
        }
    }

    /// Commits everything, and returns the number of rounds.
    @discardableResult
    mutating func settle() -> Int {
        var rounds = 0
        while case let nodes = self.batchers.indices.filter({ !self.batchers[$0].isEmpty }),
            !nodes.isEmpty
        {
            self.race(nodes)
            rounds += 1
        }
        return rounds
    }

    // MARK: Results

    var usage: UsageCounts {
        let variations = self.store.totals(Self.production, "menu")?.variations ?? []
        return variations.reduce(into: UsageCounts()) { $0.add($1.counts) }
    }

    var data: PhaseData? { self.store.experiments(in: Self.production).first?.data }

    /// The events of one name that the release has measured.
    func measured(_ name: String) -> UInt64 {
        let events = self.store.flag(Self.production, "menu")?.flag.phase?.events ?? []
        guard let index = events.firstIndex(of: name) else { return 0 }
        var count: UInt64 = 0
        self.data?.forEachUnit { count += $1[index].count }
        return count
    }

    /// The arms of each unit of the release, as bits.
    var arms: [UInt16] {
        var arms: [UInt16] = []
        self.data?.forEachUnit { arms.append($1.arms) }
        return arms
    }

    func uncounted(_ cause: UncountedCause) -> UInt64 {
        self.store.uncountedEvents(in: Self.production).first { $0.cause == cause.rawValue }?.count
            ?? 0
    }
}
