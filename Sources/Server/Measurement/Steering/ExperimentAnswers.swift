internal import BanderaClientProtocol
internal import BanderaWire
internal import Events
internal import Experiments
internal import FlagStore
internal import Flags
internal import Service

extension ExperimentsRequest {
    func answer(
        in context: ServiceContext,
        _ events: EventService,
        _ source: any SignalSource
    ) async throws(Status) -> ExperimentsResponse {
        guard context.store.hasEnvironment(self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let store = context.store
        let revision = context.store.applied
        let selected = context.store.experiments(in: self.environment).filter { stored in
            (self.after == .zero || stored.experiment.id < self.after)
                && (self.flag.isEmpty || stored.experiment.flag.rawValue == self.flag)
                && (self.includeFinished || stored.experiment.isRunning)
        }
        let now = context.now
        let bytesMax = context.pageBytesMax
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
        guard hasDrops, events.storage != .sqlite,
            let stream = store.keptStream(in: self.environment)
        else { return try await context.compute(for: self.environment.organization, replicated) }
        return try await events.search(of: self.environment.organization, in: context) {
            source throws(Status) in
            var response = try await source.compute(replicated)
            response.experiments = await events.results.complete(response.experiments) {

                try? await $0.result(from: source, stream, at: revision, now: now)
            }
            return response
        }
    }
}
