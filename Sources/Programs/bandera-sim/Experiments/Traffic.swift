internal import FlagStore
internal import Flags
internal import Raft

/// Simulated visits, and the sums that a node would keep of them.
struct Traffic {
    /// What a visit reports as the first event of the plan.
    enum Behavior {
        /// A new user has the event with the probability of their arm.
        case events([Double])
        /// A share of new users reports a log-normal value with a median of 100; by default, its mean is 308.
        ///
        /// In the second arm, the values are multiplied by `factor`.
        case skewed(share: Double, sigma: Double = 1.5, factor: Double = 1)
        /// Half of the visits are returns, every 20th user has most errors, and some errors repeat 200 times.
        case returning
    }

    private(set) var summary: PhaseSummary
    private let weights: [UInt64]
    private var random: SplitMix64
    private var users: [(arm: Int, visits: UInt64, errors: UInt64)] = []
    /// Reused, to avoid an allocation per visit.
    private var record = UnitRecord(totals: [EventTotal(), EventTotal()])

    init(_ plan: ExperimentPlan, seed: UInt64) {
        self.summary = PhaseSummary(plan)
        self.weights = plan.variations.map { UInt64($0.weight) }
        self.random = SplitMix64(seed: seed)
    }

    mutating func visit(_ count: Int, _ behavior: Behavior) {
        // Users with equal records are added together.
        var counts = self.weights.map { _ in (without: 0, with: 0) }
        for _ in 0..<count {
            let arm = self.nextArm()
            switch behavior {
            case .events(let rates) where self.uniform() < rates[arm]: counts[arm].with += 1
            case .skewed(let share, let sigma, let factor) where self.uniform() < share:
                let value = 100 * self.random.logNormal(sigma) * (arm == 1 ? factor : 1)
                self.add(arm, EventTotal(value: value) ?? EventTotal())
            case .returning: self.visitAgain(orJoin: arm)
            default: counts[arm].without += 1
            }
        }
        for (arm, count) in counts.enumerated() {
            self.add(arm, EventTotal(), times: count.without)
            self.add(arm, EventTotal(count: 1), times: count.with)
        }
    }

    private mutating func visitAgain(orJoin arm: Int) {
        let index = min(Int(2 * self.uniform() * Double(self.users.count)), self.users.count)
        if index == self.users.count { self.users.append((arm, 0, 0)) }
        var user = self.users[index]
        if user.visits > 0 {
            self.add(user.arm, EventTotal(count: user.errors), visits: user.visits, times: -1)
        }
        user.visits += 1
        if self.uniform() < (index.isMultiple(of: 20) ? 0.15 : 0.002) {
            user.errors += self.uniform() < 0.001 ? 200 : 1
        }
        self.add(user.arm, EventTotal(count: user.errors), visits: user.visits)
        self.users[index] = user
    }

    /// Adds a user `times` times.
    mutating func add(_ arm: Int, _ total: EventTotal, visits: UInt64 = 1, times: Int = 1) {
        self.record.arms = 1 << arm
        self.record.totals[0].count = visits
        self.record.totals[1] = total
        self.summary.add(self.record, sign: times)
    }

    private mutating func nextArm() -> Int {
        var (bucket, arm) = (UInt64(self.uniform() * Double(WeightedVariation.total)), 0)
        while bucket >= self.weights[arm] {
            bucket -= self.weights[arm]
            arm += 1
        }
        return arm
    }

    private mutating func uniform() -> Double { self.random.uniform() }
}

extension SplitMix64 {
    /// A number from 0 to below 1.
    mutating func uniform() -> Double { Double(self.next() >> 11) * 0x1p-53 }
}

extension Experiment {
    /// A running experiment outside of any cluster.
    init(simulating plan: ExperimentPlan) {
        let (id, start) = (Revision(1), Timestamp(milliseconds: 0))
        self.init(
            id: id,
            environment: EnvironmentID(organization: "simulation", environment: "production"),
            flag: FlagKey("feature"),
            plan: plan,
            phase: id,
            phaseStartedAt: start,
            startedAt: start,
            startedBy: "",
            revision: id
        )
    }
}

extension WeightedVariation {
    /// The arms outside and inside a rollout.
    static func split(percent: UInt32) -> [WeightedVariation] {
        let inside = Self.total / 100 * percent
        return [
            Self(variation: "off", weight: Self.total - inside),
            Self(variation: "on", weight: inside),
        ]
    }
}
