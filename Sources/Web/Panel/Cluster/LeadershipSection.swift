internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// The leaders of the last 30 days as a bar, and facts about the present one.
struct LeadershipSection: PanelView {
    let cluster: ClusterView

    var context: PanelContext { self.cluster.context }

    var html: HTML {
        """
        <section aria-labelledby="leaders"><h2 id="leaders">\(self.say("Leadership", "Liderazgo")) \
        <small>\(self.cluster.period)</small></h2>\(self.cluster.uptime.map(self.bar) ?? "")
        <dl class="facts wide">\(each: self.history + self.facts, { "<div><dt>\($0.0)</dt><dd>\($0.1)</dd></div>" })</dl></section>
        """
    }

    private func bar(_ uptime: Uptime) -> HTML {
        let (start, end) = (uptime.cluster.since, uptime.cluster.until)
        let length = Double(max(1, end.milliseconds(since: start)))
        let place = { (time: Timestamp) in
            Double(max(0, time.milliseconds(since: start))) * 100 / length
        }
        let ends = uptime.leaders.dropFirst().map(\.since) + [end]
        let parts = zip(uptime.leaders, ends).map { leader, until -> HTML in
            let (x, width) = (place(leader.since), place(until) - place(leader.since))
            let name = self.cluster.nodes.first { $0.id == leader.node }?.name ?? "#\(leader.node)"
            let left = ChartAxis.coordinate(x)
            let fits = width > Double(name.count) * 2.4 + 4
            return """
                <rect class="\(leader.node == self.cluster.health.leader?.id ? "a" : "b")" x="\(left)%" \
                width="\(ChartAxis.coordinate(max(0.2, width - 0.3)))%" height="28">\
                <title>\(name), \(self.format.moment(leader.since))</title></rect>\
                \(if: fits, "<text x=\"\(left)%\" dx=\"8\" y=\"18.5\">\(name)</text>")
                """
        }
        return "<svg class=\"reign\" aria-hidden=\"true\">\(parts)</svg>"
    }

    private var history: [(String, String)] {
        guard let uptime = self.cluster.uptime else { return [] }
        let changes = zip(uptime.leaders, uptime.leaders.dropFirst()).count {
            $0.0.node != $0.1.node
        }
        let longest =
            uptime.leaders.filter { $0.since >= uptime.cluster.since }.map(\.outageMilliseconds)
            .max() ?? 0
        return [
            (
                self.say("Uptime", "Disponibilidad"),
                "\(self.percent(of: uptime.cluster)), \(self.downtime(of: uptime.cluster))"
            ),
            (self.say("Changes of leader", "Cambios de líder"), self.format.whole(changes)),
            (
                self.say("Longest without a leader", "Mayor tiempo sin líder"),
                longest == 0 ? "–" : self.format.duration(milliseconds: longest)
            ),
        ]
    }

    private var facts: [(String, String)] {
        let (health, local) = (self.cluster.health, self.cluster.local)
        var facts = [
            (
                self.say("Leader", "Líder"),
                health.leader.map { "\($0.name), \($0.region)" } ?? self.say("none", "ninguno")
            ),
            (self.say("Election term", "Término"), self.format.whole(local?.term ?? 0)),
            (
                self.say("Last commit", "Último commit"),
                self.format.revision(Revision(local?.commit ?? 0))
            ),
            (self.say("Cluster", "Clúster"), health.status.cluster),
            (self.say("This page is served by", "Esta página la sirve"), local?.name ?? "–"),
        ]
        if let backups = health.status.backupState {
            facts.append((self.say("Backups", "Respaldos"), backups.text(in: self.format.language)))
        }
        if !health.status.drill.isEmpty {
            facts.append((self.say("Running drill", "Simulacro en curso"), health.status.drill))
        }
        return facts
    }
}
