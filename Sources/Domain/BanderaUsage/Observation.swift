internal import BanderaChecksum
package import Flags

/// Events of one kind that one unit had in a phase.
package struct Observation: Sendable {
    package let phase: CompiledPhase
    /// The hash of the unit's id.
    package let unit: UInt64
    /// The position in the phase's events.
    let event: Int
    let total: EventTotal
    /// As in `UnitRecord`.
    private(set) var arms: UInt16 = 0

    /// An outcome; `nil` if the phase does not measure the event or the context.
    package init?(
        _ name: String,
        _ total: EventTotal,
        of context: borrowing EvaluationContext,
        in phase: CompiledPhase
    ) {
        guard let event = phase.events.firstIndex(of: name), let unit = phase.unit(of: context)
        else { return nil }
        self.phase = phase
        self.unit = XXH64.hash(unit.utf8.span, seed: phase.id.rawValue)
        self.event = event
        self.total = total
    }

    /// One evaluation; `nil` if the phase does not measure the context.
    package init?(evaluationOf context: borrowing EvaluationContext, in phase: CompiledPhase) {
        self.init(BuiltInEvent.evaluation.rawValue, EventTotal(count: 1), of: context, in: phase)
    }

    /// Marks the unit as exposed to an arm.
    package mutating func expose(to arm: Int) { self.arms |= 1 << arm }
}

extension UsageCounts {
    /// The counts that are not zero, as events of experiments.
    package var eventTotals: [(name: String, total: EventTotal)] {
        // Microseconds are thousandths of the milliseconds that latency metrics have.
        let all: [(event: BuiltInEvent, count: UInt64, sum: UInt64)] = [
            (.evaluation, self.evaluations, 0), (.view, self.views, 0), (.click, self.clicks, 0),
            (.error, self.errors, 0), (.conversion, self.conversions, 0),
            (.latency, self.latencies, self.latencyMicroseconds),
            (.feedback, self.feedbacks, self.feedbackThousandths),
        ]
        return all.filter { $0.count > 0 }.map {
            ($0.event.rawValue, EventTotal(count: $0.count, sum: Int64(clamping: $0.sum)))
        }
    }
}

extension Observations {
    /// The number of events in the rows.
    package var eventCount: UInt64 { self.rows.reduce(0) { $0 &+ $1.record.eventCount } }
}
