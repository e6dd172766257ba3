internal import BanderaReleases
internal import FlagStore
internal import Flags

/// The gains that an edit brings later, through experiments and releases that need no further approval.
extension FlagStore {
    /// Adds those of a flag that the edit from `old` to this state, `new`, reaches.
    func addEventualGains(
        of key: FlagKey,
        in environment: EnvironmentID,
        from old: FlagSource,
        to new: FlagSource,
        into impact: inout ChangeImpact
    ) {
        guard let flag = new.flag(key) else { return }
        func add(
            from before: FlagSource,
            to after: FlagSource,
            when: (Phrase) -> Phrase
        ) -> [FlagImpact] {
            let gains = FlagImpact.all(
                of: [key],
                from: before,
                to: after,
                steps: ChangeImpact.stepsMax
            ).filter { $0.gain != .nobody }
            impact.add(
                gains.flatMap { $0.notes(through: nil) { text, _ in when(text) } }.filter {
                    $0.kind == .gain
                }
            )
            return gains
        }
        let organization = environment.organization
        if let id = flag.experiment,
            let experiment = self.experiment(id, of: organization)?.experiment,
            let before = old.stopping(experiment), let after = new.stopping(experiment)
        {
            _ = add(from: before, to: after) { .atExperimentStop($0) }
        }
        guard !flag.targeting.prerequisites.isEmpty || flag.release != nil else { return }
        let used = self.objects(
            usedBy: [ChangedObject(.flag, key.rawValue, in: environment.environment)],
            in: organization
        )
        let releases = used.filter { $0.kind == .flag }.compactMap {
            new.flag(FlagKey($0.subject))?.release
        }.sorted().compactMap { self.release($0, of: organization) }
        // The steps of a release that the edit starts have sentences of their own.
        let earlier = releases.filter { old.flag($0.flag)?.release == $0.id }
        let own = earlier.first { Int($0.step) + 1 < $0.plan.steps.count }
        guard let last = earlier.first(where: { $0.flag != key }) ?? own else { return }
        let gains = add(
            from: earlier.reduce(old) { $0.completing($1, as: new, self.movesGroups) },
            to: releases.reduce(new) { $0.completing($1, as: new, self.movesGroups) }
        ) { .atReleaseEnd($0, last.flag) }
        impact.eventualGains += gains
    }
}

extension FlagSource {
    /// The flags after an experiment's stop without a winner; `nil` unless it runs, and had a rollout before it.
    fileprivate func stopping(_ experiment: Experiment) -> FlagSource? {
        guard var flag = self.flag(experiment.flag), flag.experiment == experiment.id,
            let rollout = experiment.previous?.rollout, rollout > .none
        else { return nil }
        flag.leave(experiment, keepsHoldout: false)
        flag.rollout = rollout
        return self.replacing(flag)
    }

    /// The flags after the last step of a release, whose flag is in `current`.
    fileprivate func completing(
        _ release: Release,
        as current: FlagSource,
        _ movesGroups: Bool
    ) -> FlagSource {
        guard var flag = self.flag(release.flag), var last = current.flag(release.flag) else {
            return self
        }
        for step in release.plan.steps.dropFirst(Int(release.step) + 1) {
            StepEffect(step, of: release.plan).apply(to: &last, movesGroups: movesGroups)
            StepEffect(step, of: release.plan).apply(to: &flag, movesGroups: movesGroups)
        }
        flag.rollout = last.rollout
        flag.audience = last.audience
        return self.replacing(flag)
    }
}

extension Phrase {
    fileprivate static let atExperimentStop = Phrase(
        en: "{0} at the stop of its experiment without a winner",
        es: "{0} al detener su experimento sin ganadora"
    )
    fileprivate static let atReleaseEnd = Phrase(
        en: "{0} at the end of the release of {1}",
        es: "{0} al final del lanzamiento de {1}"
    )
}
