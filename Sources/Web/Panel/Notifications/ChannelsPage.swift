internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Notifications
internal import Views

/// The notification channels of an organization, with the state of their last delivery.
struct ChannelsPage: PanelPage {
    let context: PanelContext
    private let answer: ChannelsResponse

    init(_ context: PanelContext) async throws {
        self.context = context
        self.answer = try await context.channels()
    }

    var scripts: [String] { ["copy.js"] }

    private var words: ChannelWords { ChannelWords(context: self.context) }

    var contents: HTML {
        let kinds = TenantChannel.Kind.allCases
        let open = kinds.filter { self.obstacle(to: $0) == nil }
        let form = ChannelForm(context: self.context)
        let notice: HTML = self.obstacle(to: .email).map { HTML.notice(.info, "\($0)") } ?? ""
        return """
            <div class="head"><h1>\(self.title)</h1><div class="acts">\(each: kinds, self.addButton)</div></div>
            <div id="channel-notice">\(notice)</div><div id="channels">\(self.list)</div>
            \(each: open, { form.dialog(for: $0, nil) })
            """
    }

    /// Why no channel of a kind can be added.
    private func obstacle(to kind: TenantChannel.Kind) -> String? {
        let most = NotificationLimits.tenantChannelsMax
        if self.store.format < FormatLevel.events {
            return self.say(
                "Channels can be added once all nodes of the cluster are upgraded.",
                "Se podrán agregar canales cuando todos los nodos del clúster estén actualizados."
            )
        }
        if self.answer.channels.count >= most {
            return self.say(
                "An organization can have \(most) channels. Remove one to add another.",
                "Una organización puede tener \(most) canales. Elimina uno para agregar otro."
            )
        }
        guard kind == .email, !self.answer.canSendEmail else { return nil }
        return self.say(
            "E-mail is not available: ask the operator of the cluster to configure a mail server for organizations.",
            "El correo no está disponible: pide a quien opera el clúster que configure un servidor de correo para las organizaciones."
        )
    }

    private func addButton(_ kind: TenantChannel.Kind) -> HTML {
        let name =
            switch kind {
            case .webhook: self.say("Add webhook…", "Agregar webhook…")
            case .slack: self.say("Add Slack…", "Agregar Slack…")
            case .email: self.say("Add e-mail…", "Agregar correo…")
            }
        let label: HTML = "\(icon: .plus)\(name)"
        guard let obstacle = self.obstacle(to: kind) else {
            return self.opener(label, dialog: ChannelForm.dialogID(kind), needs: .manageAccess)
        }
        return
            "<button class=\"button\" type=\"button\"\(HTML.disabled(because: obstacle))>\(label)</button>"
    }

    private var list: HTML {
        guard !self.answer.channels.isEmpty else {
            return self.empty(
                self.say("No channels yet", "Aún no hay canales"),
                self.say(
                    "A channel tells your team about rollbacks, stopped releases and changes of flags: in Slack, by e-mail, or through a webhook.",
                    "Un canal avisa a tu equipo de rollbacks, lanzamientos detenidos y cambios de flags: en Slack, por correo o con un webhook."
                )
            )
        }
        let labels = [
            self.say("Channel", "Canal"), self.say("Events", "Eventos"),
            self.say("Last delivery", "Última entrega"), self.say("Check", "Comprobar"),
        ]
        return self.words.table(self.title, labels, rows: self.answer.channels.map(self.row))
    }

    private func row(_ channel: ChannelSummary) -> (id: String, cells: [HTML]) {
        let words = self.words
        let name: HTML = """
            <a href="\(self.link(.notifications, channel.name))">\(channel.name)</a>\
            <small>\(words.kind(channel.kind)) · \(words.receiver(of: channel))</small>
            """
        let events: HTML =
            "\(words.events(of: channel)) <small>\(words.environments(of: channel))</small>"
        return (
            "channel-\(channel.name)",
            [name, events, words.state(of: channel), words.testButton(channel)]
        )
    }
}
