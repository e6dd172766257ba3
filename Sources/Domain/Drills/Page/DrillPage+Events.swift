internal import BanderaValues
internal import Markup

extension DrillPage {
    /// What happened when.
    var timeline: HTML {
        let events = self.report.timeline.map { event -> HTML in
            let kind: HTML =
                switch event.kind {
                case .injected, .stopped: "bad"
                case .elected, .caughtUp, .converged: "good"
                case .noticed, .firstWrite, .clientsBack, .healed, .clientsHome, .found: "plain"
                }
            let moment = DrillWords.timestamp(event.at, in: self.report).rfc3339
            return """
                <li class="\(kind)"><time datetime="\(moment)">\
                \(self.words.moment(event.at, in: self.report))</time>\
                <span><b>\(self.words.headline(of: event, in: self.report))</b> \
                \(self.words.detail(of: event, in: self.report))</span></li>

                """
        }
        return self.section(
            .timeline,
            "<ol class=\"line\">\n\(events)</ol>",
            isEmpty: events.isEmpty
        )
    }

    /// Where each region's clients went.
    var moves: HTML {
        let most = self.report.moves.map(\.clients).max() ?? 0
        let rows = self.report.moves.map { move -> HTML in
            let share = most > 0 ? Double(move.clients) / Double(most) : 0
            let returned =
                move.returned.map { self.words.moment($0, in: self.report) }
                ?? self.words[.notReturned]
            return """
                <tr><th scope="row"><span class="name">\(DrillWords.line(move.region))</span></th>\
                <td>\(self.name(of: move.from))</td>\
                <td>\(self.name(of: move.to))</td>\
                <td class="num">\(HTML.bar(share)) \
                \(self.words.number(move.clients))</td>\
                <td class="r num">\(self.words.duration(milliseconds: move.downtime))</td>\
                <td class="r num">\(returned)</td></tr>

                """
        }
        let columns: [(DrillWords.Label, Bool)] = [
            (.region, false), (.from, false), (.to, false), (.moved, false), (.downtime, true),
            (.returned, true),
        ]
        return self.section(.clients, self.table(.clients, columns, rows), isEmpty: rows.isEmpty)
    }

    /// What each node has afterwards.
    var nodes: HTML {
        let rows = self.report.nodes.map { node -> HTML in
            let name = self.words.name(ofNode: node.id, in: self.report)
            let leader: HTML = node.wasLeader ? " · \(self.words[.leader])" : ""
            return """
                <tr><th scope="row"><span class="name">\(name) \
                <small>\(DrillWords.line(node.region))\(leader)</small></span></th>\
                <td class="r num spare">\(self.words.number(self.report.writes.acknowledged))</td>\
                <td class="r num">\(self.words.number(node.found))</td>\
                <td class="r">\(self.checksum(of: node))</td></tr>

                """
        }
        let columns: [(DrillWords.Label, Bool)] = [
            (.node, false), (.acknowledged, true), (.found, true), (.checksum, true),
        ]
        return self.section(
            .writesByNode,
            self.table(.writesByNode, columns, rows),
            isEmpty: rows.isEmpty
        )
    }

    private func name(of node: UInt64) -> HTML {
        "<span class=\"name\">\(self.words.name(ofNode: node, in: self.report))</span>"
    }

    /// The beginning and the end of a digest, and whether it is that of most nodes.
    private func checksum(of node: DrillReport.Node) -> HTML {
        let digest = DrillWords.line(node.digest)
        guard !digest.isEmpty else { return "\(self.words[.noChecksum])" }
        let short = digest.count > 12 ? "\(digest.prefix(4))…\(digest.suffix(3))" : digest
        let code: HTML = "<code title=\"\(digest)\">\(short)</code>"
        guard node.isSame else {
            let word = self.words[.differs]
            return "<span class=\"state bad\">\(DrillIcon.bad.html)\(word) \(code)</span>"
        }
        return "<span class=\"state good\">\(DrillIcon.check.html)\(code)</span>"
    }
}
