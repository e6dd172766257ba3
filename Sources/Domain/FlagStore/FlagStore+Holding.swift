internal import BanderaReleases
package import Flags

/// Commands of the leader that cannot be applied: it would propose them for ever, so their cause is removed.
extension FlagStore {
    /// Passes over the command at `stamp.revision`; `nil` if that changes nothing.
    package mutating func setAside(_ command: Command, stamp: CommandStamp) -> Applied? {
        self.skip(to: stamp.revision)
        self.time = max(self.time, stamp.time)
        return self.hold(command, because: stamp.reason, stamp).map {
            Applied(
                outcome: .done(stamp.revision),
                isDuplicate: false,
                effects: $0,
                session: nil,
                expiredSessions: [],
                time: self.time
            )
        }
    }

    /// Keeps the leader from proposing a command again; `nil` if it would not.
    ///
    /// No approval and no quota stands in the way.
    mutating func hold(
        _ command: Command,
        because reason: String,
        _ stamp: CommandStamp
    ) -> [Effect]? {
        var stamp = stamp.withoutBase
        stamp.reason = reason
        switch command {
        case .advanceRelease(let environment, let key, let id, _):
            return self.control(id, of: key, in: environment, .pause, stamp)
        case .recordSchedule(let environment, let key, let edge, let date):
            return self.pass(edge, date, of: key, in: environment)
        case .tenancy(let tenancy):
            switch tenancy.kind {
            case .runChangeSet(let organization, let id):
                guard let set = self.changeSets[organization, id]?.set, !set.isFinished else {
                    return nil
                }
                return set.isWaiting ? self.end(set, as: .cancelled, stamp) : self.discard(set)
            case .steer(let steering) where steering.decision?.cause == .passed:
                let (id, key) = (steering.experiment, steering.flag)
                return self.control(id, of: key, in: steering.environment, .pause, stamp)
            case .steer(let steering): return self.abandon(steering, of: command, stamp)
            default: return nil
            }
        default: return nil
        }
    }

    private mutating func control(
        _ id: Revision,
        of key: FlagKey,
        in environment: EnvironmentID,
        _ action: ReleaseAction,
        _ stamp: CommandStamp
    ) -> [Effect]? {
        guard let release = self.release(id, of: environment.organization), release.isUnfinished
        else { return nil }
        return try? self.control(key, in: environment, action, step: release.step, stamp)
    }

    /// Marks a date as recorded, without a history row; evaluations follow the date itself.
    private mutating func pass(
        _ edge: ScheduleEdge,
        _ date: Timestamp,
        of key: FlagKey,
        in environment: EnvironmentID
    ) -> [Effect]? {
        guard let stored = self.flag(environment, key),
            let flag = try? stored.flag.recording(edge, date, at: self.time).flag
        else { return nil }
        let compiled = CompiledFlag(flag, previous: stored.compiled)
        self.states[environment]?.flags[key] = StoredFlag(compiled: compiled)
        self.noteChange(from: stored.flag, to: flag, in: environment)
        return [.flagErased(environment, flag)]
    }

    /// Ends an experiment or a guarded release, and forgets its data: the same data gives the same decision.
    private mutating func abandon(
        _ steering: SteeringCommand,
        of command: Command,
        _ stamp: CommandStamp
    ) -> [Effect]? {
        let (id, key, environment) = (steering.experiment, steering.flag, steering.environment)
        guard let experiment = self.experiment(id, of: environment.organization)?.experiment else {
            return nil
        }
        var effects: [Effect] = []
        if experiment.isRunning {
            let ended =
                experiment.isRelease
                ? self.control(id, of: key, in: environment, .abort, stamp)
                : try? self.stopExperiment(of: key, in: environment, winner: "", stamp)
            guard let ended else { return nil }
            effects = ended
            self.addConsequences(to: &effects, of: command, stamp, current: stamp)
        }
        self.tenants[environment.organization]?.experiments.removeAll { $0.experiment.id == id }
        self.openExperimentHomes[id] = nil
        return effects + [.experiment(.forgotten(id))]
    }
}
