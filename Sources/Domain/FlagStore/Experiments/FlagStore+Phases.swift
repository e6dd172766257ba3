internal import BanderaReleases
internal import Flags

/// Keeps experiments in step with the phases of their flags.
extension FlagStore {
    /// The experiment that measures a flag.
    ///
    /// Costs nothing while there are no experiments.
    func runningExperiment(of key: FlagKey, in environment: EnvironmentID) -> Experiment? {
        guard !self.openExperimentHomes.isEmpty, let phase = self.flag(environment, key)?.flag.phase
        else { return nil }
        return self.experiment(phase.experiment, of: environment.organization)?.experiment
    }

    /// Stores a new experiment.
    mutating func begin(_ experiment: Experiment, _ stamp: CommandStamp) -> [Effect] {
        var plan = experiment.plan
        // Earlier command lines cannot describe a row with a window.
        if plan.windowSeconds == ExperimentLimits.defaultWindowSeconds { plan.windowSeconds = 0 }
        return self.keep(StoredExperiment(experiment), stamp) + [
            self.history(of: experiment, .create, "plan", plan.document, stamp)
        ]
    }

    /// Stops the experiment or begins its next phase, if the effects of a command say so.
    mutating func followPhase(after effects: [Effect], _ stamp: CommandStamp) -> [Effect] {
        for case .flag(let row) in effects {
            if let phase = row.after.phase, phase == row.before?.phase,
                row.after.rollout != row.before?.rollout,
                var stored = self.experiment(phase.experiment, of: row.environment.organization),
                !stored.experiment.isRelease
            {
                stored.experiment.plan.share = row.after.rollout
                return self.keep(stored, stamp)
            }
            guard let before = row.before?.phase, before != row.after.phase,
                var stored = self.experiment(before.experiment, of: row.environment.organization)
            else { continue }
            guard let phase = row.after.phase else {
                (stored.experiment.stoppedAt, stored.experiment.stoppedBy) = (self.time, row.actor)
                let winner = Value.string(stored.experiment.winner)
                return self.keep(stored, stamp) + [
                    self.history(of: stored.experiment, .complete, "winner", winner, stamp)
                ]
            }
            (stored.experiment.phase, stored.experiment.phaseStartedAt) = (phase.id, self.time)
            self.beginPhase(of: &stored.experiment, with: row.after)
            stored.removeUnits()
            return [.experiment(.unitsRemoved(phase.experiment))] + self.keep(stored, stamp)
        }
        return []
    }

    /// Gives a new phase its arms, and notes which step of a release it measures.
    func beginPhase(of experiment: inout Experiment, with flag: Flag) {
        experiment.adoptArms(of: flag)
        guard self.rules.recordsMeasuredSteps,
            let release = self.release(experiment.id, of: experiment.environment.organization)
        else { return }
        let step = UInt32(release.step) + 1
        if let last = experiment.steps.indices.last { experiment.steps[last].endedAt = self.time }
        experiment.steps.removeAll { $0.step >= step }
        experiment.steps.append(
            MeasuredStep(
                step: step,
                phase: experiment.phase,
                startedAt: self.time,
                variations: flag.shares
            )
        )
    }

    /// Stores a change of an experiment.
    mutating func keep(_ changed: StoredExperiment, _ stamp: CommandStamp) -> [Effect] {
        var stored = changed
        stored.experiment.revision = stamp.revision
        let forgotten = self.store(stored)
        return [.experiment(.changed(stored.experiment))]
            + (forgotten.map { [.experiment(.forgotten($0))] } ?? [])
    }

    /// Stores an experiment.
    ///
    /// Returns the finished one that had to be removed for it.
    mutating func store(_ stored: StoredExperiment) -> Revision? {
        let (id, organization) = (stored.experiment.id, stored.experiment.environment.organization)
        let isOpen = stored.experiment.result == nil
        // A restored store orders the finished ones by their last change, which can be a later warning.
        if self.experiment(id, of: organization)?.experiment.result != nil {
            self.tenants[organization]?.experiments.reopen(id)
        }
        self.tenants[organization]?.experiments.set(stored, for: id)
        self.openExperimentHomes[id] = isOpen ? organization : nil
        return isOpen
            ? nil
            : self.tenants[organization]?.experiments.end(
                id,
                keeping: self.limits.endedExperimentsMax
            )
    }

    /// A history row with the flag and one detail.
    ///
    /// The whole experiment would repeat all earlier decisions.
    func history(
        of experiment: Experiment,
        _ action: HistoryAction,
        _ name: String,
        _ detail: Value,
        _ stamp: CommandStamp
    ) -> Effect {
        self.history(
            .experiment,
            experiment.id.description,
            of: experiment.environment.organization,
            in: experiment.environment,
            action,
            after: .document(["flag": .string(experiment.flag.rawValue), name: detail]),
            stamp
        )
    }
}
