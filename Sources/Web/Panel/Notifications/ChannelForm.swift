internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Notifications
internal import Views

/// The dialog that adds or edits a notification channel.
struct ChannelForm: PanelView {
    let context: PanelContext

    static func dialogID(_ kind: TenantChannel.Kind) -> String { "save-\(kind.rawValue)" }

    /// - Parameter channel: `nil` for a new one.
    func dialog(for kind: TenantChannel.Kind, _ channel: ChannelSummary?) -> HTML {
        let (id, words) = (Self.dialogID(kind), ChannelWords(context: self.context))
        let title =
            channel.map { self.say("Edit \($0.name)", "Editar \($0.name)") }
            ?? self.say("New channel: ", "Nuevo canal: ") + words.kind(kind.rawValue)
        let verb =
            channel == nil
            ? self.say("Add channel", "Agregar canal") : self.say("Save channel", "Guardar canal")
        let language = channel?.language ?? self.format.language.rawValue
        let languages = [("en", "English"), ("es", "Español")]
        return """
            <dialog id="\(id)" class="broad" aria-labelledby="\(id)-title">
            <form method="post" action="\(self.link(to: SaveChannelAction.self))"><h2 id="\(id)-title">\(title)</h2>
            \(HTML.hidden([("kind", kind.rawValue), ("revision", String(channel?.revision.rawValue ?? 0))]))
            \(self.name(of: channel))\(self.receiver(kind, channel))
            <div class="row">\(self.events(of: channel))\(self.environments(of: channel))</div>
            \(HTML.choice(self.say("Language of the messages", "Idioma de los mensajes"), "language", languages, chosen: language))
            \(self.box("enabled", "on", self.say("Send messages", "Enviar mensajes"), isOn: channel?.isDisabled != true))
            <div class="acts">\(self.cancelButton(dialog: id))<button class="button go">\(verb)</button></div>
            </form></dialog>
            """
    }

    private func name(of channel: ChannelSummary?) -> HTML {
        if let channel { return .hidden([("name", channel.name)]) }
        let pattern = #"[a-zA-Z0-9_\-]+"#
        return .field(
            self.say("Name", "Nombre"),
            "name",
            "",
            "required pattern=\"\(pattern)\" maxlength=\"\(NotificationLimits.nameBytesMax)\" placeholder=\"release-team\"",
            hint: self.say(
                "Cannot be changed later. Characters: a-z A-Z 0-9 _ -",
                "No se puede cambiar después. Caracteres: a-z A-Z 0-9 _ -"
            )
        )
    }

    private func receiver(_ kind: TenantChannel.Kind, _ channel: ChannelSummary?) -> HTML {
        guard kind != .email else {
            let most = NotificationLimits.tenantRecipientsMax
            return .textArea(
                self.say("Recipients", "Destinatarios"),
                "recipients",
                channel?.recipients.joined(separator: "\n") ?? "",
                "required",
                hint: self.say(
                    "One address per line, up to \(most).",
                    "Una dirección por línea, hasta \(most)."
                )
            )
        }
        let hint: String
        if let channel {
            hint = self.say(
                "Leave it empty to keep \(channel.origin)/…",
                "Déjala vacía para conservar \(channel.origin)/…"
            )
        } else if kind == .slack {
            hint = self.say(
                "The URL of an incoming webhook in Slack. Only its host is shown again.",
                "La URL de un webhook entrante de Slack. Solo su host se vuelve a mostrar."
            )
        } else {
            hint = self.say(
                "Only its host is shown again. The signing secret appears after saving.",
                "Solo su host se vuelve a mostrar. El secreto de firma aparece al guardar."
            )
        }
        let renew = self.say(
            "Replace the signing secret; the old one stops working",
            "Reemplazar el secreto de firma; el anterior deja de funcionar"
        )
        let attributes: HTML =
            "type=\"url\" maxlength=\"2048\" placeholder=\"https://\"\(if: channel == nil, " required")"
        return """
            \(HTML.field("URL", "url", "", attributes, hint: hint))\
            \(if: kind == .webhook && channel != nil, self.box("renew", "on", renew, isOn: false))
            """
    }

    private func events(of channel: ChannelSummary?) -> HTML {
        let (chosen, words) = (
            channel?.events ?? TenantChannel.alerts, ChannelWords(context: self.context)
        )
        let boxes = TenantChannel.events.map {
            self.box("events", $0, words.event($0), isOn: chosen.contains($0))
        }
        return
            "<fieldset class=\"checks\"><legend>\(self.say("Events", "Eventos"))</legend>\(boxes)</fieldset>"
    }

    private func environments(of channel: ChannelSummary?) -> HTML {
        let (chosen, words) = (channel?.environments ?? [], ChannelWords(context: self.context))
        // A removed environment stays listed: without it, the channel would silently get all.
        let known = self.store.environments(of: self.environment.organization).map(\.id.environment)
        let boxes = Set(known + chosen).sorted().map {
            self.box("environments", $0, words.environmentName($0), isOn: chosen.contains($0))
        }
        let legend = self.say("Only these environments", "Solo estos entornos")
        let hint = self.say("With none chosen, all of them.", "Si no eliges ninguno, todos.")
        return
            "<fieldset class=\"checks\"><legend>\(legend)</legend>\(boxes)<small>\(hint)</small></fieldset>"
    }

    private func box(_ name: String, _ value: String, _ label: String, isOn: Bool) -> HTML {
        "<label><input type=\"checkbox\" name=\"\(name)\" value=\"\(value)\"\(if: isOn, " checked")> \(label)</label>"
    }
}
