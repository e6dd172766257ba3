internal import BanderaClientProtocol
internal import Markup

/// The regions, with their round trips on a logarithmic axis.
struct RegionsSection: PanelView {
    let cluster: ClusterView

    var context: PanelContext { self.cluster.context }

    var html: HTML {
        let home = self.cluster.local?.region
        let regions = Dictionary(grouping: self.cluster.nodes, by: \.region)
            .sorted { ($0.key == home ? 0 : 1, $0.key) < ($1.key == home ? 0 : 1, $1.key) }
        let rows = regions.enumerated().map { index, region in
            self.row(
                region.key,
                region.value,
                isFirst: index == 0,
                isLast: index == regions.count - 1
            )
        }
        let ticks = ["1 ms", "10", "100", "1 s"].enumerated().map { index, text -> HTML in
            "<text x=\"\(index * 25 + 25)%\" y=\"50%\" dy=\".35em\" text-anchor=\"middle\">\(text)</text>"
        }
        let node = self.cluster.local?.name ?? ""
        let subject = self.say("round trip from \(node)", "ida y vuelta desde \(node)")
        return """
            <section aria-labelledby="regions">
            <h2 id="regions">\(self.say("Distances", "Distancias")) <small>\(subject)</small></h2>
            <table class="ways"><thead><tr><th>\(self.say("Region", "Región"))</th>\
            <th class="axis"><span class="sr">\(subject)</span><svg aria-hidden="true">\(ticks)</svg></th>\
            <th class="r">\(self.say("Nodes", "Nodos"))</th><th class="r">\(self.say("Healthy", "Sanos"))</th></tr></thead>
            <tbody>\(rows)</tbody></table><div class="foot">\(self.csvLink("nodes"))</div></section>
            """
    }

    /// The place of a time between 0.1 ms and 1 s, in percent.
    static func share(milliseconds: Double) -> Int {
        // 25 steps of this factor are one power of ten.
        sequence(first: 0.1) { $0 * 1.096_478_2 }.prefix(100).count { $0 < milliseconds }
    }

    private func row(_ region: String, _ nodes: [NodeStatus], isFirst: Bool, isLast: Bool) -> HTML {
        let healthy = nodes.count { $0.health == .healthy }
        let leads = nodes.contains { $0.id == self.cluster.health.leader?.id }
        let time = nodes.compactMap(self.cluster.milliseconds).max()
        let x = time.map(Self.share) ?? 0
        let text =
            time.map(self.format.latency)
            ?? (isFirst
                ? self.say("this node", "este nodo") : self.say("not measured", "sin medir"))
        let way: HTML = """
            <line x1="1" x2="\(x)%" y1="50%" y2="50%"/><circle cx="\(x)%" cy="50%" r="4"/>
            """
        let origin: HTML = "<svg y=\"50%\"><rect x=\"-3\" y=\"-4\" width=\"8\" height=\"8\"/></svg>"
        return """
            <tr\(if: healthy < nodes.count, " class=\"late\"")><th scope="row">\(region)\
            \(if: leads, "<small>\(self.say("leader", "líder"))</small>")</th>\
            <td class="way"><svg role="img" aria-label="\(text)">\
            <line class="trunk" x1="1" x2="1" y1="\(isFirst ? 50 : 0)%" y2="\(isLast ? 50 : 102)%"/>\
            \(if: time != nil, way)\(if: isFirst, origin)\
            <text x="\(x)%" dx="12" y="50%" dy=".35em">\(text)</text></svg></td>\
            <td class="r num">\(nodes.count)</td>\
            <td class="r num">\(if: healthy < nodes.count, PanelIcon.warn.html(class: "i warn")) \(healthy)</td></tr>
            """
    }
}
