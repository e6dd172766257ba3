/// Counts the subscribers of a load that are connected, and notes when they lose their node and are back.
package struct WatcherCensus: Sendable {
    private var missing: Int
    /// The subscribers that still have their first connection.
    private var unmoved: Set<Int>
    /// The time of the first loss of a connection.
    package private(set) var lostAt: UInt64?
    /// The time when all that had noticed a loss were connected again.
    package private(set) var backAt: UInt64?

    /// Expects the subscribers from 0 to `count - 1`.
    package init(count: Int) {
        self.missing = count
        self.unmoved = Set(0..<count)
    }

    /// Whether every subscriber has a connection that it takes for open.
    package var isComplete: Bool { self.missing == 0 }

    /// The time when every subscriber had a new connection.
    ///
    /// The kernel closes the sockets of a killed process one by one. The first subscribers can be
    /// back before the others notice the loss, so ``backAt`` does not tell that a failover is over.
    package var movedAt: UInt64? { self.unmoved.isEmpty ? self.backAt : nil }

    /// The time from the first loss until all were back, or until `UInt64.max`; `nil` without a loss.
    ///
    /// - Parameter faults: those of the node where all began. Only one that ends its process makes
    ///   every subscriber move.
    package func outage(after faults: [DrillFault]) -> Range<UInt64>? {
        let end = faults.contains(where: \.endsProcess) ? self.movedAt : self.backAt
        return self.lostAt.map { $0..<(end ?? .max) }
    }

    /// Notes that a subscriber has begun to watch.
    package mutating func began(at time: UInt64) {
        self.missing -= 1
        if self.isComplete, self.lostAt != nil { self.backAt = time }
    }

    /// Notes that a subscriber that watched has lost its connection.
    package mutating func lost(_ subscriber: Int, at time: UInt64) {
        self.missing += 1
        self.unmoved.remove(subscriber)
        self.backAt = nil
        self.lostAt = self.lostAt ?? time
    }
}
