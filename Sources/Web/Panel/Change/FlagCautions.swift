internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags
internal import Service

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
        if after.start != before.start, let caution = self.startCaution(before, after) {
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

    /// A start date limits a flag that is on; it neither turns a flag on nor postpones a change.
    private func startCaution(_ before: Flag, _ after: Flag) -> String? {
        guard let start = after.start, start > self.context.now else { return nil }
        guard after.isOn else { return self.startAdvice(for: after) }
        guard before.isOn, before.start ?? self.context.now <= self.context.now else { return nil }
        let time = self.format.moment(start)
        return self.say(
            "\(after.key) is live, and will be off for everybody until \(time). To change it at that time instead, leave “Available from” as it was, and choose “At…” in the review.",
            "\(after.key) está activo y quedará apagado para todos hasta el \(time). Para cambiarlo a esa hora, deja «Disponible desde» como estaba y elige «Más tarde…» en la revisión."
        )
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
