internal import NIOCore
internal import Service
internal import Synchronization

/// A histogram that one thread fills and a scrape reads.
package final class DurationRecorder: Sendable {
    private let state = Mutex(DurationHistogram())
    private let longest = Atomic<UInt64>(0)

    /// The start of a measurement, by the machine's clock: drills do not move it.
    package static var now: UInt64 { NIODeadline.now().uptimeNanoseconds }

    var histogram: DurationHistogram { self.state.withLock { $0 } }

    func record(since start: UInt64) {
        let elapsed = max(Self.now, start) - start
        self.state.withLock { $0.record(nanoseconds: elapsed) }
        if elapsed > self.longest.load(ordering: .relaxed) {
            self.longest.store(elapsed, ordering: .relaxed)
        }
    }

    /// The longest duration since the last call, in nanoseconds.
    func takeLongest() -> UInt64 { self.longest.exchange(0, ordering: .relaxed) }
}
