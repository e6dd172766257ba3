internal import Experiments
internal import FlagStore
internal import Flags
internal import Raft

extension Study {
    /// Releases whose new variation behaves as the old one does.
    mutating func harmlessReleases() {
        self.table("Harmless release", "Runs", "Rolled back", "Warned", "Finished", "Median users")
        let errors = Guardrail(metric: .errorRate)
        let scenarios: [(String, Guardrail, Traffic.Behavior)] = [
            ("Errors 1 %", errors, .events([0.01, 0.01])),
            ("Errors 1 %, margin 0.4 points", Self.withMargin, .events([0.01, 0.01])),
            ("Errors 0.05 %", errors, .events([0.0005, 0.0005])),
            ("Conversion 5 %", Guardrail(metric: .conversion), .events([0.05, 0.05])),
            (
                "Skewed latency, threshold 30 % above", Guardrail(metric: .latency, threshold: 400),
                .skewed(share: 1)
            ),
            (
                "Returning users, threshold 3 %", Guardrail(metric: .errorRate, threshold: 0.03),
                .returning
            ),
        ]
        // The units that a step of 1 % can hold are not always enough to prove these.
        let stalling: [(String, Guardrail, Traffic.Behavior)] = [
            ("Skewed latency", Guardrail(metric: .latency), .skewed(share: 1)),
            ("Returning users", errors, .returning),
            (
                "Errors 1 %, margin 0.25 points", Guardrail(metric: .errorRate, margin: 0.0025),
                .events([0.01, 0.01])
            ),
            (
                "Errors 1 %, threshold 1 %", Guardrail(metric: .errorRate, threshold: 0.01),
                .events([0.01, 0.01])
            ),
        ]
        for (name, guardrail, behavior) in scenarios + stalling {
            let runs = (0..<self.runs / 20).map { _ in self.release(guardrail, behavior) }
            let (stopped, warned) = (
                Frequency(runs, \.isRolledBack), Frequency(runs) { $0.warnedAt != nil }
            )
            self.row(
                name,
                runs.count,
                stopped,
                warned,
                Frequency(runs, \.isFinished),
                Self.quantile(0.5, of: runs.map(\.users))
            )
            self.expect(stopped, in: 0...0.05, "\(name): false rollbacks")
            // With errors right at the threshold, a step waits beyond it for ten minutes, and rightly warns.
            if guardrail.threshold != 0.01 {
                self.expect(warned, in: 0...0.15, "\(name): false predictions")
            }
            if stalling.contains(where: { $0.0 == name }) { continue }
            self.expect(Frequency(runs, \.isFinished), in: 0.9...1, "\(name): finished")
        }
    }

    /// Releases that raise an error rate of 1 %, or that lose all of 5 % of conversions.
    mutating func regressions() {
        self.table(
            "Regression",
            "Runs",
            "Rolled back",
            "Median users",
            "90th percentile",
            "Warned first",
            "Median lead"
        )
        var scenarios = [("No conversions", Guardrail(metric: .conversion), [0.05, 0])]
        for points in [0.5, 1, 5] {
            let rates = [0.01, 0.01 + points / 100]
            scenarios.append(("Errors +\(points) points", Guardrail(metric: .errorRate), rates))
            scenarios.append(("Errors +\(points) points, margin 0.4", Self.withMargin, rates))
        }
        for (name, guardrail, rates) in scenarios {
            let runs = (0..<self.runs / 20).map { _ in self.release(guardrail, .events(rates)) }
            let stopped = runs.filter(\.isRolledBack)
            let (users, leads) = (
                stopped.map(\.users),
                stopped.compactMap { run in run.warnedAt.map { run.users - $0 } }
            )
            self.row(
                name,
                runs.count,
                Frequency(runs, \.isRolledBack),
                Self.quantile(0.5, of: users),
                Self.quantile(0.9, of: users),
                Frequency(stopped) { $0.warnedAt != nil },
                Self.quantile(0.5, of: leads)
            )
            // Half a point is the default tolerance itself.
            guard guardrail.margin != nil || abs(rates[1] - rates[0]) > 0.009 else { continue }
            self.expect(Frequency(runs, \.isRolledBack), in: 0.95...1, "\(name): rolled back")
        }
    }

    private static let withMargin = Guardrail(metric: .errorRate, margin: 0.004)

    private struct Outcome {
        var isRolledBack = false
        var isFinished = false
        /// Users who got the new variation, summed over the steps.
        var users = 0
        /// The same at the first prediction of a breach.
        var warnedAt: Int?
    }

    /// A look follows every second, with 1,000 visits; the hold is five looks long, and each step requires proof.
    private mutating func release(_ guardrail: Guardrail, _ behavior: Traffic.Behavior) -> Outcome {
        let (percentages, visits, hold): ([UInt32], _, _) = ([1, 5, 25, 50, 100], 1_000, 5)
        var outcome = Outcome()
        steps: for percent in percentages {
            let plan = ExperimentPlan(
                variations: WeightedVariation.split(percent: percent),
                guardrails: [guardrail]
            )
            var experiment = Experiment(simulating: plan)
            experiment.releaseSteps = UInt32(percentages.count)
            var traffic = Traffic(plan, seed: self.seeds.next())
            let earlier = outcome.users
            for look in 1...ExperimentLimits.unitsMax / visits {
                traffic.visit(visits, behavior)
                outcome.users = earlier + traffic.summary.armUnits[1]
                var signals = Signals()
                signals.waitEnd = experiment.startedAt.advanced(by: Int64(hold + 600) * 1_000)
                let steering = Steering(
                    experiment,
                    PhaseData(summary: traffic.summary),
                    signals: signals,
                    now: experiment.startedAt.advanced(by: Int64(look) * 1_000)
                )
                guard let decision = steering.command(isStepDue: look >= hold)?.decision else {
                    continue
                }
                experiment.decisions.append(decision)
                if decision.cause == .passed { continue steps }
                // The step at 100 % has no control group, and here does not know that earlier ones passed.
                if decision.cause == .predictedBreach, !decision.isBlind, outcome.warnedAt == nil {
                    outcome.warnedAt = outcome.users
                }
                outcome.isRolledBack = decision.action == .rollback
                if outcome.isRolledBack { break }
            }
            return outcome
        }
        outcome.isFinished = true
        return outcome
    }
}
