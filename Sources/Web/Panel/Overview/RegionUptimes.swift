internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// For each region, whether its flags are current, and for which share of the time they were.
struct RegionUptimes: PanelView {
    let cluster: ClusterView

    var context: PanelContext { self.cluster.context }

    var html: HTML {
        let regions = Dictionary(grouping: self.cluster.nodes, by: \.region).sorted {
            $0.key < $1.key
        }
        return """
            <section aria-labelledby="current"><h2 id="current">\(self.say("Regions", "Regiones")) \
            <small>\(self.cluster.period)</small></h2>
            <table class="vars" id="region-uptimes"><thead><tr><th>\(self.say("Region", "Región"))</th>\
            <th>\(self.say("Flags now", "Flags ahora"))</th>\
            <th class="r">\(self.say("Time with current flags", "Tiempo con flags al día"))</th></tr></thead>
            <tbody>\(each: regions, { self.row($0.key, $0.value) })</tbody></table></section>
            """
    }

    private func row(_ region: String, _ nodes: [NodeStatus]) -> HTML {
        let share = self.cluster.uptime?.regions.first { $0.region == region }?.current
        let isCurrent = nodes.contains { $0.health == .healthy }
        let icon: PanelIcon = isCurrent ? .good : .warn
        let state =
            isCurrent ? self.say("current", "al día") : self.say("no healthy node", "sin nodo sano")
        return """
            <tr><th scope="row">\(region)</th><td><span class="state \(icon.rawValue)">\(icon: icon)\(state)</span></td>\
            <td class="r num">\(self.percent(of: share)) <small>\(share.map(self.downtime) ?? "")</small></td></tr>
            """
    }
}
