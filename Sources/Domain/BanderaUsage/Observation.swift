internal import BanderaChecksum
package import Flags

/// Events of one kind that one unit had in a phase.
package struct Observation: Sendable {
    package let phase: CompiledPhase
    /// The hash of the unit's id.
    package let unit: UInt64
    /// As in `UnitTimeline.Entry`.
    private let kind: Int
    private(set) var total: EventTotal
    private let time: Timestamp
    /// As in `UnitRecord`.
    private var arms: UInt16 = 0
    /// In the order of `UnitLabels.kinds`, and inline, because an evaluation allocates nothing.
    private var labels = ("", "", "", "")
    /// Whether the events also count as `ExperimentPhase.eligibleError`.
    package var isEligibleError = false

    /// An outcome that happened at `time`; `nil` if the phase does not measure the event or the context.
    package init?(
        _ name: String,
        _ total: EventTotal,
        at time: Timestamp,
        of context: borrowing EvaluationContext,
        in phase: CompiledPhase
    ) {
        guard let event = phase.events.firstIndex(of: name), let unit = phase.unit(of: context)
        else { return nil }
        self.init(kind: event, total, at: time, ofUnit: unit, in: phase)
    }

    /// An outcome of a unit that an SDK has found; `nil` if the phase does not measure the event.
    package init?(
        _ name: String,
        _ total: EventTotal,
        at time: Timestamp,
        ofUnit unit: String,
        in phase: CompiledPhase
    ) {
        guard let event = phase.events.firstIndex(of: name) else { return nil }
        self.init(kind: event, total, at: time, ofUnit: unit, in: phase)
    }

    /// One evaluation; `nil` if the phase does not measure the context.
    package init?(
        evaluationOf context: borrowing EvaluationContext,
        at time: Timestamp,
        in phase: CompiledPhase
    ) {
        self.init(
            BuiltInEvent.evaluation.rawValue,
            EventTotal(count: 1),
            at: time,
            of: context,
            in: phase
        )
    }

    /// An evaluation that served a variation without the randomization, such as by an override.
    package init?(
        bypassServing variation: String,
        at time: Timestamp,
        of context: borrowing EvaluationContext,
        in phase: CompiledPhase
    ) {
        guard let unit = phase.unit(of: context) else { return nil }
        self.init(bypassServing: variation, at: time, ofUnit: unit, in: phase)
    }

    /// The same of a unit that an SDK has found.
    package init(
        bypassServing variation: String,
        at time: Timestamp,
        ofUnit unit: String,
        in phase: CompiledPhase
    ) {
        let kind = UnitTimeline.bypass(serving: phase.arm(serving: variation))
        self.init(kind: kind, EventTotal(), at: time, ofUnit: unit, in: phase)
    }

    private init(
        kind: Int,
        _ total: EventTotal,
        at time: Timestamp,
        ofUnit unit: String,
        in phase: CompiledPhase
    ) {
        self.phase = phase
        self.unit = XXH64.hash(unit.utf8.span, seed: phase.id.rawValue)
        self.kind = kind
        self.total = total
        self.time = time
    }

    /// Whether it exposes the unit to an arm.
    package var isExposure: Bool { self.arms != 0 }

    var isBypass: Bool { self.kind >= ExperimentLimits.eventsMax }

    /// Replaces the number and the sum of the events; a bypass has none.
    package mutating func setTotal(_ total: EventTotal) { if !self.isBypass { self.total = total } }

    /// Marks the unit as exposed to an arm.
    package mutating func expose(
        to arm: Int,
        variation: String,
        _ context: borrowing EvaluationContext
    ) {
        self.arms |= 1 << arm
        self.labels = (variation, context.company, context.plan, context.region)
    }

    func add(to record: inout UnitRecord) {
        record.arms |= self.arms
        record.labels.merge(self.labels.0, at: 0)
        record.labels.merge(self.labels.1, at: 1)
        record.labels.merge(self.labels.2, at: 2)
        record.labels.merge(self.labels.3, at: 3)
        record.add(self.total, to: self.kind)
        if !self.isBypass, self.phase.percentileEvents >> self.kind & 1 == 1 {
            record.values.add(self.total, of: self.kind)
        }
        if self.isEligibleError,
            let event = self.phase.events.firstIndex(of: ExperimentPhase.eligibleError)
        {
            record.add(self.total, to: event)
        }
        guard self.phase.isTimed else { return }
        record.timeline.expose(to: self.arms, at: self.time)
        guard self.isBypass || self.phase.timedEvents >> self.kind & 1 == 1 else { return }
        record.timeline.add(self.total, kind: self.kind, at: self.time)
        record.timeline.compact(to: ExperimentLimits.pendingTimesPerUnitMax)
    }
}

extension ExperimentPhase {
    /// The event that repeats each error of a context that the flag would assign to an arm.
    ///
    /// If such a unit has no exposure, its key is wrong or its exposure was lost. The errors of other contexts
    /// still count for exposed units, because an event may have fewer attributes than its evaluation.
    package static let eligibleError = "$eligible_error"
}

extension UsageCounts {
    /// The counts of events of one kind.
    package init(_ event: BuiltInEvent, _ total: EventTotal) {
        self.init()
        let sum = UInt64(clamping: total.sum)
        switch event {
        case .evaluation: self.evaluations = total.count
        case .view: self.views = total.count
        case .click: self.clicks = total.count
        case .error: self.errors = total.count
        case .conversion: self.conversions = total.count
        case .latency: (self.latencies, self.latencyMicroseconds) = (total.count, sum)
        case .feedback: (self.feedbacks, self.feedbackThousandths) = (total.count, sum)
        }
    }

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
