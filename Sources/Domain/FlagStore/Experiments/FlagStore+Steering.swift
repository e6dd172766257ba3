internal import BanderaReleases
package import Flags

/// Carries out the leader's decisions.
///
/// They arrive with their evidence and are not computed again: floating-point functions can differ between
/// machines, and a Prometheus query cannot be repeated.
extension FlagStore {
    /// Whether a guarded release runs, and its step waits only for its guardrails.
    package func isStepDue(of experiment: Experiment, now: Timestamp) -> Bool {
        let release =
            experiment.isRelease
            ? self.release(experiment.id, of: experiment.environment.organization) : nil
        return release?.isDue(
            now: now,
            evaluations: self.evaluations(of: experiment.flag, in: experiment.environment)
        ) ?? false
    }

    /// Until when a step can wait for new units: a third of its hold longer, and at least 10 minutes.
    package func waitEnd(of experiment: Experiment) -> Timestamp? {
        guard let release = self.release(experiment.id, of: experiment.environment.organization),
            let step = release.currentStep
        else { return nil }
        return release.gate(evaluations: 0).holdsUntil.advanced(
            by: max(step.holdMilliseconds / 3, 10 * 60_000)
        )
    }

    /// Whether a guardrail can turn a flag off for one company; the flag's limits can forbid it.
    package func canTurnOff(
        _ key: FlagKey,
        in environment: EnvironmentID,
        for company: String
    ) -> Bool {
        var copy = self
        let stamp = CommandStamp(
            revision: Revision(self.applied.rawValue + 1),
            time: self.time,
            actor: ActorID.system.name
        )
        return (try? copy.turnOff(key, in: environment, for: company, stamp)) != nil
    }

    private mutating func turnOff(
        _ key: FlagKey,
        in environment: EnvironmentID,
        for company: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let off = self.flag(environment, key)?.flag.offVariation ?? ""
        let override = Override(level: .company, subject: company, variation: off)
        return try self.changeOverrides(of: key, in: environment, setting: [override], stamp)
    }

    /// The reason of the command is the message of the alert.
    mutating func steer(
        _ command: SteeringCommand,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard
            var stored = self.experiment(command.experiment, of: command.environment.organization),
            stored.experiment.revision == command.basedOn,
            self.permits(command, for: stored.experiment)
        else {
            throw Refusal(code: .stale, message: .experimentChanged(command.experiment))
        }
        let experiment = stored.experiment
        if let result = command.result {
            stored.experiment.result = result
            stored.removeUnits()
            return [.experiment(.unitsRemoved(experiment.id))] + self.keep(stored, stamp)
                + [self.history(of: experiment, .update, "result", result.document, stamp)]
        }
        if command.decision?.cause == .passed,
            let release = self.release(experiment.id, of: experiment.environment.organization),
            let held = self.hold(release, stamp)
        {
            return held
        }
        var effects: [Effect] = []
        if let decision = command.decision {
            effects = try self.carryOut(decision, experiment, stamp.withoutBase)
            effects.append(
                self.history(of: experiment, .update, "decision", decision.document, stamp)
            )
            if decision.cause == .periodEnded, experiment.plan.hasPeriodCohorts {
                stored.experiment.plan.variations = decision.weights
            }
            stored.experiment.decisions = (experiment.decisions + [decision]).suffix(
                ExperimentLimits.decisionsMax
            )
        }
        if let checkpoint = command.checkpoint {
            stored.experiment.checkpoints = (experiment.checkpoints + [checkpoint]).suffix(
                ExperimentLimits.checkpointsMax
            )
        }
        return effects + self.keep(stored, stamp)
    }

    /// A running experiment takes decisions, a stopped one its result, and a finished release only warnings.
    private func permits(_ command: SteeringCommand, for experiment: Experiment) -> Bool {
        guard experiment.result != nil else {
            return experiment.isRunning == (command.result == nil)
        }
        return self.rules.warnsAfterReleases && experiment.isRelease
            && command.result == nil && command.decision?.cause == .breach
            && command.decision?.action == .warn
    }

    private mutating func carryOut(
        _ decision: SteeringDecision,
        _ experiment: Experiment,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let (key, environment) = (experiment.flag, experiment.environment)
        if decision.cause == .passed {
            let step = try self.runningRelease(of: key, in: environment).step
            return try self.advance(experiment.id, of: key, in: environment, step: step, stamp)
        }
        if decision.cause == .periodEnded {
            return try self.reweight(experiment, to: decision.weights, stamp)
        }
        if decision.action == .rollback {
            return try self.rollBack(key, in: environment, message: stamp.reason, stamp)
        }
        var effects: [Effect] = []
        if decision.action == .pause, experiment.isRelease {
            let release = try self.runningRelease(of: key, in: environment)
            if !decision.company.isEmpty {
                effects = try self.turnOff(key, in: environment, for: decision.company, stamp)
            }
            if release.state == .running {
                effects += try self.control(key, in: environment, .pause, step: release.step, stamp)
            }
        } else if decision.action == .pause {
            effects = try self.stopExperiment(of: key, in: environment, winner: "", stamp)
        }
        return effects
            + self.raise(
                .releaseStopped,
                of: key,
                in: environment,
                stamp.reason,
                isWarning: decision.action != .pause,
                stamp
            )
    }

    private mutating func reweight(
        _ experiment: Experiment,
        to weights: [WeightedVariation],
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard experiment.plan.bandit != nil,
            weights.map(\.variation) == experiment.plan.variations.map(\.variation),
            weights.allSatisfy({ $0.weight > 0 }),
            weights.reduce(0, { $0 + UInt64($1.weight) }) == WeightedVariation.total
        else {
            throw Refusal(code: .invalid, message: .unfitWeights(experiment.id))
        }
        let row = try self.change(
            experiment.flag,
            in: experiment.environment,
            stamp,
            reason: stamp.reason,
            settlesPhase: false
        ) { previous in
            var flag = previous
            flag.targeting.weights = weights
            if !experiment.plan.hasPeriodCohorts { flag.phase?.id = stamp.revision }
            return (flag, .update)
        }
        return row.map { [.flag($0)] } ?? []
    }
}
