internal import BanderaReleases
internal import Flags

/// Starting and stopping experiments.
///
/// An experiment assigns units with the flag's rollout, weights and prerequisites. SDKs that know nothing of
/// experiments therefore serve the same variations as all others.
extension FlagStore {
    mutating func startExperiment(
        _ requested: ExperimentPlan,
        of key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard self.hasEnvironment(environment) else { throw .noEnvironment(environment) }
        guard var flag = self.flag(environment, key)?.flag else {
            throw .missing(.flag(key), in: environment)
        }
        try flag.checkIdle()
        guard flag.isServing else {
            throw Refusal(code: .illegalTransition, message: .experimentNeedsServing(key))
        }
        try self.checkRoomForExperiment(of: environment.organization)
        let plan = try Refusal.checking { () throws(FlagsError) in
            try requested.validated(for: flag)
        }
        var experiment = self.newExperiment(plan, of: key, in: environment, stamp)
        if self.rules.movesGroups {
            flag.prepareMeasurement(joinsLists: true)
            // The new salt would move the users of these groups, and nobody would measure them.
            guard !flag.targeting.rules.contains(where: { $0.id.hasSuffix(Rule.groupSuffix) })
            else {
                throw Refusal(code: .illegalTransition, message: .experimentNeedsOneGroup(key))
            }
        }
        experiment.previous = Experiment.Allocation(
            rollout: flag.rollout,
            weights: flag.targeting.weights,
            salt: flag.salt,
            bucketBy: flag.bucketBy,
            hashing: flag.targeting.hashing,
            weightsHashing: flag.targeting.weightsHashing
        )
        if let group = try self.gate(plan.group, of: flag, for: experiment) {
            experiment.slot = try self.freeSlot(of: group, in: environment)
            flag.targeting.prerequisites.append(
                Prerequisite(flag: group.key, variations: [experiment.slot])
            )
        }
        if let holdout = try self.gate(plan.holdout, of: flag, for: experiment) {
            flag.targeting.prerequisites.append(
                Prerequisite(flag: holdout.key, variations: [holdout.onVariation])
            )
        }
        flag.rollout = plan.share ?? .all
        flag.targeting.weights = plan.variations
        flag.bucketBy = plan.unit
        // A new salt, so that the groups of earlier experiments do not carry over.
        flag.salt = "experiment-\(experiment.id)"
        (flag.targeting.hashing, flag.targeting.weightsHashing) = (Hashing(), Hashing())
        flag.phase = experiment.currentPhase(under: self.rules)
        try Refusal.checking { () throws(FlagsError) in
            _ = try flag.definition.validatedInAnyStatus()
        }
        try self.checkReferences(flag.targeting, of: key, in: environment)
        let row = try self.change(
            key,
            in: environment,
            stamp,
            reason: stamp.reason,
            namesOthers: true
        ) { _ in (flag, .update) }
        return (row.map { [.flag($0)] } ?? []) + self.begin(experiment, stamp)
    }

    /// Gives the whole audience the winner, or returns the flag to its earlier state.
    mutating func stopExperiment(
        of key: FlagKey,
        in environment: EnvironmentID,
        winner: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard let phase = self.flag(environment, key)?.flag.phase,
            var stored = self.experiment(phase.experiment, of: environment.organization)
        else { throw .missing(.runningExperiment(key), in: environment) }
        let experiment = stored.experiment
        if experiment.isRelease { throw .releaseRuns(experiment.id, key) }
        guard
            winner.isEmpty
                || experiment.plan.variations.contains(where: { $0.variation.isSame(as: winner) })
        else {
            let names = experiment.plan.variations.map(\.variation).joined(separator: ", ")
            throw Refusal(code: .invalid, message: .unknownWinner(names))
        }
        let row = try self.change(key, in: environment, stamp, reason: stamp.reason) { previous in
            var flag = previous
            let isShipped = !winner.isEmpty && winner != flag.offVariation
            flag.leave(experiment, keepsHoldout: isShipped)
            flag.rollout =
                winner.isEmpty ? experiment.previous?.rollout ?? .none : isShipped ? .all : .none
            if !winner.isEmpty { flag.targeting.weights = [] }
            if isShipped { flag.onVariation = winner }
            return (flag, .update)
        }
        // `followPhase` completes and records the stop.
        stored.experiment.winner = winner
        _ = self.store(stored)
        return row.map { [.flag($0)] } ?? []
    }

    func checkRoomForExperiment(of organization: String) throws(Refusal) {
        let experiments = self.tenants[organization]?.experiments ?? RecentItems()
        let countMax = self.limits.experimentsPerOrganizationMax
        guard experiments.count - experiments.endedCount < countMax else {
            throw .tooMany(.experimentsInOrganization, countMax)
        }
        guard self.experimentPlaces.room(for: organization) > 0 else {
            throw .tooMany(.experimentsInCluster, self.limits.experimentsMax)
        }
    }

    func newExperiment(
        _ requested: ExperimentPlan,
        of key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) -> Experiment {
        var plan = requested
        // A release that guards only errors and latency needs no times.
        if self.rules.measuresFromExposure, !plan.hasWindow,
            plan.goal != nil || !plan.timedEvents.isEmpty
        {
            plan.windowSeconds = ExperimentLimits.defaultWindowSeconds
        }
        return Experiment(
            id: stamp.revision,
            environment: environment,
            flag: key,
            plan: plan,
            phase: stamp.revision,
            phaseStartedAt: self.time,
            startedAt: self.time,
            startedBy: stamp.actor,
            revision: stamp.revision
        )
    }

    /// The flag of a group or a holdout; `nil` if `name` is empty.
    private func gate(
        _ name: String,
        of flag: Flag,
        for experiment: Experiment
    ) throws(Refusal) -> Flag? {
        guard !name.isEmpty else { return nil }
        guard let gate = self.flag(experiment.environment, FlagKey(name))?.flag else {
            throw .missing(.flag(name), in: experiment.environment)
        }
        guard gate.isServing, gate.rollout != .none, gate.bucketBy == experiment.plan.unit else {
            throw Refusal(code: .invalid, message: .unfitGate(name, experiment.plan.unit))
        }
        guard !flag.targeting.prerequisites.contains(where: { $0.flag == gate.key }) else {
            throw Refusal(code: .invalid, message: .alreadyPrerequisite(name, flag.key))
        }
        return gate
    }

    private func freeSlot(of group: Flag, in environment: EnvironmentID) throws(Refusal) -> String {
        let taken = self.experiments(in: environment).map(\.experiment).filter {
            $0.isRunning && $0.plan.group == group.key.rawValue
        }.map(\.slot)
        guard
            let slot = group.targeting.weights.first(where: {
                $0.weight > 0 && !taken.contains($0.variation)
            })
        else {
            throw Refusal(code: .illegalTransition, message: .noFreeSlot(group.key))
        }
        return slot.variation
    }
}
