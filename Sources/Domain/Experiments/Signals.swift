package import FlagStore

/// What a node knows about an experiment in addition to the replicated state.
package struct Signals: Sendable {
    /// The length of the window in which thresholds of rates and means are also checked.
    package static let windowMilliseconds: Int64 = 60_000

    /// The result of a Prometheus query.
    package enum Reading: Hashable, Sendable {
        /// A finite number.
        case value(Double)
        /// Why there is none.
        case problem(String)
    }

    /// The summary of the current phase at the start of the window, or later.
    package var windowStart: PhaseSummary?
    /// The latest result of each query.
    package var readings: [String: Reading]

    package init(windowStart: PhaseSummary? = nil, readings: [String: Reading] = [:]) {
        self.windowStart = windowStart
        self.readings = readings
    }
}
