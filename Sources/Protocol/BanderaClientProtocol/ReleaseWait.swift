package import BanderaReleases

/// The state of a release that a caller waits for.
package enum ReleaseGoal: String, Hashable, Sendable, CaseIterable {
    case completed
    case running
    case paused
    case aborted
    case rolledBack = "rolled_back"
    /// Completed, aborted or rolled back.
    case finished

    /// The outcome of a wait that ends while the release is in its present state.
    package func outcome(for release: Release) -> WaitOutcome {
        if self.rawValue == release.state.rawValue { return .reached }
        if release.isUnfinished { return .timedOut }
        return self == .finished ? .reached : .unreachable
    }
}

/// The result of waiting for a release.
package enum WaitOutcome: String, Hashable, Sendable, CaseIterable {
    case reached
    /// The release ended in another state, or will never start.
    case unreachable
    /// The release has not reached the state, but still can.
    case timedOut = "timed_out"
}

extension ReleaseWaitRequest {
    /// A node that is behind would take an earlier release for the latest one.
    package var freshness: Freshness { Freshness(isLinearizable: true) }
}
