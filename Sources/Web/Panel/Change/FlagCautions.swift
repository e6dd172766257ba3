internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags
internal import Views

/// Consequences of a change of flags that its difference does not show.
struct FlagCautions: PanelView {
    let context: PanelContext
    let run: DryRun

    var all: [String] {
        self.run.previews.filter { $0.kind == "flag" }.prefix(PanelLimits.differencesMax).flatMap {
            self.cautions(FlagKey($0.subject))
        }
    }

    private func cautions(_ key: FlagKey) -> [String] {
        guard let before = self.store.flag(self.environment, key),
            let after = self.run.store.flag(self.environment, key)
        else { return [] }
        var cautions: [String] = []
        if let end = after.end, end != before.end, end <= self.context.now {
            cautions.append(
                self.say("The end date of \(key) has passed.", "La fecha de fin de \(key) ya pasó.")
            )
        }
        if after.start != before.start, let caution = self.startAdvice(for: after) {
            cautions.append(caution)
        }
        if before.isOn != after.isOn, self.run.store.hasPausedRelease(after, in: self.environment) {
            cautions.append(
                self.say(
                    "The release of \(key) will be paused until somebody resumes it under Releases.",
                    "El lanzamiento de \(key) quedará en pausa hasta que alguien lo reanude en Lanzamientos."
                )
            )
        }
        if before.experiment != nil, after.experiment == nil {
            cautions.append(
                self.say(
                    "The experiment on \(key) ends, and cannot be resumed. Its report stays.",
                    "El experimento de \(key) termina y no se puede reanudar. Su informe se conserva."
                )
            )
        }
        return cautions
    }
}

extension PanelView {
    /// The warning for a flag that is off and has a start date in the future; `nil` for any other.
    func startAdvice(for flag: Flag) -> String? {
        guard let start = flag.start, start > self.context.now, !flag.isOn, !flag.isArchived
        else { return nil }
        let time = self.format.moment(start)
        return self.say(
            "\(flag.key) will not start on \(time) until you turn it on. You can turn it on now: nobody gets it before that time.",
            "\(flag.key) no comenzará el \(time) mientras no lo enciendas. Puedes encenderlo ya: nadie lo recibe antes de esa hora."
        )
    }
}

extension CallerView {
    func hasPausedRelease(_ flag: Flag, in environment: EnvironmentID) -> Bool {
        flag.release != nil
            && self.releases(in: environment, flag: flag.key, includeFinished: false).first?.state
                == .paused
    }
}
