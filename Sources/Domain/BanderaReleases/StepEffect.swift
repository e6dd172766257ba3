package import Flags

/// What a step of a release sets when it begins, or several steps one after the other.
package struct StepEffect: Hashable, Sendable {
    private var steps: [ReleaseStep] = []
    /// A plan that names regions or audiences is for those users, so it leaves other groups than the rollout's alone.
    private var namesUsers = false
    /// The only audience of a plan that goes by region, if it opens all regions; from there on, the other groups follow too.
    private var opening: Audience?
    /// The plan, if this is its first step.
    private var started: ReleasePlan?

    /// Changes nothing.
    package static let none = StepEffect()

    private init() {}

    /// What `step` sets.
    package init(_ step: ReleaseStep, of plan: ReleasePlan) {
        self.steps = [step]
        self.namesUsers = plan.namesUsers
        if step == plan.steps.first { self.started = plan }
        let audiences = plan.steps.compactMap(\.audience)
        if audiences.count == 1, audiences[0].regions.isEmpty,
            plan.steps.contains(where: { !$0.regions.isEmpty })
        {
            self.opening = audiences[0]
        }
    }

    /// Does it to `flag`.
    ///
    /// Regions that only look the same are two when bytes are compared, as evaluation does.
    ///
    /// - Parameter movesGroups: whether groups and rules with a percentage follow, as from format level 5 on.
    /// - Returns: `false` if they could not, within the limits of a flag.
    @discardableResult
    package func apply(
        to flag: inout Flag,
        comparesBytes: Bool = true,
        movesGroups: Bool
    ) -> Bool {
        var isComplete = true
        for step in self.steps {
            let isMoved =
                movesGroups && !flag.targeting.rules.isEmpty
                && flag.editGroups(isMeasured: flag.phase != nil) { groups in
                    if let plan = self.started { groups.chooseMain(for: plan) }
                    groups.moveRollout(
                        to: step.rollout ?? groups.main.share,
                        isAlone: self.namesUsers
                    )
                    var before = groups.rolloutAudience
                    let after = step.audience(after: before, comparesBytes)
                    groups.rolloutAudience = after
                    before.regions = []
                    if after == before, after == self.opening { groups.raiseOthers() }
                    groups.putAboveRules(groups.main.condition, passesLimits: false)
                    groups.absorbOthers(joinsLists: false)
                }
            guard !isMoved else { continue }
            if movesGroups, !flag.targeting.rules.isEmpty { isComplete = false }
            if let rollout = step.rollout { flag.rollout = rollout }
            flag.audience = step.audience(after: flag.audience, comparesBytes)
        }
        return isComplete
    }

    /// Adds what later steps set.
    package mutating func append(_ later: StepEffect) {
        self.steps += later.steps
        self.namesUsers = self.namesUsers || later.namesUsers
        self.opening = self.opening ?? later.opening
        self.started = self.started ?? later.started
    }
}

extension ReleaseStep {
    fileprivate func audience(after before: Audience, _ comparesBytes: Bool) -> Audience {
        var audience = self.audience ?? before
        guard !self.regions.isEmpty else { return audience }
        // Regions are added to those that are open.
        audience.regions = before.regions
        for region in (self.audience?.regions ?? []) + self.regions
        where !audience.regions.contains(where: {
            comparesBytes ? $0.isSame(as: region) : $0 == region
        }) { audience.regions.append(region) }
        return audience
    }
}
