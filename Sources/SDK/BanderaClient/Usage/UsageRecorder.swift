internal import BanderaSDKProtocol
internal import BanderaUsage
package import Flags
internal import Synchronization

/// Counts evaluations and events from any thread, for the driver to report.
///
/// A thread counts in its own stripe, and in another one when that is taken: it never waits. What
/// cannot be counted is counted as dropped.
package final class UsageRecorder: Sendable {
    private final class Stripe: Sendable {
        let table = Mutex(UsageCounter())
    }

    /// Exposures and outcomes of a client that has rules.
    let observations = ObservationRecorder()
    /// The same of a client that has values.
    let activity = ActivityRecorder()
    /// Single events of a client that has rules.
    package let events = RawEventRecorder()
    private let stripes: [Stripe]
    private let dropped = Atomic<UInt64>(0)
    private let current = Mutex(UsageStatistics())

    /// A recorder that has counted nothing.
    package init() {
        self.stripes = (0..<ClientLimits.usageStripes).map { _ in Stripe() }
    }

    /// What became of it all; written by the driver.
    package var statistics: UsageStatistics {
        get { self.current.withLock { $0 } }
        set { self.current.withLock { $0 = newValue } }
    }

    /// Counts an evaluation that gave `variation`, or none.
    package func evaluated(
        _ flag: FlagKey,
        _ variation: String?,
        _ context: borrowing EvaluationContext
    ) {
        self.count(flag, variation ?? "", context) { $0.evaluations &+= 1 }
    }

    /// Counts an event, and returns its counts; `nil` if its value is invalid.
    @discardableResult
    package func happened(
        _ event: UsageEvent,
        _ flag: FlagKey,
        _ variation: String?,
        _ context: borrowing EvaluationContext
    ) -> UsageCounts? {
        var counts = UsageCounts()
        switch event {
        case .view: counts.views = 1
        case .click: counts.clicks = 1
        case .error: counts.errors = 1
        case .conversion: counts.conversions = 1
        case .latency(let duration):
            let (seconds, attoseconds) = duration.components
            // What is negative, or longer than a month, is a clock that went wrong.
            guard (0..<2_592_000).contains(seconds), attoseconds >= 0 else {
                self.drop()
                return nil
            }
            counts.latencies = 1
            counts.latencyMicroseconds =
                UInt64(seconds) * 1_000_000 + UInt64(attoseconds / 1_000_000_000_000)
        case .feedback(let score):
            guard (0...5).contains(score) else {
                self.drop()
                return nil
            }
            counts.feedbacks = 1
            counts.feedbackThousandths = UInt64((score * 1_000).rounded())
        }
        self.count(flag, variation ?? "", context) { $0.add(counts) }
        return counts
    }

    /// Records an event of the user that `values` are for.
    func record(_ event: UnitEvent, for values: EvaluatedValues, _ time: ClusterTime) {
        if !self.activity.add(event, for: values, now: time.now) { self.drop() }
    }

    /// Takes out what all threads have counted, one stripe after the other.
    package func drain(_ take: (UsageCounter.Drained) -> Void) {
        for stripe in self.stripes { take(stripe.table.withLock { $0.drain() }) }
        var rest = UsageCounter.Drained()
        rest.dropped = self.dropped.exchange(0, ordering: .relaxed)
        if rest.dropped > 0 { take(rest) }
    }

    @inline(__always)
    private func count(
        _ flag: FlagKey,
        _ variation: String,
        _ context: borrowing EvaluationContext,
        _ change: (inout UsageCounts) -> Void
    ) {
        let thread = ThreadNumber.current &* 0x9E37_79B9_7F4A_7C15
        let first = Int(truncatingIfNeeded: thread >> 32)
        for offset in 0..<self.stripes.count {
            let stripe = self.stripes[(first &+ offset) % self.stripes.count]
            let counted: Void? = stripe.table.withLockIfAvailable { table in
                table.count(flag, variation, context, change)
            }
            if counted != nil { return }
        }
        self.drop()
    }

    /// Counts an event as dropped.
    func drop() { self.dropped.add(1, ordering: .relaxed) }
}
