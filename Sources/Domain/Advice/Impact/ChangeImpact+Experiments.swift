internal import FlagStore
internal import Flags

extension ChangeImpact {
    /// Adds the gains that an edit brings when an experiment stops without a winner, which needs no further approval.
    mutating func addGains(
        onStopping experiment: Experiment,
        from old: FlagSource,
        to new: FlagSource
    ) {
        func stopped(_ source: FlagSource) -> FlagSource? {
            guard var flag = source.flag(experiment.flag), flag.phase?.experiment == experiment.id,
                let rollout = experiment.previous?.rollout, rollout > .none
            else { return nil }
            flag.leave(experiment, keepsHoldout: false)
            flag.rollout = rollout
            return source.replacing(flag)
        }
        guard !experiment.isRelease, let before = stopped(old), let after = stopped(new) else {
            return
        }
        let impacts = FlagImpact.all(
            of: [experiment.flag],
            from: before,
            to: after,
            steps: Self.stepsMax
        )
        let notes = impacts.flatMap {
            $0.notes(through: nil) { text, _ in .onceExperimentStops(text) }
        }
        self.add(notes.filter { $0.kind == .gain })
    }
}

extension Phrase {
    fileprivate static let onceExperimentStops = Phrase(
        en: "{0} at the stop of its experiment without a winner",
        es: "{0} al detener su experimento sin ganadora"
    )
}
