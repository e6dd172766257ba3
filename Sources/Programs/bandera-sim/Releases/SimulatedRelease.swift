internal import BanderaClientProtocol
internal import BanderaUsage
internal import Experiments
internal import FlagStore
internal import Flags
internal import Measurement
internal import Raft
internal import Service

/// A whole release in virtual time, through the intake, the state machine and the steering of a node.
struct SimulatedRelease {
    /// What the feature does to a request.
    struct Effect {
        /// The probability of an error, instead of the company's.
        var errors: Double?
        /// A factor on the latency.
        var latency = 1.0
    }

    struct Request {
        let user: Product.User
        let variation: String
        /// Since the start of the release.
        let minute: Int64
    }

    struct Outcome {
        var isRolledBack = false
        /// The time that it took as a multiple of the plan's; `nil` if it did not complete in 1.5 times that.
        var duration: Double?
        /// Whether a guardrail has warned of anything but an outage.
        var warnsOfHarm = false
        /// Whether the feature had an effect on any request before the last step.
        var hadEffect = false
        /// What a restart has changed, or which decision does not follow from its stored inputs.
        var fault: String?
    }

    /// The percentages and minutes of the built-in plan.
    private static let steps: [(percent: UInt32, minutes: Int64)] = [
        (5, 30), (25, 60), (50, 60), (90, 30), (100, 0),
    ]
    static let plannedMinutes = Self.steps.reduce(0) { $0 + $1.minutes }
    private static let environment = EnvironmentID(
        organization: "simulation",
        environment: "production"
    )
    private static let key = FlagKey("feature")
    private static let start = Timestamp(milliseconds: 1_800_000_000_000)

    var guardrails: [Guardrail]
    var unit = "targetingKey"
    /// The minutes in which 30 % of all requests fail, and all take three times as long.
    var outage: Range<Int64> = 0..<0
    /// The seconds between two reports, and so between two looks at new data.
    private let interval: Int64
    private var random: SplitMix64
    private var store = FlagStore()
    private var batcher = EventBatcher(EventQueue(), node: 1, isPublic: false)
    private var now = Self.start
    private var outcome = Outcome()

    init(guardrails: [Guardrail], interval: Int64, seed: UInt64) {
        self.guardrails = guardrails
        self.interval = interval
        self.random = SplitMix64(seed: seed)
    }

    consuming func run(companies: Int, _ effect: (Request) -> Effect?) -> Outcome {
        let product = Product(companies: companies, &self.random)
        self.begin()
        let looks = Int(Self.plannedMinutes * 90 / self.interval)
        let restart = Int(self.random.next(in: 1...UInt64(looks / 2)))
        // A tenth of the reports come up to a minute late.
        var reports: [Int: [Observations]] = [:]
        for look in 1...looks {
            self.now = self.now.advanced(by: self.interval * 1_000)
            let requests = product.requestsPerMinute * Double(self.interval) / 60
            for (share, delay) in [
                (0.9, 0), (0.1, Int(self.random.next(in: 0...UInt64(60 / self.interval)))),
            ] {
                let count = Int(share * requests + self.random.uniform())
                reports[look + delay, default: []] += self.serve(count, of: product, effect)
            }
            self.deliver(reports.removeValue(forKey: look) ?? [])
            if look == restart { self.restart() }
            self.steer()
            guard self.stored?.experiment.isRunning == false else { continue }
            let minutes = Double(self.now.milliseconds(since: Self.start)) / 60_000
            if !self.outcome.isRolledBack {
                self.outcome.duration = minutes / Double(Self.plannedMinutes)
            }
            break
        }
        return self.outcome
    }

    private var minute: Int64 { self.now.milliseconds(since: Self.start) / 60_000 }
    private var stored: StoredExperiment? { self.store.experiments(in: Self.environment).first }

    @discardableResult
    private mutating func apply(_ command: Command) -> Revision {
        let revision = Revision(self.store.applied.rawValue + 1)
        let applied = self.store.apply(
            command,
            stamp: CommandStamp(revision: revision, time: self.now, actor: "operator/simulation")
        )
        if case .refused(let refusal) = applied.outcome { self.outcome.fault = refusal.message }
        return revision
    }

    private mutating func begin() {
        for raise in Command.formatRaises { self.apply(raise) }
        self.apply(
            .putOrganization(Organization(id: Self.environment.organization, name: "Simulation"))
        )
        self.apply(.putEnvironment(Environment(id: Self.environment, name: "Production")))
        var flag = FlagDefinition(key: Self.key, enabled: true, status: .active)
        (flag.salt, flag.bucketBy) = ("\(self.random.next())", self.unit)
        flag.variations = ["off", "on", "rare"].map { Variation(name: $0, value: .string($0)) }
        flag.targeting.weights = [("on", 80_000), ("rare", 20_000)].map {
            WeightedVariation(variation: $0, weight: $1)
        }
        self.apply(.createFlag(Self.environment, flag))
        let steps = Self.steps.map {
            ReleaseStep(
                rollout: RolloutPercentage(thousandths: $0.percent * 1_000),
                holdMilliseconds: $0.minutes * 60_000
            )
        }
        self.apply(
            .startRelease(
                Self.environment,
                Self.key,
                ReleasePlan(steps: steps, guardrails: self.guardrails)
            )
        )
    }

    /// Serves requests, and returns what an SDK with a middleware reports of them.
    private mutating func serve(
        _ count: Int,
        of product: Product,
        _ effect: (Request) -> Effect?
    ) -> [Observations] {
        guard let view = self.store.view(of: Self.environment),
            let flag = view.compiledFlag(Self.key), let phase = flag.phase
        else { return [] }
        let minute = self.minute
        var buffer = ObservationBuffer(capacity: .max)
        for _ in 0..<count {
            let user = product.user(&self.random)
            let (evaluation, arm) = flag.assign(user.context, now: self.now, in: view)
            let variation = evaluation.variation ?? ""
            var exposure = Observation(evaluationOf: user.context, at: self.now, in: phase)
            exposure?.expose(to: arm ?? 0, variation: variation, user.context)
            let own =
                arm == 1 ? effect(Request(user: user, variation: variation, minute: minute)) : nil
            if own != nil, flag.flag.rollout != .all { self.outcome.hadEffect = true }
            let isOutage = self.outage.contains(minute)
            let fails = self.random.uniform() < (isOutage ? 0.3 : own?.errors ?? user.errorRate)
            let usual =
                user.latency * self.random.logNormal(0.5) * (own?.latency ?? 1) * (isOutage ? 3 : 1)
            // One request in 10,000 takes ten minutes.
            let latency =
                EventTotal(value: self.random.uniform() < 1e-4 ? 600_000 : usual) ?? EventTotal()
            let outcomes =
                [(BuiltInEvent.latency, latency)] + (fails ? [(.error, EventTotal(count: 1))] : [])
            let observations =
                [exposure]
                + outcomes.map {
                    Observation($0.rawValue, $1, at: self.now, of: user.context, in: phase)
                }
            for case let observation? in observations {
                buffer.add(observation, in: Self.environment)
            }
        }
        return buffer.drain()
    }

    private mutating func deliver(_ observations: [Observations]) {
        var report = UsageReport(environment: Self.environment, start: self.now)
        report.observations = observations
        let caller = Caller(actor: "operator/simulation", authority: .platform)
        if let counted = EventIntake.read(report, from: caller, self.store, now: self.now) {
            _ = self.batcher.queue.add(counted)
        }
        while !self.batcher.isEmpty {
            let batch = self.batcher.next(self.store, now: self.now)
            self.batcher.committed(at: self.apply(.recordUsage(batch)))
        }
    }

    /// Builds the phase again from the records of its units, as a node does at its start.
    private mutating func restart() {
        guard let stored = self.stored else { return }
        var data = PhaseData(stored.experiment.plan)
        stored.data.forEachUnit { data.add(Observations.Row(unit: $0, record: $1)) }
        if data.summary != stored.data.summary {
            self.outcome.fault = "a restart changes the figures"
        }
    }

    private mutating func steer() {
        guard let stored = self.stored else { return }
        let experiment = stored.experiment
        let steering = Steering(
            experiment,
            stored.data,
            signals: self.store.signals(of: experiment, from: nil),
            now: self.now
        )
        guard
            let command = steering.command(
                isStepDue: self.store.isStepDue(of: experiment, now: self.now)
            ), let decision = command.decision
        else { return }
        self.apply(.tenancy(TenancyCommand(kind: .steer(command))))
        guard decision.cause != .passed else { return }
        self.outcome.isRolledBack = decision.action == .rollback
        let isOutage =
            self.outage.contains(self.minute) || decision.evidence.contains { $0.reason == .outage }
        if !isOutage { self.outcome.warnsOfHarm = true }
        for result in decision.evidence where result.status == .breached && result.reason == nil {
            let again = (result.proof ?? result.inputs).map {
                GuardrailResult(
                    result.guardrail,
                    in: result.proof == nil ? result.slice : nil,
                    from: $0
                )
            }
            if again?.status != .breached {
                self.outcome.fault = "a breach does not follow from its inputs"
            }
        }
    }
}
