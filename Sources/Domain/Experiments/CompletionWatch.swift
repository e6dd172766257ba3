package import FlagStore
package import Flags

/// Checks the error rates of guarded releases for some minutes after their end.
///
/// A step can pass before its errors arrive. SDKs report no observations without a phase, so this reads the
/// usage of the flag. Usage has no units and thus no valid test: it can warn, but does not roll back.
package struct CompletionWatch: Sendable {
    /// The time for which a release is watched after its end.
    package static let milliseconds: Int64 = 5 * 60_000

    private struct Watched {
        let organization: String
        /// The usage during the last minute of the release, oldest first.
        var totals: [(time: Timestamp, usage: ErrorUsage)] = []
    }

    private var releases: [Revision: Watched] = [:]

    package init() {}

    /// Notes the usage of running releases, and forgets those that need no more watching.
    package mutating func observe(_ open: [StoredExperiment], in store: FlagStore, now: Timestamp) {
        guard store.cluster.format >= FormatLevel.events else { return }
        func age(_ time: Timestamp) -> Duration {
            .milliseconds(now.milliseconds(since: time).magnitude)
        }
        for experiment in open.lazy.map(\.experiment)
        where experiment.isRelease && experiment.isRunning {
            var watched =
                self.releases[experiment.id]
                ?? Watched(organization: experiment.environment.organization)
            if let last = watched.totals.last, age(last.time) < SignalHistory.interval { continue }
            watched.totals.removeAll { age($0.time) > .milliseconds(Signals.windowMilliseconds) }
            watched.totals.append((now, ErrorUsage(of: experiment, in: store)))
            self.releases[experiment.id] = watched
        }
        self.releases = self.releases.filter { id, watched in
            guard let experiment = store.experiment(id, of: watched.organization)?.experiment,
                let flag = store.flag(experiment.environment, experiment.flag)?.flag
            else { return false }
            guard let end = experiment.stoppedAt else { return true }
            // Usage includes the reports of public tokens.
            return age(end) <= .milliseconds(Self.milliseconds) && flag.isServing
                && flag.phase == nil
                && (!experiment.plan.serversOnly || flag.isHiddenFromClients)
        }
    }

    /// The warnings to propose, each with its experiment.
    package func commands(
        in store: FlagStore,
        now: Timestamp
    ) -> [(command: SteeringCommand, experiment: Experiment)] {
        self.releases.compactMap { id, watched in
            guard let experiment = store.experiment(id, of: watched.organization)?.experiment,
                let result = experiment.result, let start = watched.totals.first?.usage
            else { return nil }
            let usage = ErrorUsage(of: experiment, in: store).since(start)
            let evidence = experiment.plan.guardrails.compactMap {
                usage.breach(of: $0, in: experiment)
            }
            guard !evidence.isEmpty else { return nil }
            var command = SteeringCommand(about: experiment)
            command.decision = SteeringDecision(
                time: now,
                phase: experiment.phase,
                cause: .breach,
                action: .warn,
                evidence: evidence,
                quality: result.quality
            )
            return (command, experiment)
        }
    }
}

extension ErrorUsage {
    /// The evidence that the feature clearly exceeds a guardrail on the error rate; `nil` if that is known.
    fileprivate func breach(of guardrail: Guardrail, in experiment: Experiment) -> GuardrailResult?
    {
        let isKnown = experiment.decisions.contains { decision in
            decision.phase == experiment.phase
                && decision.evidence.contains {
                    $0.guardrail == guardrail && $0.status == .breached
                }
        }
        guard guardrail.metric == .errorRate, !isKnown,
            let (limit, control) = self.limit(of: guardrail, in: experiment)
        else { return nil }
        // The whole feature first, and then each variation that it can dilute.
        let parts = [(key: "", value: self.feature)] + self.variations.sorted { $0.key < $1.key }
        let failing = parts.first { $0.value.rate != nil && $0.value.exceeds(limit) }
        guard let (variation, counts) = failing else { return nil }
        var result = GuardrailResult(guardrail: guardrail, status: .breached)
        (result.value, result.controlValue) = (counts.rate, control)
        result.variation = variation
        result.note(.errorsAfterEnd, found: counts.errors, expected: counts.evaluations)
        return result
    }

    /// The highest acceptable rate, and the rate without the feature.
    ///
    /// A comparison keeps the tolerance and the control group with which it last passed.
    private func limit(of guardrail: Guardrail, in experiment: Experiment) -> (Double, Double?)? {
        let recent = self.control.rate
        if let threshold = guardrail.threshold { return (threshold, recent) }
        let passed = experiment.decisions.flatMap(\.evidence).last {
            $0.guardrail == guardrail && $0.status == .passed
        }
        guard let tolerance = passed?.tolerance, let earlier = passed?.controlValue else {
            return nil
        }
        // The control group lacked its late errors too.
        let control = max(earlier, recent ?? 0)
        return (control + tolerance, control)
    }
}
