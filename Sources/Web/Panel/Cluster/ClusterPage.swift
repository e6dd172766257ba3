internal import BanderaClientProtocol
internal import Flags
internal import Gateway
internal import Markup

/// The nodes, their leader, and the drills.
struct ClusterPage: PanelPage {
    let context: PanelContext
    private let cluster: ClusterView
    private let drills: DrillList
    private let relays: RelaysSection
    /// `nil` unless the reader may see it.
    private let retention: Retention?

    init(_ context: PanelContext) async throws {
        self.context = context
        self.cluster = try await ClusterView(context)
        self.drills = await DrillList(context)
        self.relays = await RelaysSection(context)
        self.retention =
            context.may(RetentionAction.right)
            ? try? await context.ask(RetentionRequest()).retention : nil
    }

    var scripts: [String] { self.isOperator ? ["charts.js"] : [] }

    private var isOperator: Bool { self.context.may(.manageCluster) }

    var contents: HTML {
        let health = self.cluster.health
        let names = [
            self.say("Node", "Nodo"), self.say("Region", "Región"), self.say("Role", "Rol"),
            self.say("Health", "Salud"), self.say("Version", "Versión"),
        ]
        let figures: [String] =
            [
                self.say("Applied", "Aplicado"), self.say("Last heard", "Última señal"),
                self.say("Round trip", "Ida y vuelta"),
                self.say("Clock offset", "Desfase del reloj"),
            ] + (self.isOperator ? [self.say("Subscribers", "Suscriptores")] : [])
        let table: HTML = """
            <table class="nodes"><thead><tr>\(each: names, { "<th>\($0)</th>" })\
            \(each: figures, { "<th class=\"r\">\($0)</th>" })\
            <th><span class="sr">\(self.say("Action", "Acción"))</span></th></tr></thead>
            <tbody>\(each: self.cluster.nodes, self.row)</tbody></table>
            """
        return """
            \(self.cluster.verdict(health.level == .bad ? health.headline : health.census))
            \(each: health.status.findings, self.notice)
            <section aria-labelledby="nodes"><h2 id="nodes">\(self.say("Nodes", "Nodos"))</h2>
            \(HTML.scrolling(self.say("Nodes", "Nodos"), table))
            <p>\(health.status.formatState.text(in: self.format.language))</p>
            \(if: health.status.canFinalizeUpgrade, FinalizeUpgradeAction(context: self.context).control)</section>
            <div class="cols">\(PushChart(cluster: self.cluster).html)\(LeadershipSection(cluster: self.cluster).html)</div>
            <div class="cols">\(RegionUptimes(cluster: self.cluster).html)\(RegionsSection(cluster: self.cluster).html)</div>
            \(self.relays.html)
            \(self.retention.map(RetentionAction(context: self.context).section) ?? "")
            \(self.drills.html)
            \(NetworkSection(cluster: self.cluster).html)
            \(if: self.isOperator, TransferAction(context: self.context).dialog(self.successors))
            """
    }

    func download(_ name: String) async throws -> WebResponse? {
        switch name {
        case "nodes": self.cluster.table.download(as: name)
        case "drills": self.drills.table.download(as: name)
        default: nil
        }
    }

    private var successors: [NodeStatus] {
        self.cluster.nodes.filter { $0.role == .follower && $0.health == .healthy }
    }

    private func notice(_ finding: ClusterFinding) -> HTML {
        .notice(finding.isCritical ? .bad : .warn, "\(finding.text(in: self.format.language))")
    }

    private func row(_ node: NodeStatus) -> HTML {
        let isHeard = node.wasHeard && node.id != self.cluster.local?.id
        let subscribers = node.load.map { self.format.whole($0.subscribers) } ?? "–"
        let figures: [String] =
            [
                self.format.revision(Revision(node.applied)),
                isHeard
                    ? self.format.duration(
                        milliseconds: Int64(clamping: node.lastHeardMilliseconds)
                    )
                    : "–",
                self.cluster.milliseconds(to: node).map(self.format.latency) ?? "–",
                node.health == .unreachable
                    ? "–" : self.format.signed(Double(node.clockAheadMilliseconds)) + " ms",
            ] + (self.isOperator ? [subscribers] : [])
        let canTransfer = node.id == self.cluster.health.leader?.id && !self.successors.isEmpty
        let label = self.tell("Transfer…", "Transferir…")
        return """
            <tr id="node-\(String(node.id))"><th scope="row">\(node.name)</th>\
            <td>\(node.region) <small class="in">\(node.zone)</small></td>\
            <td>\(self.role(node))</td><td>\(self.cluster.state(of: node))</td>\
            <td>\(node.version.isEmpty ? "–" : node.version)</td>\
            \(each: figures, { "<td class=\"r num\">\($0)</td>" })<td class="r">\
            \(if: canTransfer, self.opener(label, dialog: "transfer", needs: .manageCluster))</td></tr>
            """
    }

    private func role(_ node: NodeStatus) -> HTML {
        switch node.role {
        case .leader: "<b class=\"lead\">\(icon: .flag)\(self.say("leader", "líder"))</b>"
        case .follower: self.tell("follower", "seguidor")
        case .candidate: self.tell("candidate", "candidato")
        case .learner: "learner"
        case .unknown: "–"
        }
    }
}
