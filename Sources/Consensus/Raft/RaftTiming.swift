/// The durations that may change while a node runs, in milliseconds.
///
/// They decide how soon a leader is replaced, never whether two can lead at once. Leases do not depend on
/// them either: a vote is held for `RaftConfiguration.leaseDuration`, which stays as it was configured.
package struct RaftTiming: Hashable, Sendable {
    /// See `RaftConfiguration.heartbeatInterval`.
    package var heartbeatInterval: UInt64
    /// See `RaftConfiguration.electionTimeoutMin`.
    package var electionTimeoutMin: UInt64
    /// See `RaftConfiguration.electionTimeoutMax`.
    package var electionTimeoutMax: UInt64
    /// See `RaftConfiguration.roundTrip`.
    package var roundTrip: UInt64
}

extension RaftNode {
    /// The durations in effect; a running election timer is shortened to them, never extended.
    package var timing: RaftTiming {
        get {
            RaftTiming(
                heartbeatInterval: self.configuration.heartbeatInterval,
                electionTimeoutMin: self.configuration.electionTimeoutMin,
                electionTimeoutMax: self.configuration.electionTimeoutMax,
                roundTrip: self.configuration.roundTrip
            )
        }
        set {
            precondition(
                newValue.heartbeatInterval > 0
                    && newValue.electionTimeoutMin / 2 >= newValue.heartbeatInterval
                    && newValue.electionTimeoutMax > newValue.electionTimeoutMin,
                "invalid timing: \(newValue)"
            )
            self.configuration.heartbeatInterval = newValue.heartbeatInterval
            self.configuration.electionTimeoutMin = newValue.electionTimeoutMin
            self.configuration.electionTimeoutMax = newValue.electionTimeoutMax
            self.configuration.roundTrip = newValue.roundTrip
            if self.electionDeadline != .never {
                let wait = newValue.electionTimeoutMax + self.configuration.electionDelay
                self.electionDeadline = min(self.electionDeadline, self.now + wait)
            }
            // Distant nodes that remember more of this one need longer to say so.
            guard let start = self.restartedAt, self.configuration.restartHold > 0 else { return }
            let hold =
                self.configuration.restartHold + RaftLimits.restartRoundTrips * newValue.roundTrip
            self.voteHeldUntil = max(self.voteHeldUntil, start + hold)
        }
    }
}
