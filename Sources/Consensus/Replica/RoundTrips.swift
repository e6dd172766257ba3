internal import Raft

/// The latest round trips to one peer, in microseconds.
///
/// Quantiles, not means: one pause of a process must not change the cluster's timing.
struct RoundTrips: Sendable {
    private var samples: [UInt64] = []
    private var sampledAt: Tick?
    /// The distance of the peer; `nil` before the first sample.
    private(set) var median: UInt64?
    /// By how much the slowest tenth exceeds the median: retransmissions, and busy processes.
    private(set) var jitter: UInt64 = 0

    /// Takes a sample, unless it was under way with the previous one: a stall counts once.
    mutating func add(_ microseconds: UInt64, now: Tick) {
        if let sampledAt, now < sampledAt + microseconds / 1_000 { return }
        self.sampledAt = now
        if self.samples.count == ReplicaLimits.roundTripSamples { self.samples.removeFirst() }
        self.samples.append(microseconds)
        let sorted = self.samples.sorted()
        let median = sorted[(sorted.count - 1) / 2]
        self.median = median
        self.jitter = sorted[(sorted.count - 1) * 9 / 10] - median
    }
}
