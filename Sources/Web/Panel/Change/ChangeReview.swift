internal import BanderaClientProtocol
internal import BanderaCrypto
internal import FlagStore
internal import Flags
internal import Markup
internal import Service

/// Shows what a change would do, and asks for the reason and the confirmation.
struct ChangeReview: PanelView {
    let context: PanelContext
    private let change: PanelChange
    private let run: DryRun
    private let form: PanelForm
    private let difference: HTML
    private let notes: [ChangeImpact.Note]
    /// The dates that the notes and warnings name.
    private let dates: Set<Timestamp>

    init(_ context: PanelContext, _ change: PanelChange, _ run: DryRun, _ form: PanelForm) {
        self.context = context
        self.change = change
        self.run = run
        self.form = form
        self.difference = change.summary ?? DifferenceView(context: context).html(run.previews)
        let impact =
            run.plan?.impact
            ?? run.store.impact(
                of: run.previews,
                since: context.store,
                in: context.environment
            )
        self.notes = (run.needsApproval ? impact.onceApproved : impact).notes
        let starts = run.previews.prefix(PanelLimits.differencesMax).compactMap {
            run.store.flag(context.environment, FlagKey($0.subject))?.start
        }
        self.dates = Set(impact.impacts.flatMap { [$0.from, $0.until] }.compactMap(\.self)).union(
            starts
        )
    }

    private var losses: [String] { self.notes.filter { $0.kind == .loss }.map(\.text.english) }

    /// Whether the reader can choose a time for the change.
    var isSchedulable: Bool {
        self.hasChangeSets && self.run.isAboutFlags && !self.change.isSensitive
    }

    /// Identifies what the reader has seen.
    private var fingerprint: String {
        SHA256.hex(
            Array(
                "\(self.run.needsApproval) \(self.run.writes.count) \(self.difference.text)\(self.change.effect)\(self.losses)"
                    .utf8
            )
        )
    }

    /// Why the submitted review does not confirm the change; `nil` if it does.
    var objection: String? {
        guard !self.needsRenewal(for: self.change) else {
            return self.say(
                "Nothing was saved: sign in again first.",
                "No se guardó nada: primero vuelve a entrar."
            )
        }
        guard self.form["_seen"] == self.fingerprint else {
            return self.say(
                "Nothing was saved: the difference has changed since you saw it. Check it again.",
                "No se guardó nada: la diferencia cambió desde que la viste. Revísala de nuevo."
            )
        }
        guard let name = self.change.confirmation, self.form["_typed"] != name else { return nil }
        return self.prompt(name)
    }

    func step(objection: String = "", timeProblem: PanelFailure? = nil) -> ChangeStep {
        let back = self.backButton(self.say("Back", "Volver"))
        guard !self.run.writes.isEmpty || self.change.summary != nil else {
            let text = self.say("This would change nothing.", "Esto no cambiaría nada.")
            return ChangeStep(
                title: self.change.title,
                contents:
                    "<div data-effect><p>\(text)</p>\(self.sentences)</div><div class=\"acts\">\(back)</div>"
            )
        }
        let verb =
            self.run.needsApproval
            ? self.here("Request approval", "Solicitar aprobación") : self.change.verb
        let label: HTML =
            self.isSchedulable && !self.run.needsApproval
            ? "<span data-unless=\"later\">\(verb)</span><span data-if=\"later\">\(self.here("Schedule", "Programar"))</span>"
            : "\(verb)"
        let button: HTML =
            "<button class=\"button \(self.change.isDestructive || !self.losses.isEmpty ? "stop" : "go")\">\(label)</button>"
        let reason = self.say("Reason, for the history", "Motivo, para el historial")
        return ChangeStep(
            title: self.change.title,
            status: timeProblem != nil ? 400 : objection.isEmpty ? 200 : 409,
            contents: """
                <form method="post" action="\(self.context.address.link)">
                \(self.form.carried)\(HTML.hidden([("_seen", self.fingerprint)]))
                \(if: !objection.isEmpty, .notice(.warn, "\(objection)"))
                <div data-effect>\(self.difference)
                \(if: !self.change.effect.isEmpty, "<p>\(self.change.effect)</p>")
                \(each: self.notes, { self.html($0) })
                \(ReachView(context: self.context).effect(of: self.run))\(self.sentences)
                \(each: FlagCautions(context: self.context, run: self.run).all, { .notice(.warn, "\($0)") })
                \(each: self.run.warnings, { .notice(.warn, self.message($0)) })</div>
                \(self.change.confirmation.map { .field(self.prompt($0), "_typed", "", "required") } ?? HTML(""))
                \(if: !self.run.writes.isEmpty, .field(reason, "_reason", self.form["_reason"], "maxlength=\"500\""))
                \(if: self.isSchedulable, ScheduleField(context: self.context).html(self.form, problem: timeProblem?.detail))
                \(if: self.run.needsApproval, self.approvalNotice)
                \(if: self.needsRenewal(for: self.change), self.renewalNotice)
                <progress hidden aria-label="\(self.say("Saving", "Guardando"))"></progress>
                <div class="acts">\(back)\(if: !self.run.writes.isEmpty, button)</div></form>
                """
        )
    }

    /// A text of the cluster, with its dates in the reader's format.
    private func message(_ phrase: Phrase) -> HTML {
        let language = self.format.language
        let sentence = self.dates.reduce(phrase[language] ?? phrase.english) {
            $0.replacing($1.rfc3339, with: self.format.moment($1))
        }
        return .message(.verbatim(sentence), in: language)
    }

    private func html(_ note: ChangeImpact.Note) -> HTML {
        let text = self.message(note.text)
        let isWarning = note.kind == .loss || note.kind == .pending
        return
            "<p data-impact=\"\(note.kind.rawValue)\">\(if: isWarning, "<b>\(text).</b>")\(if: !isWarning, "\(text).")</p>"
    }

    private var sentences: HTML {
        "\(each: self.change.sentences, { "<span hidden data-sentence=\"\($0.0)\">\($0.1)</span>" })"
    }

    private func prompt(_ name: String) -> String {
        self.say("Type \(name) to confirm", "Escribe \(name) para confirmar")
    }

    private var approvalNotice: HTML {
        .notice(
            .people,
            self.tell(
                "<b>This change requires approval</b> by another release manager or administrator. It takes effect after that.",
                "<b>Este cambio requiere la aprobación</b> de otro release manager o administrador. Se aplica después."
            )
        )
    }
}
