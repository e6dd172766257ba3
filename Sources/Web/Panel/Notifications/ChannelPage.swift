internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Notifications

/// One notification channel, with its delivery log.
struct ChannelPage: PanelPage {
    let context: PanelContext
    private let channel: ChannelSummary

    init(_ context: PanelContext) async throws {
        self.context = context
        let channels = try await context.channels().channels
        self.channel = try context.existing(channels.first { $0.name == context.address.rest[0] })
    }

    var title: String { self.channel.name }
    var scripts: [String] { ["copy.js"] }

    private var words: ChannelWords { ChannelWords(context: self.context) }

    var contents: HTML {
        let (channel, words) = (self.channel, self.words)
        let kind = TenantChannel.Kind(rawValue: channel.kind) ?? .webhook
        let facts = [
            (words.kind(channel.kind), words.receiver(of: channel)),
            (self.say("Events", "Eventos"), words.events(of: channel)),
            (self.say("Environments", "Entornos"), words.environments(of: channel)),
            (self.say("Language", "Idioma"), channel.language == "es" ? "Español" : "English"),
        ]
        let off = self.tell(
            "<b>This channel is off.</b> It gets no events, and does not catch up on them later.",
            "<b>Este canal está apagado.</b> No recibe eventos ni los recupera después."
        )
        let heading = self.say("Delivery log", "Registro de entregas")
        return """
            \(self.sectionCrumb)<div class="head"><h1>\(self.title)</h1><div class="acts">\(words.testButton(channel))
            \(self.opener(self.tell("Edit…", "Editar…"), dialog: ChannelForm.dialogID(kind), needs: .manageAccess))
            \(self.opener(self.tell("Remove…", "Eliminar…"), dialog: RemoveChannelAction.name, needs: .manageAccess))</div></div>
            <div id="channel">\(if: channel.isDisabled, HTML.notice(.info, off))
            <dl class="facts wide channels">\(each: facts, { "<div><dt>\($0.0)</dt><dd>\($0.1)</dd></div>" })</dl></div>
            <section aria-labelledby="log"><h2 id="log">\(heading)</h2>\(self.log(heading))</section>
            \(ChannelForm(context: self.context).dialog(for: kind, channel))
            \(RemoveChannelAction(context: self.context).dialog(channel))
            """
    }

    private func log(_ heading: String) -> HTML {
        let kept = NotificationLimits.tenantDeliveriesMax
        let note =
            self.channel.deliveries.isEmpty
            ? self.say(
                "Nothing was sent yet. The channel begins with the next event; a test message goes out at once.",
                "Aún no se envió nada. El canal empieza con el próximo evento; un mensaje de prueba sale de inmediato."
            )
            : self.say(
                "The last \(kept) messages. An event that fails is tried again for 24 hours; a test is not.",
                "Los últimos \(kept) mensajes. Un evento que falla se reintenta durante 24 horas; una prueba no."
            )
        let labels = [
            self.say("Event", "Evento"), self.say("Last attempt", "Último intento"),
            self.say("Result", "Resultado"), self.say("Attempts", "Intentos"),
        ]
        let rows = self.channel.deliveries.map(self.row)
        return
            "<p class=\"any\">\(note)</p>\(if: !rows.isEmpty, self.words.table(heading, labels, rows: rows))"
    }

    private func row(_ delivery: NotificationDelivery) -> (id: String, cells: [HTML]) {
        let more = self.format.whole(max(delivery.count, 1) - 1)
        let rest = delivery.count > 1 ? self.say(" and \(more) more", " y \(more) más") : ""
        let cells: [HTML] = [
            "\(self.words.event(delivery.event))\(rest)", self.format.time(delivery.attemptedAt),
            "\(self.words.result(of: delivery)) <small>\(self.words.cause(of: delivery))</small>",
            "\(self.format.whole(delivery.attempts))",
        ]
        return ("delivery-\(delivery.id)", cells)
    }
}
