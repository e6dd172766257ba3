internal import Experiments
internal import FlagStore
internal import Flags
internal import Raft

extension Study {
    /// Experiments and bandits in which one variation converts later, with the default window and without one.
    mutating func lateOutcomes() {
        self.table(
            "Late outcomes",
            "Runs",
            "Wrong decisions",
            "Right decisions",
            "Wrong without a window"
        )
        typealias Arm = LateTraffic.Arm
        let scenarios: [(name: String, arms: [Arm], isBandit: Bool)] = [
            (
                "A/A, 10 %; 60 % of the control's come 5 days late",
                [Arm(0.1, late: 0.6, days: 5), Arm(0.1)], false
            ),
            (
                "12 % against 10 %; two thirds of the control's come 5 days late",
                [Arm(0.12, late: 0.67, days: 5), Arm(0.1)], false
            ),
            (
                "10 % against 15 %; 80 % of the latter come 3 days late",
                [Arm(0.1), Arm(0.15, late: 0.8, days: 3)], false
            ),
            (
                "Bandit, 10 % against 20 %; 80 % of the latter come a day late",
                [Arm(0.1), Arm(0.2, late: 0.8, days: 1)], true
            ),
        ]
        for (name, arms, isBandit) in scenarios {
            let best =
                arms[0].rate == arms[1].rate ? nil : arms[0].rate > arms[1].rate ? "off" : "on"
            let (windowed, unlimited) = (
                self.choices(
                    arms,
                    isBandit: isBandit,
                    window: ExperimentLimits.defaultWindowSeconds
                ),
                self.choices(arms, isBandit: isBandit, window: 0)
            )
            let isWrong = { (choice: String?) in choice != nil && choice != best }
            let (wrong, right) = (Frequency(windowed, isWrong), Frequency(windowed) { $0 == best })
            self.row(name, windowed.count, wrong, right, Frequency(unlimited, isWrong))
            self.expect(wrong, in: 0...0.05, "\(name): wrong decisions")
            if best == "on" { self.expect(right, in: 0.9...1, "\(name): right decisions") }
        }
    }

    /// The first decision of each run, with a look every day for 21 days; of a bandit, its leader at the end.
    private mutating func choices(
        _ arms: [LateTraffic.Arm],
        isBandit: Bool,
        window: UInt32
    ) -> [String?] {
        let plan = ExperimentPlan(
            variations: WeightedVariation.split(percent: 50),
            goal: .conversion,
            bandit: isBandit ? BanditPlan(periodSeconds: 86_400, floor: 0.1) : nil,
            windowSeconds: window
        )
        return (0..<self.runs / 20).map { _ in
            var traffic = LateTraffic(plan, arms: arms, seed: self.seeds.next())
            var leader = ""
            for _ in 1...21 {
                let result = traffic.passDay(users: 1_000)
                if result.recommendation == .ship { return result.leader }
                if result.recommendation == .keepControl { return "off" }
                leader = result.leader
            }
            return isBandit && !leader.isEmpty ? leader : nil
        }
    }
}

/// Simulated users whose conversions can come days after their exposure.
private struct LateTraffic {
    struct Arm {
        let rate: Double
        /// The share of the conversions that are late.
        let late: Double
        let days: Int

        init(_ rate: Double, late: Double = 0, days: Int = 0) {
            (self.rate, self.late, self.days) = (rate, late, days)
        }
    }

    private static let day: Int64 = 86_400_000

    private var stored: StoredExperiment
    private let arms: [Arm]
    private var random: SplitMix64
    private var today = 0
    /// By the day on which they are reported.
    private var rows: [Int: [Observations.Row]] = [:]

    init(_ plan: ExperimentPlan, arms: [Arm], seed: UInt64) {
        self.stored = StoredExperiment(Experiment(simulating: plan))
        self.arms = arms
        self.random = SplitMix64(seed: seed)
    }

    /// Reports the events of a day at noon, lets a bandit end its period, and returns the result at midnight.
    mutating func passDay(users: Int) -> ExperimentResult {
        let experiment = self.stored.experiment
        let control = Double(experiment.plan.variations[0].weight) / Double(WeightedVariation.total)
        for _ in 0..<users {
            let (unit, index) = (self.random.next(), self.random.uniform() < control ? 0 : 1)
            let arm = self.arms[index]
            self.report(
                UnitRecord(arms: 1 << index, totals: [EventTotal(count: 1)]),
                of: unit,
                after: 0
            )
            guard self.random.uniform() < arm.rate else { continue }
            let conversion = UnitRecord(totals: [EventTotal(), EventTotal(count: 1)])
            self.report(
                conversion,
                of: unit,
                after: self.random.uniform() < arm.late ? arm.days : 0
            )
        }
        let rows = self.rows.removeValue(forKey: self.today) ?? []
        self.today += 1
        let now = Timestamp(milliseconds: Int64(self.today) * Self.day)
        self.stored.add(
            Observations(
                environment: experiment.environment,
                flag: experiment.flag,
                phase: experiment.phase,
                rows: rows
            ),
            now: now.advanced(by: -Self.day / 2)
        )
        let result = experiment.analyzed(self.stored.data, now: now)
        if experiment.plan.bandit != nil { self.endPeriod(now: now) }
        return result
    }

    private mutating func report(_ record: UnitRecord, of unit: UInt64, after days: Int) {
        self.rows[self.today + days, default: []].append(
            Observations.Row(unit: unit, record: record)
        )
    }

    private mutating func endPeriod(now: Timestamp) {
        let command = Steering(self.stored.experiment, self.stored.data, now: now).command()
        if let decision = command?.decision { self.stored.experiment.decisions.append(decision) }
        guard let checkpoint = command?.checkpoint, let weights = command?.decision?.weights else {
            return
        }
        self.stored.experiment.checkpoints.append(checkpoint)
        self.stored.experiment.plan.variations = weights
        guard !self.stored.experiment.plan.hasWindow else { return }
        self.stored.experiment.phaseStartedAt = now
        self.stored = StoredExperiment(self.stored.experiment)
    }
}
