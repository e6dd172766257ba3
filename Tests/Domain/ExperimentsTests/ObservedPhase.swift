import Experiments
import FlagStore
import Flags
import Markup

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

    /// Adds so many units to each arm, of which `hits[arm]` have the event.
    func with(_ hits: [Int], of units: Int) -> ObservedPhase {
        var phase = self
        for (arm, hits) in hits.enumerated() { phase.add(arm: arm, hits, of: units) }
        return phase
    }
}
