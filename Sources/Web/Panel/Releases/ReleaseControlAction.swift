internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Experiments
internal import Flags
internal import Views

/// Approves, advances, pauses, resumes or aborts a release at the step that the reader saw.
struct ReleaseControlAction: PanelAction {
    static let name = "release-control"
    static let right = AccessAction.release
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        guard let action = ReleaseAction(rawValue: form["do"]) else { throw Status.unreadableForm }
        let id = try form.revision("release")
        guard
            let release = self.store.releases(in: self.environment, includeFinished: false).first(
                where: { $0.id == id }),
            form["step"] == String(release.step)
        else {
            throw InputError(
                self.say(
                    "The release has moved on or ended. Look at it again.",
                    "El lanzamiento avanzó o terminó. Revísalo de nuevo."
                ),
                code: .failedPrecondition
            )
        }
        let words = self.words(action, release)
        return PanelChange(
            title: words.verb + self.say(" the release of ", " el lanzamiento de ")
                + release.flag.rawValue,
            verb: self.here(words.verb, words.verb),
            writes: [
                WriteRequest(
                    command: .controlRelease(
                        self.environment,
                        release.flag,
                        action,
                        step: release.step
                    )
                )
            ],
            effect: self.say("Effect: ", "Efecto: ") + words.effect + ".",
            advice: self.storedExperiment(id).map { self.wording.companiesOff(self.named($0)) }
                ?? [],
            isDestructive: action == .abort
        )
    }

    /// A button, and what pressing it does.
    func words(
        _ action: ReleaseAction,
        _ release: Release
    ) -> (icon: PanelIcon, verb: String, effect: String) {
        let targets = release.plan.steps.dropFirst(Int(release.step)).prefix(2).map(
            ReleaseWords(context: self.context).target
        )
        let (now, next) = (
            targets.first ?? "", targets.dropFirst().first ?? self.say("the end", "el final")
        )
        return switch action {
        case .approve:
            (
                .check, self.say("Approve", "Aprobar"),
                self.say(
                    "\(next) follows when nothing else is missing",
                    "sigue \(next) cuando no falte nada más"
                )
            )
        case .skip:
            (
                .skip, self.say("Advance", "Avanzar"),
                self.say("\(next) follows now", "sigue \(next) ahora")
                    + (release.isGuarded
                        ? self.say(
                            ", without waiting for guardrails",
                            ", sin esperar a los guardrails"
                        ) : "")
            )
        case .pause:
            (
                .pause, self.say("Pause", "Pausar"),
                self.say("stays at \(now), clock stops", "se queda en \(now), el reloj se detiene")
            )
        case .resume where self.store.needsTakeOver(release):
            (
                .play, self.say("Take over", "Asumir"),
                self.say(
                    "as its missing author or reviewer",
                    "como el autor o revisor que le falta"
                )
            )
        case .resume:
            (
                .play, self.say("Resume", "Reanudar"),
                self.say("the clock runs again", "el reloj vuelve a correr")
            )
        case .abort:
            (
                .stop, self.say("Abort", "Abortar"),
                self.say(
                    "stays at \(now), release ends",
                    "se queda en \(now), el lanzamiento termina"
                )
            )
        }
    }
}
