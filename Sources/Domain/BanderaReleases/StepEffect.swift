package import Flags

/// What a step of a release sets when it begins, or several steps one after the other.
package struct StepEffect: Hashable, Sendable {
    private var steps: [ReleaseStep] = []

    /// Changes nothing.
    package static let none = StepEffect()

    private init() {}

    /// What `step` sets.
    package init(_ step: ReleaseStep) { self.steps = [step] }

    /// Does it to `flag`.
    ///
    /// Regions that only look the same are two when bytes are compared, as evaluation does.
    package func apply(to flag: inout Flag, comparesBytes: Bool = true) {
        for step in self.steps {
            if let rollout = step.rollout { flag.rollout = rollout }
            guard step.audience != nil || !step.regions.isEmpty else { continue }
            let before = flag.audience.regions
            if let audience = step.audience { flag.audience = audience }
            // Regions are added to those that are open.
            guard !step.regions.isEmpty else { continue }
            var regions = before
            for region in (step.audience?.regions ?? []) + step.regions
            where !regions.contains(where: {
                comparesBytes ? $0.isSame(as: region) : $0 == region
            }) { regions.append(region) }
            flag.audience.regions = regions
        }
    }

    /// Adds what later steps set.
    package mutating func append(_ later: StepEffect) { self.steps += later.steps }
}
