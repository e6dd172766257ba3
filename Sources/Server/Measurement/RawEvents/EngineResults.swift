internal import Flags
internal import Synchronization

/// The latest results that a node has from the engine, for experiments whose units outgrew the nodes.
///
/// The engine can take minutes, so readers get the last result while the next one is computed.
package final class EngineResults: Sendable {
    private struct Entry {
        /// The revision of the experiment that the result is for.
        var revision = Revision.zero
        /// `nil` if the engine failed, or has no more units than the nodes.
        var result: ExperimentResult?
        /// When the next computation may start; `nil` while one runs.
        var due: ContinuousClock.Instant?
    }

    /// The experiments of one answer that use the engine.
    private static let experimentsMax = 4
    /// How long a reader waits for a first result, and how long a result is used at least.
    private static let patience = Duration.seconds(5)
    /// How long a result that nobody reads stays.
    private static let lifetime = Duration.seconds(3_600)

    private let entries = Mutex([Revision: Entry]())

    package init() {}

    /// The experiments, with the engine's results where there are any; `compute` finds one.
    func complete(
        _ experiments: [Experiment],
        _ compute: @escaping @Sendable (Experiment) async -> ExperimentResult?
    ) async -> [Experiment] {
        let full = experiments.filter {
            $0.plan.goal != nil && $0.result?.quality.droppedEvents ?? 0 > 0
        }.prefix(Self.experimentsMax)
        for experiment in full { self.refresh(experiment, compute) }
        let deadline = ContinuousClock.now + Self.patience
        while .now < deadline, !Task.isCancelled,
            full.contains(where: { self.entry(for: $0) == nil })
        {
            try? await Task.sleep(for: .milliseconds(50))
        }
        return experiments.map { experiment in
            guard var result = self.entry(for: experiment)?.result,
                let replicated = experiment.result
            else { return experiment }
            result.guardrails = replicated.guardrails
            result.secondaryGoals = replicated.secondaryGoals
            var whole = experiment
            whole.result = result
            return whole
        }
    }

    private func entry(for experiment: Experiment) -> Entry? {
        self.entries.withLock { $0[experiment.id] }.flatMap {
            $0.revision == experiment.revision ? $0 : nil
        }
    }

    private func refresh(
        _ experiment: Experiment,
        _ compute: @escaping @Sendable (Experiment) async -> ExperimentResult?
    ) {
        let start = ContinuousClock.now
        let isDue = self.entries.withLock { entries in
            entries = entries.filter { $0.value.due ?? start > start - Self.lifetime }
            if let entry = entries[experiment.id] {
                guard let due = entry.due, due <= start || entry.revision != experiment.revision
                else { return false }
            }
            entries[experiment.id, default: Entry()].due = nil
            return true
        }
        guard isDue else { return }
        Task {
            let result = await compute(experiment)
            // An open page keeps the engine busy for a fifth of the time at most.
            let due = ContinuousClock.now + max(Self.patience, (.now - start) * 4)
            self.entries.withLock {
                $0[experiment.id] = Entry(revision: experiment.revision, result: result, due: due)
            }
        }
    }
}
