internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Markup
internal import Notifications

/// Creates or changes a notification channel, and shows a new signing secret once.
struct SaveChannelAction: PanelAction {
    static let name = "save-channel"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        guard form.has("events") else {
            throw InputError(self.say("Choose at least one event.", "Elige al menos un evento."))
        }
        let (name, revision) = (form["name"], Revision(UInt64(form["revision"]) ?? 0))
        let isSigned = form["kind"] == TenantChannel.Kind.webhook.rawValue
        let secret =
            isSigned && (revision == .zero || form.has("renew")) ? TenantChannel.newSecret() : ""
        let request = PutChannelRequest(
            organization: self.environment.organization,
            name: name,
            kind: form["kind"],
            url: form["url"],
            secret: secret,
            recipients: form["recipients"].split { $0.isWhitespace || ",;".contains($0) }.map {
                String($0)
            },
            events: form.lines("events"),
            environments: form.lines("environments"),
            language: form["language"],
            isDisabled: !form.has("enabled"),
            basedOn: revision
        )
        var change = PanelChange(
            title: self.say("Channel \(name)", "Canal \(name)"),
            verb: "",
            writes: []
        )
        change.call = { try await self.save(request) }
        change.destination = { _ in self.link(.notifications, name) }
        if !secret.isEmpty { change.result = self.reveal(secret) }
        return change
    }

    /// Places a refusal at its input; the form itself restricts all others.
    private func save(_ request: PutChannelRequest) async throws -> Revision {
        do throws(Status) {
            return try await self.context.ask(request).revision
        } catch {
            guard error.code == .invalidArgument || error.code == .alreadyExists else {
                throw error
            }
            let receiver = request.kind == TenantChannel.Kind.email.rawValue ? "recipients" : "url"
            let member = error.code == .alreadyExists ? "name" : receiver
            throw FlagsError(.invalidDocument, error.phrase, member: member)
        }
    }

    private func reveal(_ secret: String) -> HTML {
        let now = self.say(
            "Copy the signing secret now. It is shown once.",
            "Copia el secreto de firma ahora. Solo se muestra una vez."
        )
        let use = self.say(
            "The receiver checks each message with it and any Standard Webhooks library.",
            "El receptor comprueba cada mensaje con él y cualquier biblioteca de Standard Webhooks."
        )
        return """
            <p><b>\(now)</b></p>
            <div class="secret"><code>\(secret)</code><button class="button scripted" type="button" aria-live="polite" \
            data-copied="\(self.say("Copied", "Copiado"))">\(icon: .copy)\(self.say("Copy", "Copiar"))</button></div>
            <p class="any">\(use)</p>
            """
    }
}

/// Removes a notification channel.
struct RemoveChannelAction: PanelAction {
    static let name = "remove-channel"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) -> PanelChange {
        let request = RemoveChannelRequest(
            organization: self.environment.organization,
            name: form["name"]
        )
        var change = PanelChange(title: self.title(request.name), verb: "", writes: [])
        change.call = { try await self.context.ask(request).revision }
        change.destination = { _ in self.link(.notifications) }
        return change
    }

    /// The confirmation.
    func dialog(_ channel: ChannelSummary) -> HTML {
        let effect = self.say(
            "Messages that wait are not sent, and the delivery log is deleted. This cannot be undone.",
            "Los mensajes en espera no se envían y el registro de entregas se borra. No se puede deshacer."
        )
        return """
            <dialog id="\(Self.name)" aria-labelledby="\(Self.name)-title">
            <form method="post" action="\(self.link(to: Self.self))"><h2 id="\(Self.name)-title">\(self.title(channel.name))</h2>
            <p>\(effect)</p>\(HTML.hidden([("name", channel.name)]))
            <div class="acts">\(self.cancelButton(dialog: Self.name))\
            <button class="button stop">\(self.say("Remove channel", "Eliminar canal"))</button></div></form></dialog>
            """
    }

    private func title(_ name: String) -> String { self.say("Remove \(name)", "Eliminar \(name)") }
}

/// Sends a test message, and shows the result.
struct TestChannelAction: PanelAction {
    static let name = "test-channel"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let name = form["name"]
        let request = TestChannelRequest(organization: self.environment.organization, name: name)
        let cause = ChannelWords(context: self.context).cause(
            of: try await self.context.ask(request).delivery
        )
        let accepted = self.say(
            "The receiver accepted the message.",
            "El receptor aceptó el mensaje."
        )
        return PanelChange(
            title: cause.isEmpty
                ? self.say("The test reached \(name)", "La prueba llegó a \(name)")
                : self.say("The test did not reach \(name)", "La prueba no llegó a \(name)"),
            verb: "",
            writes: [],
            summary: HTML.notice(
                cause.isEmpty ? .good : .bad,
                "\(cause.isEmpty ? accepted : cause)"
            )
        )
    }
}
