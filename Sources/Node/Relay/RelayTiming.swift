internal import NIOCore

/// The intervals and bounds of a relay; those that nodes share are in `RelayLimits`.
enum RelayTiming {
    /// How long a relay is without a current upstream before its answers are stale.
    static let staleAfter = Duration.seconds(3)
    static let standbyAfter = Duration.seconds(5)
    static let callTimeout = TimeAmount.seconds(5)
    static let syncTimeout = TimeAmount.seconds(10)
    /// The least time between two announcements that bring nothing.
    static let syncPause = TimeAmount.seconds(1)
    /// What one announcement names.
    static let fedRelaysMax = 2_000
    static let usedTokensMax = 1_024
    /// Reports of one environment that wait for the upstream's receipt.
    static let reportsInFlightMax = 512
    /// The same for rosters and acknowledgements; all share the 1,024 calls of a connection.
    static let rostersInFlightMax = 64
    static let acknowledgementsInFlightMax = 384
    /// Different evaluations of one environment that wait for the upstream, and those in one call.
    static let evaluationsPendingMax = 100_000
    static let evaluationsPerCallMax = 1_000
    static let evaluationBytesPendingMax = 64 << 20
}
