import Experiments
import FlagStore
import Flags
import Markup
import Testing

/// An experiment or a step of a release, with observations that a test adds.
struct ObservedPhase {
    var experiment: Experiment
    var data: PhaseData
    var signals = Signals()
    var now = Timestamp(milliseconds: 0)

    /// Without a goal, it is a release of one step.
    init(_ plan: ExperimentPlan, percentages: [UInt32] = [50, 50]) {
        var plan = plan
        plan.variations = percentages.enumerated().map {
            WeightedVariation(variation: "v\($0)", weight: WeightedVariation.total / 100 * $1)
        }
        self.experiment = Experiment(
            id: Revision(1),
            environment: EnvironmentID(organization: "acme", environment: "production"),
            flag: FlagKey("checkout"),
            plan: plan,
            phase: Revision(1),
            phaseStartedAt: self.now,
            startedAt: self.now,
            startedBy: "ana",
            revision: Revision(1),
            releaseSteps: plan.goal == nil ? 1 : 0
        )
        self.data = PhaseData(plan)
    }

    /// A step of a release with one guardrail, in the notation of the command line.
    init(guarding text: String, percent: UInt32 = 50) throws {
        let plan = ExperimentPlan(guardrails: [try Guardrail(text: text)])
        self.init(plan, percentages: [100 - percent, percent])
    }

    var result: ExperimentResult {
        self.experiment.analyzed(self.data, signals: self.signals, now: self.now)
    }
    var status: GuardrailResult.Status { self.result.guardrails[0].status }

    /// The first guardrail with its evidence, in English.
    var sentence: String {
        ExperimentWording(.english).sentence(
            self.result.guardrails[0],
            isRelease: self.experiment.isRelease
        )
    }

    func command(isStepDue: Bool = false) -> SteeringCommand? {
        Steering(self.experiment, self.data, signals: self.signals, now: self.now).command(
            isStepDue: isStepDue
        )
    }

    /// Exposes units `times` times.
    ///
    /// The first `hits` of them report the plan's first event each time. The units are new unless `first` is given.
    mutating func add(
        arm: Int,
        _ hits: Int,
        of units: Int,
        value: Int64 = 1,
        times: UInt64 = 1,
        first: Int? = nil
    ) {
        let first = first ?? self.data.unitCount
        for index in 0..<units {
            var record = UnitRecord(arms: 1 << arm, totals: [EventTotal(count: times)])
            if index < hits {
                record.add(
                    EventTotal(count: times, sum: value * Int64(times) * EventTotal.scale),
                    to: 1
                )
            }
            self.data.add(Observations.Row(unit: UInt64(first + index), record: record))
        }
    }

    /// Reports the requests of one unit, as a node takes them at `now`.
    mutating func serve(
        _ unit: Int,
        arm: Int,
        requests: UInt64 = 1,
        errors: UInt64 = 0,
        latencies: [Double] = [],
        labels: [UnitSlice.Kind: String] = [:]
    ) {
        let events = self.experiment.plan.events
        var record = UnitRecord(arms: 1 << arm, totals: [EventTotal(count: requests)])
        record.labels = UnitLabels(texts: UnitLabels.kinds.map { labels[$0] ?? "" })
        if let error = events.firstIndex(of: "error") {
            record.add(EventTotal(count: errors), to: error)
        }
        for total in latencies.compactMap(EventTotal.init(value:)) {
            guard let latency = events.firstIndex(of: "latency") else { break }
            record.add(total, to: latency)
            record.values.add(total, of: latency)
        }
        var stored = StoredExperiment(self.experiment)
        swap(&stored.data, &self.data)
        let rows = [Observations.Row(unit: UInt64(unit), record: record)]
        let (environment, flag) = (self.experiment.environment, self.experiment.flag)
        stored.add(
            Observations(
                environment: environment,
                flag: flag,
                phase: self.experiment.phase,
                rows: rows
            ),
            now: self.now
        )
        swap(&stored.data, &self.data)
    }

    /// Lets time pass.
    mutating func wait(minutes: Int64) { self.now = self.now.advanced(by: minutes * 60_000) }

    /// Takes the next decision, as the state machine would.
    mutating func requireDecision(isStepDue: Bool = false) throws -> SteeringDecision {
        let decision = try #require(self.command(isStepDue: isStepDue)?.decision)
        self.experiment.decisions.append(decision)
        return decision
    }

    /// Adds so many units to each arm, of which `hits[arm]` have the event.
    func with(_ hits: [Int], of units: Int) -> ObservedPhase {
        var phase = self
        for (arm, hits) in hits.enumerated() { phase.add(arm: arm, hits, of: units) }
        return phase
    }
}
