internal import Flags
internal import Glibc

/// Reads the system clock.
enum SystemClock {
    /// Now, to the millisecond.
    static var now: Timestamp {
        if let sandbox = Invocation.current.sandbox { return sandbox.now }
        var time = timespec()
        _ = unsafe clock_gettime(CLOCK_REALTIME, &time)
        return Timestamp(milliseconds: Int64(time.tv_sec) * 1_000 + Int64(time.tv_nsec) / 1_000_000)
    }
}
