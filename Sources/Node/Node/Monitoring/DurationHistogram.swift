internal import NIOCore
internal import Synchronization

/// Counts durations in fixed buckets.
struct DurationHistogram: Equatable, Sendable {
    /// The inclusive upper bounds of the buckets in nanoseconds: 0.25 ms to 10 s.
    static let bounds: [UInt64] = [
        250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000,
        1_000_000, 2_500_000, 5_000_000, 10_000_000,
    ].map { (microseconds: UInt64) in microseconds * 1_000 }

    /// A count for each bound, and one for longer durations.
    private(set) var counts = [UInt64](repeating: 0, count: Self.bounds.count + 1)
    /// The sum of all durations.
    private(set) var seconds = 0.0

    mutating func record(nanoseconds: UInt64) {
        self.counts[Self.bounds.firstIndex { nanoseconds <= $0 } ?? Self.bounds.count] += 1
        self.seconds += Double(nanoseconds) / 1e9
    }

    mutating func add(_ other: DurationHistogram) {
        for (index, count) in other.counts.enumerated() { self.counts[index] += count }
        self.seconds += other.seconds
    }
}

/// A histogram that one thread fills and a scrape reads.
final class DurationRecorder: Sendable {
    private let state = Mutex(DurationHistogram())
    private let longest = Atomic<UInt64>(0)

    /// The start of a measurement, by the machine's clock: drills do not move it.
    static var now: UInt64 { NIODeadline.now().uptimeNanoseconds }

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
