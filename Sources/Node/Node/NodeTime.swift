package import Flags
internal import Raft
internal import Replica
internal import Synchronization

/// The cluster's time on every loop of a node, as the consensus loop found it out.
package final class NodeTime: Sendable {
    let clock: NodeClock
    /// What the cluster's time was when the monotonic clock was at zero, in milliseconds since 1970.
    private let zero: Atomic<Int64>

    /// Goes by the node's own wall clock until others are heard of.
    package init(_ clock: NodeClock) {
        self.clock = clock
        let elapsed = Int64(clock.tick.rawValue)
        self.zero = Atomic(clock.wallMilliseconds() - elapsed)
    }

    /// The cluster's time.
    package var now: Timestamp {
        let elapsed = Int64(self.clock.tick.rawValue)
        return Timestamp(milliseconds: self.zero.load(ordering: .relaxed) + elapsed)
    }

    /// What the node's own wall clock shows.
    var wallTime: Timestamp { Timestamp(milliseconds: self.clock.wallMilliseconds()) }

    /// Takes over the time that a node has told a relay.
    package func follow(_ now: Timestamp) {
        self.zero.store(now.milliseconds - Int64(self.clock.tick.rawValue), ordering: .relaxed)
    }

    /// Takes over what the replica found out.
    func follow(_ clock: ClusterClock) {
        self.zero.store(clock.zero.milliseconds, ordering: .relaxed)
    }
}
