/// Limits of experiments and guardrails.
package enum ExperimentLimits {
    /// Variations of one experiment.
    package static let armsMax = 10
    /// Guardrails of one experiment or release.
    package static let guardrailsMax = 10
    /// Each metric needs at most two events, and every phase counts evaluations.
    package static let eventsMax = 2 * (Self.guardrailsMax + 1) + 1
    /// Checkpoints that an experiment keeps.
    package static let checkpointsMax = 90
    /// Decisions that an experiment keeps.
    package static let decisionsMax = 50
    /// The magnitude of one event's value, and of the sum of one unit.
    package static let valueMax = 1e12
    /// Units of one phase.
    ///
    /// With `valueMax`, it keeps sums of squares within 128 bits.
    package static let unitsMax = 2_000_000
}
