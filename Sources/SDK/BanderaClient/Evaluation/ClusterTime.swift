internal import Flags
internal import Synchronization

/// The cluster's time, for the dates of flags: this machine's clock, corrected by what nodes say.
///
/// Read from any thread; corrected by the driver. Without a connection the last correction stays.
package final class ClusterTime: Sendable {
    /// By how many milliseconds the cluster's time is ahead of this machine's clock.
    private let correction = Atomic<Int64>(0)

    package init() {}

    /// Now.
    @inline(__always)
    package var now: Timestamp { self.corrected(CoarseSystemClock.now) }

    /// The cluster's time when this machine's clock shows `wallTime`.
    @inline(__always)
    package func corrected(_ wallTime: Timestamp) -> Timestamp {
        let correction = self.correction.load(ordering: .relaxed)
        return Timestamp(milliseconds: wallTime.milliseconds &+ correction)
    }

    /// Takes in what a node said the time was, in milliseconds since 1970.
    ///
    /// `wallTime` is when the answer came, `roundTripMicroseconds` how long it took. The node read its
    /// clock at some moment of that time, so what differs by no more than half of it is left alone.
    package func heard(_ time: Int64, at wallTime: Timestamp, roundTripMicroseconds: Int64) {
        // A released node says nothing.
        guard time > 0 else { return }
        let half = roundTripMicroseconds / 2_000
        let measured = Timestamp(milliseconds: time).advanced(by: half)
            .milliseconds(since: wallTime)
        let difference = Timestamp(milliseconds: measured)
            .milliseconds(since: Timestamp(milliseconds: self.correction.load(ordering: .relaxed)))
        guard difference.magnitude > max(half, ClientLimits.clockDifferenceMax).magnitude else {
            return
        }
        self.correction.store(measured, ordering: .relaxed)
    }
}
