/// A compiled flag, which is immutable, shareable and evaluated without allocation.
///
/// Section 7 of the design defines the evaluation order.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public final class CompiledFlag: Sendable {
    /// The flag as it is stored, listed and pushed.
    public let flag: Flag
    /// The phase that measures the flag.
    package let phase: CompiledPhase?

    private let isArchived: Bool
    private let isAvailable: Bool
    /// Inclusive.
    private let start: Timestamp
    /// Exclusive, but for the last moment of all, which is never reached.
    private let end: Timestamp
    private let off: Served
    private let targeting: CompiledTargeting?
    private let audience: CompiledAudience?
    private let otherwise: Fallthrough

    /// Compiles a validated flag, reusing the unchanged parts of `previous`.
    ///
    /// If `onVariation` or `offVariation` names an unknown variation, evaluation returns an error.
    /// It never traps, because flags come from files and peers.
    public init(_ flag: Flag, previous: CompiledFlag? = nil) {
        self.flag = flag
        self.phase = CompiledPhase(flag)
        let on = Served(flag.onVariation, of: flag)
        let off = Served(flag.offVariation, of: flag)
        self.isArchived = flag.isArchived || on.isError || off.isError
        self.isAvailable = flag.status == .active && flag.enabled
        self.start = flag.start ?? Timestamp(milliseconds: .min)
        self.end = flag.end ?? Timestamp(milliseconds: .max)
        self.off = off
        if let previous, previous.targeting != nil,
            CompiledTargeting.isSame(for: flag, as: previous.flag)
        {
            self.targeting = previous.targeting
        } else {
            self.targeting = CompiledTargeting(flag, previous: previous?.targeting)
        }
        if let previous, previous.flag.audience == flag.audience {
            self.audience = previous.audience
        } else {
            self.audience = CompiledAudience(flag.audience)
        }
        self.otherwise = Fallthrough(flag, on: on, off: off)
    }

    /// The regular expressions of its rules.
    package var patterns: CompiledPatterns { self.targeting?.patterns ?? CompiledPatterns() }

    /// Evaluates the flag for `context` at `now`, with prerequisites and segments from `scope`.
    public func evaluate(
        _ context: borrowing EvaluationContext,
        now: Timestamp,
        in scope: borrowing some EvaluationScope
    ) -> Evaluation {
        var effort = Effort()
        return self.evaluate(context, now: now, in: scope, depth: 0, &effort, nil)
    }

    /// Evaluates the flag for `context` at `now` and returns each step of the evaluation.
    public func explain(
        _ context: borrowing EvaluationContext,
        now: Timestamp,
        in scope: borrowing some EvaluationScope
    ) -> Explanation {
        var effort = Effort()
        let explainer = Explainer(self.flag, for: copy context)
        let evaluation = self.evaluate(context, now: now, in: scope, depth: 0, &effort, explainer)
        return explainer.explanation(of: evaluation, in: scope)
    }

    /// The most work of an evaluation, without that of prerequisites and segments; see `WorkMeter`.
    func work(for context: borrowing EvaluationContext) -> Int {
        guard self.isAvailable, let targeting = self.targeting else { return 0 }
        var work = targeting.listings.indices.count * EvaluationWork.lookup
        for index in targeting.branches.indices {
            work += targeting.branches[index].clauses.work(for: context)
        }
        return work
    }

    /// The one evaluation: an explanation is a record of it, never another.
    ///
    /// `depth` is how many flags it is a prerequisite of.
    func evaluate(
        _ context: borrowing EvaluationContext,
        now: Timestamp,
        in scope: borrowing some EvaluationScope,
        depth: Int,
        _ effort: inout Effort,
        _ explainer: Explainer?
    ) -> Evaluation {
        explainer?.noteFlag(isFound: !self.isArchived)
        if self.isArchived { return Evaluation(error: .flagNotFound) }
        let isOpen = self.isAvailable && self.start <= now && now < self.end
        explainer?.noteState(isOpen: isOpen, now: now)
        guard isOpen else { return self.off.evaluation(.disabled) }
        if let targeting = self.targeting {
            guard targeting.isReleased(context, now, in: scope, depth, &effort, explainer) else {
                return self.off.evaluation(.prerequisiteFailed)
            }
            if let forced = targeting.forced(context, explainer) {
                return forced.evaluation(.targetingMatch)
            }
            if let listed = targeting.listed(context, explainer) {
                return listed.evaluation(.targetingMatch)
            }
        }
        if let audience = self.audience {
            let isAdmitted = audience.admits(context)
            explainer?.noteAudience(context, isAdmitted: isAdmitted)
            guard isAdmitted else { return self.off.evaluation(.default) }
        }
        if let targeting = self.targeting,
            let matched = targeting.matched(context, in: scope, &effort, explainer)
        {
            return matched
        }
        effort.reachedFallthrough = depth == 0
        return self.otherwise.evaluate(context, explainer)
    }
}

extension Flag {
    /// Whether its targeting applies, apart from its dates.
    package var isServing: Bool { self.status == .active && self.enabled && !self.isArchived }
}
