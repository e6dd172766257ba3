package import BanderaClientProtocol
package import BanderaWire
internal import Events
internal import Experiments
internal import FlagStore
internal import Flags

extension ExperimentsRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<ExperimentsResponse> {
        guard context.store.hasEnvironment(self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let (store, revision) = (context.store, context.store.applied)
        let selected = context.store.experiments(in: self.environment).filter { stored in
            (self.after == .zero || stored.experiment.id < self.after)
                && (self.flag.isEmpty || stored.experiment.flag.rawValue == self.flag)
                && (self.includeFinished || stored.experiment.isRunning)
        }
        let (source, now, bytesMax) = (context.signals, context.now, context.pageBytesMax)
        let replicated = { @Sendable () -> ExperimentsResponse in
            let analyzed = selected.lazy.map { stored -> Experiment in
                var experiment = stored.experiment
                let signals = store.signals(of: experiment, from: source)
                experiment.result = experiment.analyzed(stored.data, signals: signals, now: now)
                return experiment
            }
            let page = AnswerPage(analyzed, limit: self.limit, bytesMax: bytesMax) {
                ExperimentsResponse(revision: revision, experiments: [$0])
            }
            return ExperimentsResponse(
                revision: revision,
                experiments: page.elements,
                hasMore: page.hasMore
            )
        }
        let hasDrops = selected.contains {
            ($0.experiment.result?.quality.droppedEvents ?? $0.data.droppedEvents) > 0
        }
        guard hasDrops, context.eventStorage != .sqlite,
            let stream = store.keptStream(in: self.environment)
        else { return .computed(for: self.environment.organization, replicated) }
        return .events(of: self.environment.organization) { source throws(Status) in
            var response = try await source.compute(replicated)
            response.experiments = await source.results.complete(response.experiments) {
                [source = source.detached] in
                try? await $0.result(from: source, stream, at: revision, now: now)
            }
            return response
        }
    }
}
