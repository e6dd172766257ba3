internal import Glibc
internal import NIOCore
internal import Raft

/// The clocks of the machine that a node runs on: the only way by which a node reads the time.
///
/// A test gives a node clocks of its own.
package struct NodeClock: Sendable {
    /// Nanoseconds since an arbitrary start.
    ///
    /// MUST never go back and MUST go on while the machine sleeps: a leader that wakes up would
    /// trust a lease that ended long ago.
    package let monotonicNanoseconds: @Sendable () -> UInt64
    /// Milliseconds since 1970-01-01T00:00:00Z; may jump either way.
    package let wallMilliseconds: @Sendable () -> Int64

    package init(
        monotonicNanoseconds: @escaping @Sendable () -> UInt64,
        wallMilliseconds: @escaping @Sendable () -> Int64
    ) {
        self.monotonicNanoseconds = monotonicNanoseconds
        self.wallMilliseconds = wallMilliseconds
    }

    /// The machine's own clocks.
    package static let system = NodeClock(
        monotonicNanoseconds: {
            let time = Self.read(CLOCK_BOOTTIME)
            return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
        },
        wallMilliseconds: {
            let time = Self.read(CLOCK_REALTIME)
            return Int64(time.tv_sec) * 1_000 + Int64(time.tv_nsec) / 1_000_000
        }
    )

    private static func read(_ clock: clockid_t) -> timespec {
        var time = timespec()
        unsafe clock_gettime(clock, &time)
        return time
    }
}

extension NodeClock {
    /// The monotonic clock as the replica counts it.
    ///
    /// Timers of event loops stand still while the machine sleeps. They only wake the replica, at
    /// least once a second, and what is due it decides by this clock.
    var tick: Tick { Tick(self.monotonicNanoseconds() / 1_000_000) }

    /// The monotonic clock in NIO's type: to be compared with other moments of this clock, never
    /// with a deadline of an event loop.
    var moment: NIODeadline { .uptimeNanoseconds(self.monotonicNanoseconds()) }
}
