internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// The first step of starting a release or an experiment: the choice of its flag.
struct FlagQuestion: PanelView {
    let context: PanelContext
    let title: String
    /// A sentence about the thing that starts.
    let purpose: String

    /// The flag of the address; `nil` if it names none.
    ///
    /// - Throws: the refusal that any start would meet, so that nobody fills in a form in vain.
    static func flag(in context: PanelContext) throws -> Flag? {
        let key = context.parameter("flag").trimmed
        guard !key.isEmpty else { return nil }
        let flag = try context.flag(named: key)
        guard context.may(.release) else { return flag }
        // Releases and experiments require the same of a flag.
        let plan = ReleasePlan(steps: [ReleaseStep(rollout: .all)])
        let writes = try ReleaseStartAction(context: context).writes(
            starting: .startRelease(context.environment, flag.key, plan),
            of: flag
        )
        try context.store.check(writes)
        return flag
    }

    /// The question, below the refusal of the flag that was chosen.
    func html(refusal: (any Error)? = nil) -> HTML {
        let typed = self.context.parameter("flag").trimmed
        let label = self.say("Which flag?", "¿Qué flag?")
        return """
            <form class="fast"><h1>\(self.title)</h1>\(refusal.map { self.notice($0, about: FlagKey(typed)) } ?? "")<p>\(self.purpose)</p>
            \(HTML.field(label, "flag", typed, "required data-suggest=\"flag\" class=\"code\""))
            <div class="acts"><button class="button go">\(self.say("Continue", "Continuar"))</button></div>\(self.recent)</form>
            """
    }

    /// The side effects of a start, for the top of its form.
    func notices(_ flag: Flag) -> HTML {
        var texts: [String] = []
        if !flag.isServing {
            texts.append(
                self.say(
                    "\(flag.key) is off. The start turns it on.",
                    "\(flag.key) está apagado. El inicio lo enciende."
                )
            )
        }
        if self.store.environment(self.environment)?.approvals ?? 0 > 0 {
            texts.append(
                self.say(
                    "This environment requires approvals: you make one proposal, and nothing changes until it is approved.",
                    "Este entorno requiere aprobaciones: haces una sola propuesta y nada cambia hasta que se apruebe."
                )
            )
        }
        return
            "\(if: !texts.isEmpty, .notice(.info, "<p>\(texts.joined(separator: " "))</p>"))"
    }

    private func notice(_ refusal: any Error, about key: FlagKey) -> HTML {
        let detail = PanelFailure(refusal, language: self.format.language).detail
        guard let flag = self.store.flag(self.environment, key) else {
            return .notice(.warn, detail)
        }
        let link = self.flagWords.anchor(key)
        let lead = self.tell("\(link) cannot start now.", "\(link) no puede iniciar ahora.")
        guard flag.release != nil || flag.experiment != nil else {
            return .notice(.warn, "<p><b>\(lead)</b> \(detail)</p>")
        }
        let running = flag.experiment.map(self.link(toExperiment:)) ?? self.link(.releases)
        let cause =
            flag.release != nil
            ? self.tell(
                "Its <a href=\"\(running)\">release</a> has not ended. Wait for it, or abort it.",
                "Su <a href=\"\(running)\">lanzamiento</a> no ha terminado. Espéralo o abórtalo."
            )
            : self.tell(
                "Its <a href=\"\(running)\">experiment</a> is running. Stop it first.",
                "Su <a href=\"\(running)\">experimento</a> está en curso. Detenlo primero."
            )
        return .notice(.warn, "<p><b>\(lead)</b> \(cause)</p>")
    }

    /// The flags that changed last and are free to start.
    private var recent: HTML {
        let free = FlagSelection(self.context).keys.lazy
            .compactMap { self.store.flag(self.environment, $0) }
            .filter { $0.release == nil && $0.phase == nil }
            .filter { $0.status != .completed && $0.status != .rolledBack }
        let rows = Array(free.prefix(6)).map { flag -> HTML in
            let state =
                flag.isServing ? self.flagWords.percent(flag.rollout) : self.say("off", "apagado")
            return """
                <li><a href="\(self.link(changing: ["flag": flag.key.rawValue]))">\(flag.key.rawValue)</a>\
                <small>\(flag.name)</small><b class="num">\(state)</b></li>
                """
        }
        let title = self.say("Changed recently", "Con cambios recientes")
        return
            "\(if: !rows.isEmpty, "<div><h2>\(title)</h2><ul class=\"waits choices\">\(rows)</ul></div>")"
    }
}
