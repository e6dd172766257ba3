package import BanderaSDKProtocol
internal import Flags
internal import Synchronization

/// Records the single events of a client that has rules, from any thread, for an environment that keeps them.
package final class RawEventRecorder: Sendable {
    private struct Buffer {
        var events: [RawEvent] = []
        /// Where each evaluation is, without its time.
        var positions: [RawEvent: Int] = [:]
        var bytes = 0
    }

    private final class Stripe: Sendable {
        let buffer = Mutex(Buffer())
    }

    private let stripes = (0..<ClientLimits.usageStripes).map { _ in Stripe() }
    /// Until the first receipt, the environment may keep events.
    private let isRecording = Atomic(true)
    private let bytes = Atomic(0)
    private let dropped = Atomic<UInt64>(0)

    /// Creates an empty recorder.
    package init() {}

    /// Whether events are recorded.
    package var isOn: Bool {
        get { self.isRecording.load(ordering: .relaxed) }
        set { self.isRecording.store(newValue, ordering: .relaxed) }
    }

    /// Records an event of a flag, or without a flag the application's own.
    func record(
        _ name: String,
        _ total: EventTotal,
        of flag: FlagKey?,
        variation: String? = nil,
        data: [String: Value] = [:],
        _ context: EvaluationContext,
        in rules: Ruleset,
        now: Timestamp
    ) {
        var event = RawEvent(name, total, at: now, of: context)
        if let flag, let compiled = rules[flag] {
            (event.flag, event.variation, event.revision) = (
                flag.rawValue, variation ?? "", compiled.flag.revision
            )
            if name == BuiltInEvent.evaluation.rawValue, let phase = compiled.phase,
                compiled.assign(context, now: now, in: rules).arm != nil
            {
                event.phase = phase.id
            }
        }
        if !data.isEmpty {
            let metadata = Value.object(
                data.sorted { $0.key < $1.key }.map { Value.Field(name: $0, value: $1) }
            )
            if metadata.isValidMetadata { event.metadata = metadata }
        }
        self.add(event)
    }

    /// Adds an event; equal evaluations share a row.
    package func add(_ event: RawEvent) {
        var timeless = event.name == BuiltInEvent.evaluation.rawValue ? event : nil
        timeless?.time = Timestamp(milliseconds: 0)
        let stripe = self.stripes[
            Int((ThreadNumber.current &* 0x9E37_79B9_7F4A_7C15) >> 32) % self.stripes.count
        ]
        stripe.buffer.withLock { buffer in
            if let timeless, let position = buffer.positions[timeless] {
                buffer.events[position].count += 1
                return
            }
            guard self.bytes.load(ordering: .relaxed) < ClientLimits.rawEventBytesMax else {
                self.dropped.add(1, ordering: .relaxed)
                return
            }
            if let timeless { buffer.positions[timeless] = buffer.events.count }
            let bytes = event.reportedBytes
            self.bytes.add(bytes, ordering: .relaxed)
            buffer.bytes += bytes
            buffer.events.append(event.bounded)
        }
    }

    /// Removes everything that was recorded, and returns it with the number of events that had no room.
    func drain() -> (events: [RawEvent], dropped: UInt64) {
        let buffers = self.stripes.map { stripe in
            stripe.buffer.withLock { exchange(&$0, with: Buffer()) }
        }
        self.bytes.subtract(buffers.reduce(0) { $0 + $1.bytes }, ordering: .relaxed)
        return (buffers.flatMap(\.events), self.dropped.exchange(0, ordering: .relaxed))
    }
}

extension RawEvent {
    /// About its bytes in a report, and in memory.
    var reportedBytes: Int { 128 + self.size + (self.metadata?.json.utf8.count ?? 0) }
}
