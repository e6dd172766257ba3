internal import BanderaPlatform
internal import Flags

/// Reads the system clock quickly, to evaluate the start and end dates of flags.
package enum CoarseSystemClock {
    #if canImport(Darwin)
    private static let clock = CLOCK_REALTIME
    #else
    // A few milliseconds old at most, and costs a few nanoseconds: a flag's window does not need better.
    private static let clock = CLOCK_REALTIME_COARSE
    #endif

    /// Now, to the millisecond.
    package static var now: Timestamp {
        var time = timespec()
        _ = unsafe clock_gettime(Self.clock, &time)
        return Timestamp(milliseconds: Int64(time.tv_sec) * 1_000 + Int64(time.tv_nsec) / 1_000_000)
    }
}
