internal import BanderaUsage
package import Flags
internal import Synchronization

/// Records the exposures and outcomes of a client that has rules, from any thread.
///
/// Units are spread over stripes by their hash, so threads seldom need the same lock.
package final class ObservationRecorder: Sendable {
    private final class Stripe: Sendable {
        let buffer = Mutex(ObservationBuffer(capacity: ClientLimits.unitsPerStripeMax))
    }

    private let stripes = (0..<ClientLimits.usageStripes).map { _ in Stripe() }

    /// Creates an empty recorder.
    package init() {}

    /// Evaluates a flag, and records the exposure if a phase measures it.
    @inline(__always)
    package func evaluate(
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        now: Timestamp,
        in rules: borrowing Ruleset
    ) -> Evaluation {
        var exposure: (phase: CompiledPhase, arm: Int?)?
        let evaluation = rules.evaluate(key, context, now: now, exposure: &exposure)
        guard let (phase, arm) = exposure else { return evaluation }
        var observation: Observation?
        if let arm {
            observation = Observation(evaluationOf: context, at: now, in: phase)
            observation?.expose(to: arm, variation: evaluation.variation ?? "", context)
        } else if let variation = evaluation.variation {
            observation = Observation(bypassServing: variation, at: now, of: context, in: phase)
        }
        self.add(observation, in: rules.environment)
        return evaluation
    }

    /// Records an event of a flag.
    package func track(
        _ counts: UsageCounts,
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        now: @autoclosure () -> Timestamp,
        in rules: Ruleset
    ) {
        guard let phase = rules.phases[key] else { return }
        for (name, total) in counts.eventTotals {
            let time = now()
            var observation = Observation(name, total, at: time, of: context, in: phase)
            if name == BuiltInEvent.error.rawValue {
                let arm = rules[key]?.assign(context, now: time, in: rules).arm
                observation?.isEligibleError = arm != nil
            }
            self.add(observation, in: rules.environment)
        }
    }

    /// Records a named event for all phases that measure it.
    package func track(
        metric name: String,
        _ total: EventTotal,
        _ context: borrowing EvaluationContext,
        now: @autoclosure () -> Timestamp,
        in rules: Ruleset
    ) {
        for phase in rules.phases.values {
            self.add(
                Observation(name, total, at: now(), of: context, in: phase),
                in: rules.environment
            )
        }
    }

    /// Removes everything that was recorded.
    package func drain() -> [Observations] {
        self.stripes.flatMap { stripe in
            var buffer = ObservationBuffer(capacity: ClientLimits.unitsPerStripeMax)
            stripe.buffer.withLock { swap(&$0, &buffer) }
            return buffer.drain()
        }
    }

    private func add(_ observation: Observation?, in environment: EnvironmentID) {
        guard let observation else { return }
        let stripe = self.stripes[Int(observation.unit % UInt64(self.stripes.count))]
        stripe.buffer.withLock { $0.add(observation, in: environment) }
    }
}
