internal import BanderaClientProtocol
internal import Markup

/// The round trips between all nodes, and the timing of each.
struct NetworkSection: PanelView {
    let cluster: ClusterView

    var context: PanelContext { self.cluster.context }

    var html: HTML {
        let title = self.say("Links and timing", "Enlaces y tiempos")
        let headings =
            self.cluster.nodes.map(\.name) + [
                "Heartbeat", self.say("Election timeout", "Timeout de elección"),
            ]
        let table: HTML = """
            <table class="vars"><thead><tr><th>\(self.say("Round trip", "Ida y vuelta"))</th>\
            \(each: headings, { "<th class=\"r\">\($0)</th>" })\
            <th>\(self.say("Timing", "Tiempos"))</th></tr></thead>
            <tbody>\(each: self.cluster.nodes, self.row)</tbody></table>
            """
        return """
            <section aria-labelledby="links"><h2 id="links">\(title)</h2>
            \(HTML.scrolling(title, table))</section>
            """
    }

    private func row(_ node: NodeStatus) -> HTML {
        let links = self.cluster.nodes.map {
            self.cell(self.cluster.health.status.link(node.id, $0.id))
        }
        let durations = [node.timing?.heartbeatMilliseconds, node.timing?.electionMilliseconds].map
        {
            duration -> HTML in
            "\(duration.map { self.format.whole($0) + "\u{A0}ms" } ?? "–")"
        }
        return """
            <tr id="links-\(String(node.id))"><th scope="row">\(node.name) <small>\(node.region)</small></th>\
            \(each: links + durations, { "<td class=\"r num\">\($0)</td>" })<td>\(self.source(of: node.timing))</td></tr>
            """
    }

    private func cell(_ link: NodeLink?) -> HTML {
        guard let link else { return "–" }
        if link.isBroken { return self.problem(self.say("broken", "roto")) }
        guard link.isUp else { return self.tell("down", "caído") }
        guard link.isMeasured else { return "–" }
        return "\(self.format.latency(milliseconds: Double(link.roundTripMicroseconds) / 1_000))"
    }

    private func source(of timing: NodeTiming?) -> HTML {
        guard let timing else { return "–" }
        if timing.isTooShort { return self.problem(self.say("too short", "demasiado cortos")) }
        return timing.isConfigured
            ? self.tell("configured", "configurados") : self.tell("automatic", "automáticos")
    }

    private func problem(_ text: String) -> HTML {
        "<span class=\"state warn\">\(icon: .warn)\(text)</span>"
    }
}
