package import PeerProtocol
package import Raft

/// Judges whether clients can rely on this node, or would get old flags from it.
///
/// A node is behind when for two seconds it has had no leader, or has not applied what others had
/// committed by then. Elections, and a busy minute in which a node trails a little, are shorter.
///
/// Performs no I/O. Time is counted in observations: a process that was paused must first hear
/// what it missed.
package struct ConditionWatch: Sendable {
    /// Observations in a row without a leader.
    private var leaderless = 0
    /// What others had committed and this node had not applied, and for how many observations.
    private var missing: (through: LogIndex, count: Int)?
    /// Observations in a row in which nothing was missing.
    private var sound = 0
    /// Whether this node is cut off from the cluster, or behind it.
    package private(set) var isBehind = false

    package init() {}

    /// For how long there has been no leader; 0 for less than the time that makes a node behind.
    var leaderlessMilliseconds: UInt64 {
        guard self.leaderless > ReplicaLimits.behindObservations else { return 0 }
        return UInt64(self.leaderless) * ReplicaLimits.vitalsIntervalMilliseconds
    }

    /// Looks again; called every `ReplicaLimits.vitalsIntervalMilliseconds`.
    ///
    /// - Parameter committed: the greatest index that another node said to be committed.
    package mutating func observe(hasLeader: Bool, applied: LogIndex, committed: LogIndex) {
        self.leaderless = hasLeader ? 0 : self.leaderless + 1
        if let missing, applied < missing.through {
            self.missing?.count = missing.count + 1
        } else {
            self.missing = applied < committed ? (committed, 1) : nil
        }
        self.sound = hasLeader && self.missing == nil ? self.sound + 1 : 0
        let longest = max(self.leaderless, self.missing?.count ?? 0)
        if longest > ReplicaLimits.behindObservations {
            self.isBehind = true
        } else if self.sound > ReplicaLimits.soundObservations {
            self.isBehind = false
        }
    }

    /// What the node tells the others of itself.
    ///
    /// A full disk is told at once, even while nothing is missing yet: somebody must free some.
    package func condition(isDiskFull: Bool) -> Vitals.Condition {
        if isDiskFull { return .diskFull }
        guard self.isBehind else { return .well }
        return self.leaderless > 0 ? .noLeader : .behind
    }
}
