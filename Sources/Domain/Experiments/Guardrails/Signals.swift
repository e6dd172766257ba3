package import Flags

/// What a node knows about an experiment in addition to its plan and its data.
///
/// All but the results of queries follows from the replicated state.
package struct Signals: Sendable {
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

    /// The latest result of each query.
    package var readings: [String: Reading]
    /// The queries that have had no complete result for longer than a passing fault lasts.
    package var failingQueries: Set<String> = []
    /// Whether every evaluation of the flag is an exposure, so that all units are eligible for an arm.
    package var measuresEverybody = false
    /// Whether the organization has used up its share of the cluster's units.
    package var lacksRoomForUnits = false
    /// The time until which the step of a release can wait for new units.
    package var waitEnd: Timestamp?
    /// Whether the flag can be turned off for a company.
    package var canTurnOff: @Sendable (_ company: String) -> Bool = { _ in false }

    package init(readings: [String: Reading] = [:]) { self.readings = readings }
}
