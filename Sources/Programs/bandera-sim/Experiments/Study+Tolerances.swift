internal import Experiments
internal import FlagStore
internal import Flags
internal import Raft

extension Study {
    /// Guardrails without a limit: once harmless, and once with twice the tolerance that they state.
    mutating func tolerances() {
        self.table(
            "Default tolerance",
            "Runs",
            "Tolerance",
            "False alarms",
            "Harmless passes",
            "Median users",
            "With 0.1 standard deviations",
            "Twice the tolerance passes",
            "Is rolled back"
        )
        for scenario in Scenario.all {
            let guardrail = Guardrail(metric: scenario.metric)
            let harmless = self.steps(guardrail, scenario, harm: 0)
            let tolerance = harmless.compactMap(\.tolerance).sorted()[harmless.count / 2]
            let harmful = self.steps(guardrail, scenario, harm: 2 * tolerance)
            let former = scenario.formerTolerance.map {
                self.steps(Guardrail(metric: scenario.metric, margin: $0), scenario, harm: 0)
            }
            func users(_ runs: [GuardrailResult]) -> String {
                Self.quantile(0.5, of: runs.filter { $0.status == .passed }.map { Int($0.units) })
            }
            let (alarms, passes, misses) = (
                Frequency(harmless) { $0.status == .breached },
                Frequency(harmless) { $0.status == .passed },
                Frequency(harmful) { $0.status == .passed }
            )
            let caught = Frequency(harmful) { $0.status == .breached }
            self.row(
                scenario.name,
                harmless.count,
                ExperimentWording(.english).difference(tolerance, of: scenario.metric).dropFirst(),
                alarms,
                passes,
                users(harmless),
                users(former ?? []),
                misses,
                caught
            )
            self.expect(alarms, in: 0...0.05, "\(scenario.name): false alarms")
            self.expect(misses, in: 0...0.05, "\(scenario.name): twice the tolerance passed")
            self.expect(caught, in: 0.9...1, "\(scenario.name): twice the tolerance rolled back")
            // An extreme value may hold a harmless release.
            guard scenario.outlier?.total.sum ?? 0 == 0 else { continue }
            self.expect(passes, in: 0.9...1, "\(scenario.name): harmless releases passed")
        }
    }

    /// The last results of steps at 50 % that run until the guardrail passes or is breached.
    ///
    /// There is no hold, and a look follows whenever the users have grown by a twentieth.
    private mutating func steps(
        _ guardrail: Guardrail,
        _ scenario: Scenario,
        harm: Double
    ) -> [GuardrailResult] {
        let plan = ExperimentPlan(
            variations: WeightedVariation.split(percent: 50),
            guardrails: [guardrail]
        )
        let experiment = Experiment(simulating: plan)
        return (0..<self.runs / 10).map { _ in
            var traffic = Traffic(plan, seed: self.seeds.next())
            if let (arm, total, visits) = scenario.outlier {
                traffic.add(arm, total, visits: visits)
            }
            while true {
                let users = traffic.summary.armUnits.reduce(0, +)
                traffic.visit(max(100, users / 20), scenario.behavior(harm))
                let data = PhaseData(summary: traffic.summary)
                let result = experiment.analyzed(data, now: experiment.startedAt).guardrails[0]
                if [.passed, .breached].contains(result.status) || users > scenario.usersMax {
                    return result
                }
            }
        }
    }
}

private struct Scenario: Sendable {
    let name: String
    let metric: FlagMetric
    /// A tenth of the true standard deviation between units, or 1 point for rare errors.
    var formerTolerance: Double?
    /// An extreme user who arrives first, in the arm where they make the feature look better.
    var outlier: (arm: Int, total: EventTotal, visits: UInt64)?
    var usersMax = ExperimentLimits.unitsMax
    /// The users' behavior if the feature is worse by an amount in the unit of the metric.
    let behavior: @Sendable (_ harm: Double) -> Traffic.Behavior

    private static let revenue = FlagMetric(event: "revenue", aggregation: .sum)

    static let all = [
        Scenario(name: "Latency of 113 ms", metric: .latency, formerTolerance: 6.04) {
            .skewed(share: 1, sigma: 0.5, factor: 1 + $0 / 113.3)
        },
        Scenario(name: "Heavy tail: latency of 308 ms", metric: .latency, formerTolerance: 89.7) {
            .skewed(share: 1, factor: 1 + $0 / 308)
        },
        Scenario(name: "Conversion 5 %", metric: .conversion, formerTolerance: 0.0218) {
            .events([0.05, 0.05 - $0])
        },
        Scenario(name: "Rare: 1 % buy, revenue 1.65", metric: Self.revenue, formerTolerance: 2.71) {
            .skewed(share: 0.01, sigma: 1, factor: 1 - $0 / 1.649)
        },
        Scenario(name: "Errors 1 %", metric: .errorRate, formerTolerance: 0.00995) {
            .events([0.01, 0.01 + $0])
        },
        Scenario(name: "Rare: errors 0.05 %", metric: .errorRate, formerTolerance: 0.01) {
            .events([0.0005, 0.0005 + $0])
        },
        Scenario(name: "No errors", metric: .errorRate, formerTolerance: 0.01) {
            .events([0, $0])
        },
        Scenario(
            name: "Outlier: one request of 10 minutes",
            metric: .latency,
            outlier: (0, EventTotal(count: 1, sum: 600_000 * EventTotal.scale), 1),
            usersMax: 20_000
        ) { .skewed(share: 1, sigma: 0.5, factor: 1 + $0 / 113.3) },
        Scenario(
            name: "Outlier: one purchase of 1,000,000",
            metric: Self.revenue,
            outlier: (1, EventTotal(count: 1, sum: 1_000_000 * EventTotal.scale), 1),
            usersMax: 20_000
        ) { .skewed(share: 1, sigma: 0.5, factor: 1 - $0 / 113.3) },
        Scenario(
            name: "Outlier: one user with 1,000,000 good requests",
            metric: .errorRate,
            outlier: (1, EventTotal(), 1_000_000)
        ) { .events([0.05, 0.05 + $0]) },
    ]
}
