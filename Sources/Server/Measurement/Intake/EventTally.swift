internal import BanderaUsage
package import Flags

/// The way by which an event reaches a node.
package enum EventRoute: Int, Sendable, CaseIterable {
    /// The node has evaluated the flag for the application, through OFREP.
    case served
    /// The application has reported a total, in `counts`.
    case totaled
    /// The application has reported the event itself, in `exposures` or `events`.
    case listed
}

/// The number of equal events that have arrived by each route.
///
/// An application that uses several routes describes the same events on each, in any order and at any nodes.
/// The largest of the numbers is therefore the true one, not their sum. A tally is the value of a mark: 20 bits
/// for each route, and 4 for the quarter of an hour in which it began.
package struct EventTally: Sendable {
    private static let countBits = 20
    private static let countMax: UInt64 = 1 << Self.countBits - 1
    private static let quartersMax: UInt64 = 4

    private var counts = SIMD3<UInt64>()
    private var quarter: UInt64

    /// Reads a mark, or begins a tally.
    ///
    /// A tally begins again after an hour. Otherwise a route that the application no longer uses would
    /// hide the events of another one for as long as the user is active.
    package init(mark: UInt64?, now: Timestamp) {
        let length = UsageLimits.markMilliseconds / Int64(Self.quartersMax)
        self.quarter = UInt64(truncatingIfNeeded: now.milliseconds / length) & 15
        // The node that began it may have a clock that is a little ahead.
        guard let mark, (self.quarter &- mark >> 60 &+ 1) & 15 <= Self.quartersMax + 1 else {
            return
        }
        self.quarter = mark >> 60
        for route in self.counts.indices {
            self.counts[route] = mark >> (route * Self.countBits) & Self.countMax
        }
    }

    /// The value to store.
    package var mark: UInt64 {
        self.counts.indices.reduce(self.quarter << 60) {
            $0 | self.counts[$1] << ($1 * Self.countBits)
        }
    }

    /// Adds events, and returns how many of them no other route has delivered.
    package mutating func add(_ count: UInt64, by route: EventRoute) -> UInt64 {
        let known = min(count, self.counts.max() - self.counts[route.rawValue])
        self.counts[route.rawValue] = self.counts[route.rawValue].addingCapped(count)
        // Only the differences matter.
        let excess = max(self.counts.max(), Self.countMax) - Self.countMax
        self.counts = pointwiseMax(self.counts, SIMD3(repeating: excess)) &- excess
        return count - known
    }
}
