internal import Experiments
internal import FlagStore
internal import Flags
internal import Raft

extension Study {
    /// A/A experiments: 20,000 users and 100 looks.
    mutating func falseAlarms() {
        self.table("A/A experiment", "Runs", "False alarms", "With Welch's test at every look")
        let revenue = FlagMetric(event: "revenue", aggregation: .sum)
        let scenarios: [(String, FlagMetric, UInt32, Traffic.Behavior, Int)] = [
            ("Conversion of 10 %", .conversion, 50, .events([0.1, 0.1]), self.runs),
            ("Skewed revenue, split 90:10", revenue, 10, .skewed(share: 0.1), self.runs / 8),
            ("Rare purchases", revenue, 50, .skewed(share: 0.01), self.runs / 8),
            ("Revenue with outliers", revenue, 50, .skewed(share: 0.1, sigma: 4), self.runs / 8),
            ("Error rate, returning users", .errorRate, 50, .returning, self.runs / 8),
        ]
        for (name, goal, percent, behavior, count) in scenarios {
            let plan = ExperimentPlan(
                variations: WeightedVariation.split(percent: percent),
                goal: goal
            )
            let runs = (0..<count).map { _ in
                let looks = self.observe(plan, behavior, visits: 20_000, looks: 100)
                return (
                    sequential: looks.contains { [.better, .worse].contains($0.finding) },
                    naive: looks.contains { $0.welchPValue ?? 1 < 0.05 }
                )
            }
            let alarms = Frequency(runs, \.sequential)
            self.row(name, count, alarms, Frequency(runs, \.naive))
            self.expect(alarms, in: 0...0.05, "\(name): false alarms")
        }
    }

    /// Experiments that are sized for a power of 80 %.
    mutating func power() throws {
        self.table(
            "Conversion",
            "Runs",
            "Planned users",
            "Detected at the end",
            "At one of 20 looks"
        )
        for (before, after) in [(0.1, 0.11), (0.1, 0.08), (0.02, 0.03)] {
            let units = try ExperimentSizing(baseline: before, effect: after - before).units
            let plan = ExperimentPlan(
                variations: WeightedVariation.split(percent: 50),
                goal: .conversion,
                plannedUnits: units
            )
            let runs = (0..<self.runs / 4).map { _ in
                self.observe(plan, .events([before, after]), visits: Int(units), looks: 20).map {
                    $0.finding == (after > before ? .better : .worse)
                }
            }
            let name = "\(Self.percent(before)) to \(Self.percent(after))"
            let detected = Frequency(runs) { $0.contains(true) }
            self.row(name, runs.count, units, Frequency(runs) { $0.last == true }, detected)
            self.expect(detected, in: 0.8...1, "\(name): power")
        }
    }

    /// Bandits with three arms that are one point apart.
    mutating func bandits() {
        self.table("Baseline", "Runs", "Median regret", "90th percentile", "Best arm leads")
        for (name, drift) in [
            ("Constant", 0.0), ("Rises by 6 points", 0.06), ("Falls by 6 points", -0.06),
        ] {
            let runs = (0..<self.runs / 40).map { _ in self.bandit(drift: drift) }
            let regrets = runs.map(\.regret)
            self.row(
                name,
                runs.count,
                Self.quantile(0.5, of: regrets),
                Self.quantile(0.9, of: regrets),
                Frequency(runs, \.isBestLeading)
            )
            self.expect(
                Frequency(runs, \.isBestLeading),
                in: 0.9...1,
                "\(name): the best arm leads"
            )
            self.expect(
                Frequency(runs) { $0.regret < 500 },
                in: 0.8...1,
                "\(name): half the regret of an equal split"
            )
        }
    }

    /// The result of the second arm at each look.
    private mutating func observe(
        _ plan: ExperimentPlan,
        _ behavior: Traffic.Behavior,
        visits: Int,
        looks: Int
    ) -> [ArmResult] {
        let experiment = Experiment(simulating: plan)
        var traffic = Traffic(plan, seed: self.seeds.next())
        return (0..<looks).map { _ in
            traffic.visit(visits / looks, behavior)
            return experiment.analyzed(
                PhaseData(summary: traffic.summary),
                now: experiment.startedAt
            ).goal[1]
        }
    }

    /// The regret is the expected number of lost conversions: 1,000 for an equal split.
    private mutating func bandit(drift: Double) -> (regret: Int, isBestLeading: Bool) {
        let (periods, visits, gaps) = (25, 4_000, [0.02, 0.01, 0])
        let plan = ExperimentPlan(
            variations: WeightedVariation.equal(["a", "b", "c"]),
            goal: .conversion,
            bandit: BanditPlan(periodSeconds: 1, floor: 0.05)
        )
        var experiment = Experiment(simulating: plan)
        var traffic = Traffic(plan, seed: self.seeds.next())
        var regret = 0.0
        for period in 1...periods {
            let best = 0.1 + drift * Double(period) / Double(periods)
            traffic.visit(visits, .events(gaps.map { best - $0 }))
            for (arm, gap) in zip(experiment.plan.variations, gaps) {
                regret +=
                    gap * Double(visits) * Double(arm.weight) / Double(WeightedVariation.total)
            }
            let now = Timestamp(milliseconds: Int64(period) * 1_000)
            let command = Steering(experiment, PhaseData(summary: traffic.summary), now: now)
                .command()
            if let decision = command?.decision { experiment.decisions.append(decision) }
            guard let checkpoint = command?.checkpoint, let weights = command?.decision?.weights
            else { continue }
            experiment.checkpoints.append(checkpoint)
            (experiment.plan.variations, experiment.phaseStartedAt) = (weights, now)
            traffic = Traffic(experiment.plan, seed: self.seeds.next())
        }
        return (Int(regret), experiment.plan.variations[2].weight > WeightedVariation.total / 2)
    }
}
