internal import Advice
internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Service
internal import Views

/// Turns a flag off everywhere; typing or picking its key is the confirmation.
struct EmergencyRollbackAction: PanelAction {
    static let name = "emergency-rollback"
    static let right = AccessAction.release
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let flag = try self.flag(typed: form["key"])
        return PanelChange(
            title: self.say("\(flag.key) was rolled back", "\(flag.key) fue revertido"),
            verb: "",
            writes: [WriteRequest(command: .emergencyRollback(self.environment, flag.key))],
            destination: { self.link(.alerts, $0.description) },
            isImmediate: true
        )
    }

    /// The flag with a key, or else the only one with that name.
    private func flag(typed text: String) throws -> Flag {
        if let flag = self.store.flag(self.environment, FlagKey(text)) { return flag }
        let name = TextSearch.folded(text)
        let named = FlagSelection(self.context) { $0 == "q" ? text : "" }.keys
            .compactMap { self.store.flag(self.environment, $0) }
            .filter { !name.isEmpty && TextSearch.folded($0.name) == name }
        return try named.count == 1 ? named[0] : self.flag(named: text)
    }

    /// The form, for the dialog of every page and for a page of its own.
    func form(heading: HTML, cancel: HTML) -> HTML {
        let address = self.context.address
        let key = [.flags, .emergency].contains(address.section) ? address.rest.first ?? "" : ""
        let value = self.store.flag(self.environment, FlagKey(key))?.offValue?.excerpt
        let place = self.placeName(self.environment)
        let example = self.say("P1 1234: payments fail in MX", "P1 1234: fallan los pagos en MX")
        return """
            <form method="post" action="\(self.link(to: Self.self))">\(heading)
            <p>\(self.say(
                "Everybody gets the off variation in \(place) at once, ahead of every other change. Its release ends and an alert is raised.",
                "Todos reciben la variación de apagado en \(place) de inmediato, antes que cualquier otro cambio. Su lanzamiento termina y se genera una alerta."
            ))\(value.map { self.tell(" The off value of \(key) is <code>\($0)</code>.", " El valor de apagado de \(key) es <code>\($0)</code>.") } ?? "")</p>
            \(HTML.field(self.say("Type the key of the flag, or search by name", "Escribe la clave del flag, o búscalo por nombre"), "key", "", "required autofocus data-suggest=\"flag\" spellcheck=\"false\" autocapitalize=\"off\"", hint: key))
            \(HTML.field(self.say("Reason", "Motivo"), "_reason", "", "required maxlength=\"500\" placeholder=\"\(example)\""))
            <div class="acts">\(cancel)<button class="button stop full"\(self.needs(Self.right))>\
            \(self.say("Turn off everywhere now", "Apagar en todas partes ya"))</button></div></form>
            """
    }

    var heading: HTML {
        "\(PanelSection.emergency.label(in: self.format.language).name) \(self.badge(self.environment))"
    }

    var dialog: HTML {
        let form = self.form(
            heading: "<h2 id=\"emergency-title\">\(self.heading)</h2>",
            cancel: self.cancelButton(dialog: "emergency")
        )
        return
            "<dialog id=\"emergency\" class=\"grave\" aria-labelledby=\"emergency-title\">\(form)</dialog>"
    }
}

/// The emergency rollback at an address, for runbooks and the palette.
struct EmergencyPage: PanelPage {
    let context: PanelContext

    init(_ context: PanelContext) { self.context = context }

    var contents: HTML {
        let action = EmergencyRollbackAction(context: self.context)
        return
            "<div class=\"fast\">\(action.form(heading: "<h1>\(action.heading)</h1>", cancel: ""))</div>"
    }
}
