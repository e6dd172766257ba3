package import FlagStore

/// What a node knows about an experiment in addition to its plan and its data.
package struct Signals: Sendable {
    /// The length of the window in which thresholds of rates and means are also checked.
    package static let windowMilliseconds: Int64 = 60_000

    /// The result of a Prometheus query.
    package enum Reading: Hashable, Sendable {
        /// A number, which may be infinite.
        case value(Double)
        /// The number of an answer that may lack series; the true one can be higher.
        case partial(Double)
        /// The reason why there is no number now.
        case problem(String)
        /// The reason why the query can never have a number.
        case invalid(String)

        /// The description of a partial answer, without the warnings, which can name the operator's servers.
        package static let partialProblem =
            "the answer of Prometheus has warnings or unreadable series, so it may be incomplete"
    }

    /// The summary of the current phase at the start of the window, or later.
    package var windowStart: PhaseSummary?
    /// The latest result of each query.
    package var readings: [String: Reading]
    /// The queries that have had no complete result for longer than a passing fault lasts.
    package var failingQueries: Set<String> = []
    /// Whether every evaluation of the flag is an exposure, so that all units are eligible for an arm.
    package var measuresEverybody = false
    /// Whether the organization has used up its share of the cluster's units.
    package var lacksRoomForUnits = false
    /// The usage of the flag when the node first saw the phase.
    package var usageAtStart: ErrorUsage?
    /// The usage since then; `nil` if it may not affect the phase.
    package var usage: ErrorUsage?

    package init(windowStart: PhaseSummary? = nil, readings: [String: Reading] = [:]) {
        self.windowStart = windowStart
        self.readings = readings
    }
}
