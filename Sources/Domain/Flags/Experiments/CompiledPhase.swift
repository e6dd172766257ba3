/// Finds the unit and the arm of a context in the phase that measures a flag.
package final class CompiledPhase: Sendable {
    package let flag: FlagKey
    package let id: Revision
    /// The events that are reported, in the order of `UnitRecord.totals`.
    package let events: [String]
    /// Whether the times of exposures and outcomes are reported.
    package let isTimed: Bool
    /// Bit `n` is set if the time of event `n` is reported.
    package let timedEvents: UInt32
    /// Bit `n` is set if the values of event `n` are counted, for a percentile.
    package let percentileEvents: UInt32

    fileprivate let isRelease: Bool
    private let bucketing: Bucketing
    private let rollout: RolloutPercentage
    private let variations: [String]
    private let offVariation: String

    /// `nil` if nothing measures the flag.
    init?(_ flag: Flag) {
        guard let phase = flag.phase, !flag.isArchived else { return nil }
        self.flag = flag.key
        self.id = phase.id
        self.events = Array(phase.events.prefix(ExperimentLimits.eventsMax))
        self.isTimed = phase.windowSeconds > 0
        self.timedEvents = self.events.enumerated().reduce(0) { mask, event in
            phase.windowSeconds == 0 || BuiltInEvent.alwaysCounts(event.element)
                ? mask : mask | 1 << event.offset
        }
        self.percentileEvents = self.events.enumerated().reduce(0) { mask, event in
            phase.percentileEvents.contains(event.element) ? mask | 1 << event.offset : mask
        }
        self.isRelease = flag.release == phase.experiment
        self.bucketing = Bucketing(rolloutOf: flag)
        self.rollout = flag.rollout
        self.variations =
            self.isRelease
            ? flag.variations.map(\.name)
            : flag.targeting.weights.prefix(ExperimentLimits.armsMax).map(\.variation)
        self.offVariation = flag.offVariation
    }

    /// The id of the context's unit; `nil` if it has none, or is outside the share of an experiment.
    package func unit(of context: borrowing EvaluationContext) -> String? {
        if !self.isRelease, !self.isInRollout(context) { return nil }
        return self.bucketing.unitText(context)
    }

    /// Whether the context has the attribute that identifies a unit.
    package func hasUnit(_ context: borrowing EvaluationContext) -> Bool {
        self.bucketing.unitText(context) != nil
    }

    /// The arm of a unit that an application has given this variation.
    package func arm(serving variation: String) -> Int? {
        guard let index = self.variations.firstIndex(of: variation) else { return nil }
        guard self.isRelease else { return index }
        return variation == self.offVariation ? 0 : 1
    }

    /// The arm of a context for which the flag's fallthrough chose `variation`.
    func arm(of context: borrowing EvaluationContext, given variation: String) -> Int? {
        let isInside = self.isInRollout(context)
        if self.isRelease { return isInside ? 1 : 0 }
        return isInside ? self.arm(serving: variation) : nil
    }

    private func isInRollout(_ context: borrowing EvaluationContext) -> Bool {
        if self.rollout == .all { return true }
        guard let bucket = self.bucketing.bucket(context) else { return false }
        return bucket.rawValue < self.rollout.thousandths
    }
}

extension CompiledFlag {
    /// Evaluates the flag, and finds the arm that this exposes the context to.
    ///
    /// Only the fallthrough is randomized, so there is no arm if anything else decides.
    package func assign(
        _ context: borrowing EvaluationContext,
        now: Timestamp,
        in scope: borrowing some EvaluationScope
    ) -> (evaluation: Evaluation, arm: Int?) {
        var effort = Effort()
        let evaluation = self.evaluate(context, now: now, in: scope, depth: 0, &effort, nil)
        guard effort.reachedFallthrough, let variation = evaluation.variation else {
            return (evaluation, nil)
        }
        return (evaluation, self.phase?.arm(of: context, given: variation))
    }

    /// Whether an evaluation without an arm can be that of a unit that had one earlier.
    ///
    /// Units outside an unchanged audience, group or holdout never had one, and can be most of the traffic.
    package func mayHaveMoved(
        _ evaluation: Evaluation,
        in scope: borrowing some EvaluationScope
    ) -> Bool {
        guard let phase = self.phase, phase.isTimed, !phase.isRelease else { return false }
        if self.flag.revision > phase.id { return true }
        guard evaluation.reason == .prerequisiteFailed else {
            return evaluation.reason == .targetingMatch || evaluation.reason == .disabled
        }
        for prerequisite in self.flag.targeting.prerequisites
        where scope.compiledFlag(prerequisite.flag)?.flag.revision ?? .zero > phase.id {
            return true
        }
        return false
    }
}
