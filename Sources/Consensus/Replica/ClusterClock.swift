package import Flags
package import Raft

/// The cluster's time: the median of its voters' wall clocks, so that a wrong clock on one node,
/// even on the leader, does not move it.
///
/// Reads no clock. Each wall clock is remembered by what it showed when this node's monotonic clock
/// was at zero. The cluster's time therefore goes on steadily when a wall clock is set, until that
/// clock has been compared with the others.
package struct ClusterClock: Sendable {
    private struct Reading: Sendable {
        let node: NodeID
        let zero: Timestamp
        let heardAt: Tick
    }

    /// The cluster's time when this node's monotonic clock was at zero.
    package private(set) var zero = Timestamp(milliseconds: 0)
    /// The same by this node's own wall clock; `nil` before it was read.
    private var own: Timestamp?
    /// One of each other node that tells its time.
    private var others: [Reading] = []
    /// Whether this node's own clock is too far from the median to be followed.
    package private(set) var isOwnWrong = false

    package init() {}

    /// The cluster's time; `nil` before any clock was read.
    package func time(at now: Tick) -> Timestamp? {
        self.own == nil ? nil : self.zero.advanced(by: now)
    }

    /// What this node's own wall clock shows, in milliseconds since 1970; 0 before it was read.
    func ownTime(at now: Tick) -> Int64 { self.own?.advanced(by: now).milliseconds ?? 0 }

    /// By how many milliseconds this node's own clock is ahead of the cluster's time.
    package var aheadMilliseconds: Int64 { self.own?.milliseconds(since: self.zero) ?? 0 }

    /// By how many milliseconds another node's clock is ahead of the cluster's time; `nil` when the
    /// node does not tell.
    func aheadMilliseconds(of node: NodeID) -> Int64? {
        self.others.first { $0.node == node }?.zero.milliseconds(since: self.zero)
    }

    /// Another node said what its wall clock shows; 0 means that its version does not tell.
    mutating func heard(_ node: NodeID, _ time: Int64, at now: Tick) {
        self.others.removeAll { $0.node == node }
        guard time > 0 else { return }
        let zero = Timestamp(milliseconds: time).advanced(by: now, backwards: true)
        self.others.append(Reading(node: node, zero: zero, heardAt: now))
    }

    /// Compares this node's wall clock with those of the voters, and follows the majority.
    ///
    /// Of an even number of clocks the earlier one of the middle counts: a time that is ahead ends
    /// tokens and finishes releases for good, one that is behind only delays them.
    mutating func compare(_ wallTime: Timestamp, at now: Tick, voters: [NodeID]) {
        let own = wallTime.advanced(by: now, backwards: true)
        self.others.removeAll { reading in
            !voters.contains(reading.node)
                || reading.heardAt + ReplicaLimits.clockReadingMillisecondsMax < now
        }
        let clocks = ([own] + self.others.map(\.zero)).sorted()
        let median = clocks[(clocks.count - 1) / 2]
        // Between two nodes a time takes a while to travel, so the own clock is the smoother one.
        // The limit is lower on the way back, or a clock near it would be in and out.
        let limit = ReplicaLimits.clockDifferenceMillisecondsMax / (self.isOwnWrong ? 2 : 1)
        self.isOwnWrong = own.milliseconds(since: median).magnitude > limit
        let target = self.isOwnWrong ? median : own
        let step = target.milliseconds(since: self.zero).magnitude
        if self.own == nil || step >= ReplicaLimits.clockStepMillisecondsMin { self.zero = target }
        self.own = own
    }
}

extension Timestamp {
    /// The moment that is as much later, or earlier, as a monotonic clock shows.
    fileprivate func advanced(by tick: Tick, backwards: Bool = false) -> Timestamp {
        let milliseconds = Int64(clamping: tick.rawValue)
        return self.advanced(by: backwards ? -milliseconds : milliseconds)
    }
}
