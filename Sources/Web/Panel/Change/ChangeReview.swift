internal import Advice
internal import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaWire
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// Shows what a change would do, and asks for the reason and the confirmation.
struct ChangeReview: PanelView {
    let context: PanelContext
    private let change: PanelChange
    private let run: PlanView
    private let form: PanelForm
    private let difference: HTML
    private let previews: [WritePreview]
    private let queryWarnings: [Phrase]

    init(
        _ context: PanelContext,
        _ change: PanelChange,
        _ run: PlanView,
        _ form: PanelForm,
        queryWarnings: [Phrase]
    ) {
        self.context = context
        self.change = change
        self.run = run
        self.form = form
        self.queryWarnings = queryWarnings
        self.previews = run.previews(seenFrom: context.environment)
        self.difference = change.summary ?? DifferenceView(context: context).html(self.previews)
    }

    private func notes(_ kind: ChangeImpact.Note.Kind) -> [String] {
        self.run.plan.impact.notes.filter { $0.kind == kind }.map(\.text.english)
    }

    /// Whether other inputs can give it an effect, so that it has a form even without one.
    private var isOpen: Bool { self.change.choices != nil || self.change.mayMatterLater }

    /// Whether the reader can choose a time for the change.
    var isSchedulable: Bool {
        self.isOpen || self.canSchedule(self.change, self.run)
    }

    /// Identifies what the reader has seen.
    private var fingerprint: String {
        // Not the sentences: those about later steps change with time.
        let gains = self.run.plan.impact.impacts.map { "\($0.flag) \($0.gain) \($0.change)" }
        // A move has the same difference at any time, and only its warnings tell what it passes.
        let passed =
            self.change.request is ResubmitRequest ? self.run.plan.warnings.map(\.english) : []
        return SHA256.hex(
            Array(
                "\(self.run.needsApproval) \(self.run.plan.writes.count) \(self.difference.text)\(self.change.effect)\(self.notes(.loss))\(self.notes(.targeting))\(gains)\(passed)\(self.run.plan.summary?.english ?? "")"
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
        return self.typingMistake?.message
    }

    /// The error of a confirmation that was not typed as asked.
    var typingMistake: InputError? {
        guard let name = self.change.confirmation, self.form["_typed"] != name else { return nil }
        return InputError(self.prompt(name), code: .aborted, field: "_typed")
    }

    func step(objection: String = "", timeProblem: PanelFailure? = nil) -> ChangeStep {
        let back = self.backButton(self.say("Back", "Volver"))
        let text = self.say("This would change nothing.", "Esto no cambiaría nada.")
        guard
            self.run.plan.hasWork || self.change.summary != nil || self.isOpen
        else {
            return ChangeStep(
                title: self.change.title,
                contents:
                    "<div data-effect><p>\(text)</p>\(self.warnings)\(self.sentences)</div><div class=\"acts\">\(back)</div>"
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
            "<button class=\"button \(self.change.isDestructive || !self.notes(.loss).isEmpty ? "stop" : "go")\">\(label)</button>"
        let again: HTML =
            "\(if: self.isOpen, "<button class=\"button go\" name=\"_again\">\(self.say("Review", "Revisar"))</button>")"
        let isIdle =
            self.run.plan.writes.isEmpty && self.change.choices == nil && self.change.mayMatterLater
        let reason = self.say("Reason, for the history", "Motivo, para el historial")
        return ChangeStep(
            title: self.change.title,
            status: timeProblem != nil ? 400 : objection.isEmpty ? 200 : 409,
            contents: """
                <form method="post" action="\(self.context.address.link)">
                \(self.form.carried)\(HTML.hidden([("_seen", self.fingerprint)]))
                \(if: !objection.isEmpty, .notice(.warn, "\(objection)"))
                \(self.change.choices.map { "<div class=\"choices\" data-again>\($0)</div>" } ?? HTML(""))
                <div data-effect>\(if: isIdle, "<p>\(text)</p>")\(if: !self.change.awaitsChoice, self.effects)</div>
                \(self.change.confirmation.map { .field(self.prompt($0), "_typed", "", "required") } ?? HTML(""))
                \(if: self.run.plan.hasWork || self.isOpen, .field(reason, "_reason", self.form["_reason"], "maxlength=\"500\""))
                \(if: self.isSchedulable, ScheduleField(context: self.context).html(self.form, problem: timeProblem?.detail))
                <div data-approvers>\(ApproversView(context: self.context).notice(for: self.run))</div>
                \(if: self.needsRenewal(for: self.change), self.renewalNotice)
                <progress hidden aria-label="\(self.say("Saving", "Guardando"))"></progress>
                <div class="acts">\(back)\(self.run.plan.hasWork ? button : again)</div></form>
                """
        )
    }

    /// The harm first, and then the details.
    private var effects: HTML {
        let reach = ReachView(context: self.context).effect(of: self.run, self.previews)
        // A long difference would push the affected users out of view.
        let isLong = self.difference.text.utf8.count > PanelLimits.differenceLettersMax
        // A sentence about the result says who gets its flag.
        let said = self.run.plan.summary == nil ? nil : self.change.flag?.rawValue
        let notes = self.consequences(
            self.run.plan.impact,
            isProposed: self.run.needsApproval,
            isScheduled: self.run.plan.at != nil
        ) { $0.flag != said || ![.gain, .targeting, .unchanged].contains($0.kind) }
        let targeting = self.consequences(
            self.run.plan.impact,
            isProposed: false,
            isScheduled: false
        ) {
            $0.flag == said && $0.kind == .targeting
        }
        let result = self.run.plan.summary.map {
            "\(if: self.run.plan.at != nil && notes.text.isEmpty, self.atScheduledTime)<p data-result><b>\($0.text(in: self.format.language)).</b></p>"
                as HTML
        }
        let advice: HTML = "\(each: self.change.advice, { "<p class=\"any\">\($0)</p>" })"
        // A sentence about the result says what the fields would.
        let (shown, folded): ([HTML], HTML) =
            result != nil
            ? ([reach], "\(self.difference)\(targeting)\(advice)")
            : (isLong ? [reach, self.difference] : [self.difference, reach], advice)
        return """
            \(result ?? "")\(if: !self.change.effect.isEmpty, "<p>\(self.change.effect)</p>")\(self.change.preface)
            \(notes)
            \(each: self.startHints, { .notice(.warn, "\($0)") })
            \(self.warnings)
            \(shown)\(self.sentences)
            \(if: !folded.text.isEmpty, self.underDetails(folded))
            """
    }

    private var warnings: HTML { self.notices(self.run.plan.warnings + self.queryWarnings) }

    /// The hint of a flag's page, for flags that get a start date.
    private var startHints: [String] {
        self.previews.prefix(PanelLimits.differencesMax).compactMap { preview in
            let key = FlagKey(preview.subject)
            guard preview.kind == "flag", let before = self.store.flag(self.environment, key),
                let after = self.run.after.flag(self.environment, key), after.start != before.start
            else { return nil }
            return self.startAdvice(for: after)
        }
    }

    private var sentences: HTML {
        "\(each: self.change.sentences, { "<span hidden data-sentence=\"\($0.0)\">\($0.1)</span>" })"
    }

    private func prompt(_ name: String) -> String {
        self.say("Type \(name) to confirm", "Escribe \(name) para confirmar")
    }
}

extension PanelView {
    /// The first warnings of a plan.
    func notices(_ warnings: [Phrase]) -> HTML {
        "\(each: warnings.prefix(PanelLimits.differencesMax), { .notice(.warn, self.clusterMessage($0)) })"
    }

    /// The sentences about who gains and loses a flag, and when.
    func consequences(
        _ impact: ChangeImpact,
        isProposed: Bool,
        isScheduled: Bool,
        where isShown: (ChangeImpact.Note) -> Bool = { _ in true }
    ) -> HTML {
        let notes = (isProposed && !isScheduled ? impact.onceApproved : impact).notes.filter(
            isShown
        )
        let lines = notes.map { note -> HTML in
            let text = self.clusterMessage(note.text)
            let isWarning = [.loss, .pending, .targeting].contains(note.kind)
            return
                "<p data-impact=\"\(note.kind.rawValue)\">\(if: isWarning, "<b>\(text).</b>")\(if: !isWarning, "\(text).")</p>"
        }
        return "\(if: isScheduled && !lines.isEmpty, self.atScheduledTime)\(lines)"
    }

    /// Folds away what a decision rarely needs.
    func underDetails(_ contents: HTML) -> HTML {
        "<details class=\"data\"><summary>\(self.say("Details", "Detalles"))</summary>\(contents)</details>"
    }

    fileprivate var atScheduledTime: HTML {
        self.tell("<p>At the scheduled time:</p>", "<p>A la hora programada:</p>")
    }
}
