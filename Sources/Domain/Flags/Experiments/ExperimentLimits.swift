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
    /// Disruptions that an experiment keeps.
    package static let disruptionsMax = 10
    /// The conversion window of a plan that sets none.
    package static let defaultWindowSeconds: UInt32 = 7 * 86_400
    /// The longest conversion window.
    package static let windowSecondsMax: UInt32 = 366 * 86_400
    /// Times of outcomes that the replicated state keeps for a unit; see `UnitTimeline.compact(to:window:)`.
    package static let timesPerUnitMax = 8
    /// The same in SDKs and nodes, which may not have the unit's first exposure.
    package static let pendingTimesPerUnitMax = 32
    /// The magnitude of one event's value, and of the sum of one unit.
    package static let valueMax = 1e12
    /// The ID of a variation, company, plan or region that a guardrail looks at.
    package static let labelBytesMax = 256
    /// Companies that one phase keeps figures of: the first to come, and large ones come early.
    package static let companiesMax = 2_000
    /// The same for its variations, its plans and its regions, each.
    package static let otherLabelsMax = 32
    /// The companies with most evaluations, in which a guardrail looks for harm.
    package static let testedCompaniesMax = 50
    /// Different values that one unit keeps for percentiles; from 1 ms to a minute, there are 430.
    package static let valuesPerUnitMax = 1_024
    /// Secondary goals of one experiment.
    package static let secondaryGoalsMax = 7
    /// Units of one phase in the replicated state.
    package static let unitsMax = 2_000_000
    /// Units of an experiment whose goals come from an event engine.
    ///
    /// With `valueMax`, it keeps sums of squares within 128 bits.
    package static let engineUnitsMax = 100_000_000
}
