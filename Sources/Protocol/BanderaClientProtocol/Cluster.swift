/// What part a node plays in consensus, as far as the answering node knows.
package enum NodeRole: String, Hashable, Sendable, CaseIterable {
    case unknown
    case follower
    case candidate
    case leader
    case learner
}

/// The result of a health check.
package enum HealthLevel: String, Hashable, Sendable, CaseIterable {
    case ok, warning, critical, unknown

    /// The exit code of Nagios plugins; a greater one is worse.
    package var code: Int32 {
        switch self {
        case .ok: 0
        case .warning: 1
        case .critical: 2
        case .unknown: 3
        }
    }
}

/// Why a node lags, when that is known.
package enum NodeCondition: String, Hashable, Sendable, CaseIterable {
    case unknown
    case diskFull = "disk full"
    case noLeader = "no leader"
}
