internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Notifications
internal import Views

/// Notification channels and their deliveries in words.
struct ChannelWords: PanelView {
    let context: PanelContext

    func kind(_ kind: String) -> String {
        switch TenantChannel.Kind(rawValue: kind) {
        case .email: self.say("E-mail", "Correo")
        case .slack: "Slack"
        case .webhook, nil: "Webhook"
        }
    }

    func event(_ name: String) -> String {
        switch name {
        case "emergency_rollback": self.say("Emergency rollback", "Rollback de emergencia")
        case "rollback": "Rollback"
        case "release_stopped":
            self.say("Stopped release or experiment", "Lanzamiento o experimento detenido")
        case "guardrail_warning": self.say("Guardrail warning", "Aviso de un guardrail")
        case "schedule_failed":
            self.say("Scheduled change that did not run", "Cambio programado que no se ejecutó")
        case "approval_requested": self.say("Request for approval", "Solicitud de aprobación")
        case "approval_decided": self.say("Decision on a request", "Decisión sobre una solicitud")
        case "flag_changed": self.say("Change of a flag", "Cambio de un flag")
        case "test": self.say("Test message", "Mensaje de prueba")
        default: name
        }
    }

    /// The host or the recipients.
    func receiver(of channel: ChannelSummary) -> String {
        channel.origin.isEmpty ? channel.recipients.joined(separator: ", ") : channel.origin + "/…"
    }

    func events(of channel: ChannelSummary) -> String {
        if channel.events == TenantChannel.events { return self.say("Everything", "Todo") }
        if channel.events == TenantChannel.alerts {
            return self.say("All alerts", "Todas las alertas")
        }
        return channel.events.map(self.event).joined(separator: ", ")
    }

    func environments(of channel: ChannelSummary) -> String {
        channel.environments.isEmpty
            ? self.say("All environments", "Todos los entornos")
            : channel.environments.map(self.environmentName).joined(separator: ", ")
    }

    func environmentName(_ id: String) -> String {
        let place = EnvironmentID(organization: self.environment.organization, environment: id)
        let name = self.store.environment(place)?.name ?? ""
        return name.isEmpty ? id : name
    }

    /// Off, or the result of the last delivery with its time and cause.
    func state(of channel: ChannelSummary) -> HTML {
        guard !channel.isDisabled else {
            return "<span class=\"state draft\">\(icon: .pause)\(self.say("Off", "Apagado"))</span>"
        }
        guard let last = channel.deliveries.first else {
            return "<span class=\"any\">\(self.say("Nothing sent yet", "Aún sin envíos"))</span>"
        }
        return
            "\(self.result(of: last)) <small>\(self.format.time(last.attemptedAt)). \(self.cause(of: last))</small>"
    }

    func result(of delivery: NotificationDelivery) -> HTML {
        switch delivery.result {
        case .delivered:
            "<span class=\"state active\">\(icon: .good)\(self.say("Delivered", "Entregado"))</span>"
        case .failed:
            "<span class=\"state paused\">\(icon: .warn)\(self.say("Failed", "Falló"))</span>"
        case .dropped:
            "<span class=\"state rolled_back\">\(icon: .bad)\(self.say("Given up", "Descartado"))</span>"
        }
    }

    /// Empty after a success.
    func cause(of delivery: NotificationDelivery) -> String {
        delivery.cause?.text(in: self.format.language) ?? ""
    }

    /// The button that sends a test message.
    func testButton(_ channel: ChannelSummary) -> HTML {
        self.button(
            "\(self.say("Test", "Probar"))<span class=\"sr\"> \(channel.name)</span>",
            TestChannelAction.self,
            [("name", channel.name)]
        )
    }

    /// A table whose rows become cards on a phone; a row's first cell is its heading.
    func table(_ title: String, _ labels: [String], rows: [(id: String, cells: [HTML])]) -> HTML {
        let body = rows.map { row -> HTML in
            let cells = zip(labels, row.cells).dropFirst().map { label, cell -> HTML in
                "<td data-l=\"\(label)\">\(cell)</td>"
            }
            return "<tr id=\"\(row.id)\"><th scope=\"row\">\(row.cells[0])</th>\(cells)</tr>"
        }
        return .scrolling(
            title,
            """
            <table class="firms channels"><thead><tr>\(each: labels, { "<th>\($0)</th>" })</tr></thead>
            <tbody>\(body)</tbody></table>
            """
        )
    }
}

extension PanelContext {
    /// The organization's notification channels.
    func channels() async throws -> ChannelsResponse {
        try await self.ask(
            ChannelsRequest(
                organization: self.environment.organization,
                atLeast: self.store.applied
            )
        )
    }
}
