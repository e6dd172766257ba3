internal import Experiments
internal import FlagStore
package import Flags

extension FlagStore {
    /// Names what holds the step that a command skips; without `source`, Prometheus queries are left out.
    package func skipWarnings(
        about command: Command,
        source: (any SignalSource)?,
        now: Timestamp
    ) -> [Phrase] {
        guard case .controlRelease(let environment, let key, .skip, _) = command,
            let id = self.flag(environment, key)?.flag.release,
            let stored = self.experiment(id, of: environment.organization)
        else { return [] }
        var experiment = stored.experiment
        let signals = self.signals(of: experiment, from: source)
        let result = experiment.analyzed(stored.data, signals: signals, now: now)
        experiment.result = result
        func warning(_ reason: (ExperimentWording) -> String) -> Phrase {
            let english = ExperimentWording(.english).about(experiment.plan)
            let spanish = ExperimentWording(.spanish).about(experiment.plan)
            return .skipsCheck(Phrase(en: reason(english), es: reason(spanish)))
        }
        guard result.isReliable else { return [warning { $0.headline(experiment) }] }
        return result.guardrails
            .filter { !$0.permitsProgress && (source != nil || $0.guardrail.metric != nil) }
            .map { held in warning { $0.sentence(held, isRelease: true, advises: false) } }
    }
}
