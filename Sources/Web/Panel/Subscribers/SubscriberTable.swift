internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// Subscribers, grouped by application.
struct SubscriberTable: PanelView {
    let context: PanelContext
    let response: SubscribersResponse

    var html: HTML {
        let pagination = Pagination(self.context, total: self.response.subscribers.count)
        let groups = Dictionary(
            grouping: self.response.subscribers[pagination.range],
            by: \.application
        ).sorted { $0.key < $1.key }
        let names = [
            self.say("Application", "Aplicación"), "Host", self.say("State", "Estado"),
            self.say("Revision", "Revisión"),
            self.say("Last heard", "Última señal"), self.say("Server", "Servidor"),
            self.say("Region", "Región"), "SDK", "Token",
        ]
        let table: HTML = """
            <table><thead><tr>\(each: names, { "<th>\($0)</th>" })</tr></thead>\(groups.map { self.group($0.key, $0.value) })</table>
            """
        let more = self.format.whole(Int(self.response.omitted))
        return """
            \(HTML.scrolling(self.say("Subscribers", "Suscriptores"), table))\(pagination.footer(csv: nil))\
            \(if: self.response.omitted > 0, self.tell("<p>And \(more) more.</p>", "<p>Y \(more) más.</p>"))
            """
    }

    private func group(_ application: String, _ rows: [SubscriberStatus]) -> HTML {
        let link = self.link(.subscribers, query: [("application", application)])
        let head: HTML =
            "<th scope=\"rowgroup\" rowspan=\"\(rows.count)\"><a href=\"\(link)\">\(application)</a></th>"
        return
            "<tbody>\(rows.enumerated().map { self.row($1, after: $0 == 0 ? head : "") })</tbody>"
    }

    private func row(_ row: SubscriberStatus, after head: HTML) -> HTML {
        let count = self.format.whole(Int(row.count))
        let host = row.count > 1 ? self.say("\(count) clients", "\(count) clientes") : row.host
        let server =
            row.server.hasPrefix("node ")
            ? self.say(row.server, "nodo" + row.server.dropFirst(4)) : row.server
        let (icon, state) = self.state(of: row)
        return """
            <tr>\(head)<td>\(host)</td><td><span class="state \(icon.rawValue)">\(icon: icon)\(state)</span></td>\
            <td class="num">\(row.revision.description)</td><td>\(self.format.time(row.heardAt))</td>\
            <td>\(server)</td><td>\(row.region)</td><td>\(row.sdk)</td><td>\(row.token)</td></tr>
            """
    }

    private func state(of row: SubscriberStatus) -> (PanelIcon, String) {
        switch row.state {
        case .connected where row.revision < self.response.revision:
            (.warn, self.say("Behind", "Atrasado"))
        case .connected: (.good, self.say("Connected", "Conectado"))
        case .silent: (.warn, self.say("Silent", "Sin señal"))
        case .lost: (.bad, self.say("Lost", "Perdido"))
        case .disconnected, .stopped, .unknown: (.warn, self.say("Disconnected", "Desconectado"))
        }
    }
}
