internal import Flags

/// Notes the changes that can move the units of an experiment to another variation.
///
/// Only some SDKs report such units, so a result must also name the changes themselves.
extension FlagStore {
    /// The fields that decide who reaches the randomization.
    private static let admission: FieldSet<Flag.Field> = [
        .enabled, .status, .archived, .plans, .roles, .companies, .regions, .start, .end,
        .recordedEnd,
        .overrides, .targets, .rules,
    ]

    /// Adds the changes among the effects of a command to the experiments that depend on them.
    mutating func noteDisruptions(after effects: [Effect], _ stamp: CommandStamp) -> [Effect] {
        var noted: [Effect] = []
        for effect in effects {
            switch effect {
            case .flag(let row):
                let key = row.after.key
                for stored in self.experiments(using: .flag(key.rawValue), in: row.environment) {
                    let watched =
                        stored.experiment.flag == key
                        ? Self.admission : Self.admission.union(Flag.assignment)
                    let fields =
                        row.before.map {
                            row.after.changedFields(since: $0).filter(watched.contains)
                        } ?? []
                    guard !fields.isEmpty else { continue }
                    let change = Experiment.Disruption(
                        time: self.time,
                        flag: key.rawValue,
                        fields: fields.map(\.rawValue)
                    )
                    noted += self.note(change, in: stored, stamp)
                }
            case .segment(let environment, let segment):
                for stored in self.experiments(using: .segment(segment.key), in: environment) {
                    noted += self.note(
                        Experiment.Disruption(time: self.time, segment: segment.key),
                        in: stored,
                        stamp
                    )
                }
            default: break
            }
        }
        return noted
    }

    private mutating func note(
        _ change: Experiment.Disruption,
        in running: StoredExperiment,
        _ stamp: CommandStamp
    ) -> [Effect] {
        var stored = running
        stored.experiment.disruptions = (running.experiment.disruptions + [change]).suffix(
            ExperimentLimits.disruptionsMax
        )
        return self.keep(stored, stamp)
    }

    /// The running experiments with a conversion window whose flags evaluate a flag or a segment.
    private func experiments(
        using changed: SegmentUser,
        in environment: EnvironmentID
    ) -> [StoredExperiment] {
        guard let state = self.states[environment] else { return [] }
        var (pending, seen, found) = ([changed], Set<SegmentUser>(), [StoredExperiment]())
        while let user = pending.popLast() {
            switch user {
            case .segment(let key):
                pending += state.segmentUsers.users(of: key).filter { seen.insert($0).inserted }
            case .flag(let key):
                pending += state.dependents.users(of: FlagKey(key)).map {
                    SegmentUser.flag($0.rawValue)
                }
                .filter { seen.insert($0).inserted }
                guard let phase = state.flags[FlagKey(key)]?.flag.phase, phase.windowSeconds > 0,
                    let stored = self.experiment(phase.experiment, of: environment.organization),
                    !stored.experiment.isRelease
                else { continue }
                found.append(stored)
            }
        }
        return found
    }
}
