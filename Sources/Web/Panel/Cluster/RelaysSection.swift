internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Views

/// The running relays; nothing without any.
struct RelaysSection: PanelView {
    private static let rowsMax = 200

    let context: PanelContext
    private let response: RelaysResponse?

    init(_ context: PanelContext) async {
        self.context = context
        self.response = try? await context.ask(RelaysRequest())
    }

    var html: HTML {
        guard let response = self.response, !response.relays.isEmpty else { return "" }
        let relays = Array(response.relays.prefix(Self.rowsMax))
        let more = response.relays.count - relays.count + Int(response.omitted)
        let names = [
            "Relay", self.say("Region", "Región"), self.say("Environment", "Entorno"),
            self.say("Address", "Dirección"), self.say("Version", "Versión"),
        ]
        let table: HTML = """
            <table><thead><tr>\(each: names, { "<th>\($0)</th>" })\
            <th class="r">\(self.say("Subscribers", "Suscriptores"))</th>\
            <th class="r">\(self.say("Last report", "Último informe"))</th></tr></thead>
            <tbody>\(each: relays, self.row)</tbody></table>
            """
        let rest = self.say("And \(more) more:", "Y \(more) más:")
        return """
            <section aria-labelledby="relays"><h2 id="relays">Relays</h2>
            \(HTML.scrolling("Relays", table))
            \(if: more > 0, "<div class=\"foot\"><p>\(rest) <code>bandera cluster relays</code></p></div>")</section>
            """
    }

    private func row(_ relay: RelayStatus) -> HTML {
        let seconds = relay.silentSeconds(at: self.store.now)
        return """
            <tr><th scope="row">\(relay.name)</th><td>\(relay.region.isEmpty ? "–" : relay.region)</td><td>\(relay.environment.description)</td>\
            <td>\(relay.isCertified ? relay.clientAddress : "sidecar")</td><td>\(relay.version)</td>\
            <td class="r num">\(self.format.whole(Int(relay.subscribers)))</td>\
            <td class="r num">\(self.say("\(seconds) s ago", "hace \(seconds) s"))</td></tr>
            """
    }
}
