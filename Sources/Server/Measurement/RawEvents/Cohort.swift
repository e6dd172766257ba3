internal import BanderaClientProtocol
internal import BanderaWire
internal import Events
internal import Experiments
internal import FlagStore
internal import Flags
internal import Service

/// The units that a breakdown is about.
struct Cohort: Sendable {
    var query: CohortQuery
    /// The arms to compare; `nil` if the units are not randomized.
    var plan: ExperimentPlan?
    var warnings: [Phrase] = []
    /// The end of a holdout.
    var endedAt: Timestamp?

    private var isHoldout: Bool { self.query.members.names == [EventIntake.holdoutEvent] }

    /// Names the sides of a holdout, since its flag's `off` and `on` do not say who is held out.
    func labeled(_ result: MetricResult) -> MetricResult {
        guard self.isHoldout else { return result }
        var result = result
        for (index, name) in zip(result.arms.indices, ["holdout", "treatment"]) {
            result.arms[index].variation = name
        }
        return result
    }

    /// The problems that the groups of a metric show.
    func warnings(about groups: [UnitGroup: Int], of metric: FlagMetric) -> [Phrase] {
        guard !groups.isEmpty else { return [self.isHoldout ? .noHoldoutEvents : .noCohortEvents] }
        let isSilent = groups.keys.allSatisfy { $0.first == EventTotal() }
        var warnings: [Phrase] = isSilent ? [.noMetricEvents(metric.event)] : []
        if let end = self.endedAt { warnings.append(.holdoutEnded(end.rfc3339)) }
        guard let plan = self.plan else { return warnings }
        let sizes = groups.reduce(into: [String: Int]()) {
            $0[$1.key.variation, default: 0] += $1.value
        }
        if let mixed = sizes[UnitGroup.mixed] { warnings.append(.mixedUnits(mixed)) }
        if plan.variations[0].weight > 0, plan.hasBrokenSplit(sizes) {
            warnings.append(.brokenCohortSplit)
        }
        return warnings
    }
}

extension Cohort {
    /// The users who had a variation of a flag.
    init(usersOf flag: FlagKey, _ selection: EventSelection) {
        self.init(query: CohortQuery(selection))
        self.query.members.flags = [flag.rawValue]
        self.query.members.needsVariation = true
        self.query.candidates.flags = [flag.rawValue, ""]
    }

    /// The units of an experiment's current or last phase.
    init(_ experiment: Experiment, in stream: KeptStream, now: Timestamp) throws(Status) {
        let plan = experiment.plan
        guard plan.bandit == nil else { throw .invalid(.banditBreakdown) }
        // The clocks of SDKs can be behind.
        let from = experiment.phaseStartedAt.advanced(by: -FlagStore.transitMilliseconds)
        let to = experiment.stoppedAt?.advanced(by: 1) ?? Timestamp(milliseconds: 0)
        self.init(usersOf: experiment.flag, try stream.selection(from: from, to: to, now: now))
        self.plan = plan
        self.query.members.phase = experiment.phase
        // The last millisecond of a conversion window counts.
        self.query.window = plan.hasWindow ? plan.windowMilliseconds + 1 : .max
        self.query.isByCompany = try Self.isCompany(plan.unit)
        let kept = max(stream.since, stream.oldest(at: now))
        if kept > experiment.phaseStartedAt {
            self.warnings.append(.eventsBeginLater(kept.rfc3339))
        }
        if plan.serversOnly { self.warnings.append(.breakdownHasClients) }
        if experiment.isRunning, plan.hasWindow { self.warnings.append(.openWindows) }
    }

    /// The units that have evaluated a flag behind a holdout; the held-out ones are the control group.
    init(holdout flag: Flag, _ selection: EventSelection) throws(Status) {
        var selection = selection
        // Afterwards the held-out units have the features too.
        let hasEnded = flag.rollout == .all && flag.updatedAt < selection.to
        if hasEnded { selection.to = flag.updatedAt }
        self.init(usersOf: flag.key, selection)
        if hasEnded { self.endedAt = flag.updatedAt }
        self.query.members.names = [EventIntake.holdoutEvent]
        self.query.candidates.flags = []
        self.query.window = .max
        self.query.isByCompany = try Self.isCompany(flag.bucketBy)
        let inside = flag.rollout.thousandths
        self.plan = ExperimentPlan(variations: [
            WeightedVariation(
                variation: flag.offVariation,
                weight: WeightedVariation.total - inside
            ),
            WeightedVariation(variation: flag.onVariation, weight: inside),
        ])
    }

    private static func isCompany(_ unit: String) throws(Status) -> Bool {
        guard ["", "targetingKey", "company"].contains(unit) else {
            throw .invalid(.unitNotKept(unit))
        }
        return unit == "company"
    }
}
