package import BanderaClientProtocol
package import BanderaWire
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
        let revision = context.store.applied
        let selected = context.store.experiments(in: self.environment).filter { stored in
            (self.after == .zero || stored.experiment.id < self.after)
                && (self.flag.isEmpty || stored.experiment.flag.rawValue == self.flag)
                && (self.includeFinished || stored.experiment.isRunning)
        }
        let analyzed = selected.lazy.map { stored in
            var experiment = stored.experiment
            experiment.result = experiment.analyzed(stored.data, now: context.now)
            return experiment
        }
        let page = AnswerPage(analyzed, for: context) {
            ExperimentsResponse(revision: revision, experiments: [$0])
        }
        return .state(
            ExperimentsResponse(
                revision: revision,
                experiments: page.elements,
                hasMore: page.hasMore
            )
        )
    }
}
