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
    func warnings(about groups: CohortValues, of metric: FlagMetric) -> [Phrase] {
        guard !groups.isEmpty else { return [self.isHoldout ? .noHoldoutEvents : .noCohortEvents] }
        let isSilent = groups.values.allSatisfy {
            $0.sums.nonzeroUnits == 0 && (metric.aggregation != .mean || $0.sums.unitsWithY == 0)
        }
        var warnings: [Phrase] = isSilent ? [.noMetricEvents(metric.event)] : []
        if let end = self.endedAt { warnings.append(.holdoutEnded(end.rfc3339)) }
        guard let plan = self.plan else { return warnings }
        let sizes = groups.units(by: \.variation)
        if let mixed = sizes[UnitGroup.mixed] { warnings.append(.mixedUnits(mixed)) }
        // A release of version 0.3 has not recorded the shares of further variations.
        let isPlanned = Set(sizes.keys).isSubset(
            of: plan.variations.map(\.variation) + [UnitGroup.mixed]
        )
        if isPlanned, plan.variations[0].weight > 0, plan.hasBrokenSplit(sizes) {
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

    /// The units of an experiment's current or last phase, or with a `step` those of that step of a release.
    init(
        _ whole: Experiment,
        step: UInt32 = 0,
        in stream: KeptStream,
        now: Timestamp
    ) throws(Status) {
        let experiment = try whole.limited(to: step)
        let plan = experiment.plan
        guard plan.bandit == nil else { throw .invalid(.banditBreakdown) }
        // The clocks of SDKs can be behind.
        let from = experiment.phaseStartedAt.advanced(by: -FlagStore.transitMilliseconds)
        let to = experiment.stoppedAt?.advanced(by: 1) ?? Timestamp(milliseconds: 0)
        self.init(usersOf: experiment.flag, try stream.selection(from: from, to: to, now: now))
        self.plan = plan
        self.query.members.phase = experiment.phase
        // Outcomes have no phase, and the earlier ones are those of the step before.
        if experiment.isRelease {
            self.query.candidates.from = max(self.query.members.from, experiment.phaseStartedAt)
        }
        // The last millisecond of a conversion window counts.
        self.query.window = plan.hasWindow ? plan.windowMilliseconds + 1 : .max
        self.query.isByCompany = try Self.isCompany(plan.unit)
        let kept = max(stream.since, stream.oldest(at: now))
        if kept > experiment.phaseStartedAt {
            self.warnings.append(.eventsBeginLater(kept.rfc3339))
        }
        if plan.variations[0].weight == 0, whole.steps.count > 1 {
            self.warnings.append(.stepWithoutControl)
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

extension Experiment {
    /// The release as if it had ended with a step, with an arm for each variation; 0 stands for its last step.
    fileprivate func limited(to step: UInt32) throws(Status) -> Experiment {
        guard let measured = self.steps.last(where: { step == 0 || $0.step == step }) else {
            guard step > 0 else { return self }
            let known = self.steps.map { "\($0.step)" }.joined(separator: ", ")
            throw .invalid(known.isEmpty ? .stepWithoutRelease : .stepNotMeasured(step, known))
        }
        var part = self

        (part.phase, part.phaseStartedAt, part.plan.variations) = (
            measured.phase, measured.startedAt, measured.variations
        )
        part.stoppedAt = measured.endedAt ?? self.stoppedAt
        return part
    }
}
