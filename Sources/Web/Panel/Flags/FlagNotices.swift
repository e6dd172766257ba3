internal import Advice
internal import BanderaReleases
internal import Flags
internal import Markup
internal import Views

/// What is in the way of changing a flag.
struct FlagNotices: PanelView {
    let context: PanelContext
    let flag: Flag

    var html: HTML {
        let releases = self.link(.releases)
        let proposals = self.store.proposals(in: self.environment, includeFinished: false)
        let isProposed =
            proposals.contains {
                $0.subject == self.flag.key.rawValue && $0.segment == nil && $0.setting == nil
                    && $0.kind != ChangeSet.kind
            }
            || self.store.changeSets(changing: self.flag.key, in: self.environment).contains {
                $0.state == .proposed
            }
        let unstarted = self.startAdvice(for: self.flag).map { HTML.notice(.warn, "<p>\($0)</p>") }
        let inversion = self.flag.isArchived ? nil : self.flag.definition.inversionWarning
        let isPaused = self.store.hasPausedRelease(self.flag, in: self.environment)
        let owned = self.tell(
            "<p>A <a href=\"\(releases)\">\(if: isPaused, "paused ")release</a> controls the percentage and the audience. Abort it to change them by hand.</p>",
            "<p>Un <a href=\"\(releases)\">lanzamiento\(if: isPaused, " en pausa")</a> controla el porcentaje y la audiencia. Abórtalo para cambiarlos a mano.</p>"
        )
        let measured = self.flag.experiment.map(self.link(toExperiment:)).map { link in
            HTML.notice(
                .split,
                self.tell(
                    "<p>An <a href=\"\(link)\">experiment</a> controls the percentage, the variations and the prerequisites. Stop it to change them.</p>",
                    "<p>Un <a href=\"\(link)\">experimento</a> controla el porcentaje, las variaciones y los prerrequisitos. Detenlo para cambiarlos.</p>"
                )
            )
        }
        let proposed = self.tell(
            "<p>A change of this flag <a href=\"\(self.link(.approvals))\">waits for approval</a>.</p>",
            "<p>Un cambio de este flag <a href=\"\(self.link(.approvals))\">espera aprobación</a>.</p>"
        )
        let rolledBack = self.tell(
            "<p>To use this flag again, restore a revision from its history, or choose More, Reopen.</p>",
            "<p>Para volver a usar este flag, restaura una revisión de su historial o elige Más, Reabrir.</p>"
        )
        return """
            <div id="notices">\(self.notices(inversion.map { [$0] } ?? []))\(measured ?? "")\(unstarted ?? "")\(self.overdue)\(if: self.flag.release != nil, .notice(.steps, owned))\(if: isProposed, .notice(.people, proposed))\
            \(if: self.flag.status == .rolledBack && !self.flag.isArchived, .notice(.undo, "\(self.cause)\(rolledBack)\(ReleaseRetryAction(context: self.context).button(self.flag))"))</div>
            """
    }

    /// The evidence of the guardrail that rolled the flag back, if one did.
    private var cause: HTML {
        guard let release = self.store.releases(in: self.environment, flag: self.flag.key).first,
            release.canBeRetried(on: self.flag), let experiment = self.storedExperiment(release.id),
            let decision = experiment.decisions.last, decision.action == .rollback
        else { return "" }
        let report = GuardrailsView(context: self.context).reportLink(experiment.id)
        return "<p>\(self.sentence(decision, of: experiment)) \(report)</p>"
    }

    private var overdue: HTML {
        guard let end = self.flag.labels.temporaryUntil, end <= self.context.now,
            !self.flag.isArchived
        else { return "" }
        let day = self.format.day(end)
        return .notice(
            .clock,
            self.tell(
                "<p><b>Overdue.</b> This flag was temporary until \(day). Remove it from the code and archive it, or give it a later date.</p>",
                "<p><b>Vencido.</b> Este flag era temporal hasta el \(day). Quítalo del código y archívalo, o ponle una fecha posterior.</p>"
            )
        )
    }
}

extension PanelView {
    /// The warning for a flag that is off and has a start date in the future; `nil` for any other.
    func startAdvice(for flag: Flag) -> String? {
        guard let start = flag.start, start > self.context.now, !flag.isServing, !flag.isArchived
        else { return nil }
        let time = self.format.moment(start)
        return self.say(
            "\(flag.key) will not start on \(time) until you turn it on. You can turn it on now: nobody gets it before that time.",
            "\(flag.key) no comenzará el \(time) mientras no lo enciendas. Puedes encenderlo ya: nadie lo recibe antes de esa hora."
        )
    }
}

extension CallerView {
    fileprivate func hasPausedRelease(_ flag: Flag, in environment: EnvironmentID) -> Bool {
        flag.release != nil
            && self.releases(in: environment, flag: flag.key, includeFinished: false).first?.state
                == .paused
    }
}
