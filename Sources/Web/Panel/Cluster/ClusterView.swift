internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// The health and the regions of the cluster, for the overview and the cluster page.
struct ClusterView: PanelView {
    let context: PanelContext
    let health: ClusterHealth
    private let roundTrips: [RoundTrip]

    init(_ context: PanelContext) async throws {
        self.context = context
        self.health = ClusterHealth(
            status: try await context.ask(StatusRequest()),
            language: context.format.language
        )
        // A node that is cut off does not answer this.
        self.roundTrips = (try? await context.ask(TopologyRequest()))?.roundTrips ?? []
    }

    var nodes: [NodeStatus] { self.health.status.nodes }
    /// The node that serves the page.
    var local: NodeStatus? { self.nodes.first { $0.id == self.health.status.answeredBy } }

    /// The round trip from the node that serves the page.
    func milliseconds(to node: NodeStatus) -> Double? {
        guard node.health != .unreachable else { return nil }
        return self.roundTrips.first { $0.to == node.id }.map { Double($0.microseconds) / 1_000 }
    }

    /// The first sentence of a page, with the nodes that cause a problem.
    func verdict(_ headline: String, lead: String = "") -> HTML {
        let level = self.health.level.rawValue
        let reasons = self.health.unhealthy.prefix(PanelLimits.highlightsMax).map { node -> HTML in
            """
            <a href="\(self.link(.cluster))#node-\(String(node.id))">\(node.name)</a> (\(node.region)) \
            \(self.say("is", "está")) \(self.health.state(of: node)).\(" ")
            """
        }
        let problems = self.health.status.findings.prefix(PanelLimits.highlightsMax).map {
            $0.problem.text(in: self.health.language) + " "
        }
        return """
            <section class="now \(level)" aria-labelledby="health">\(icon: PanelIcon(rawValue: level) ?? .warn)
            <div><h1 id="health">\(headline)</h1><p>\(lead)\(reasons)\(problems.joined())\(self.health.consequence)</p></div></section>
            """
    }

    /// The state of a node with its icon.
    func state(of node: NodeStatus) -> HTML {
        let icon: PanelIcon =
            node.health == .healthy ? .good : node.health == .unreachable ? .bad : .warn
        return
            "<span class=\"state \(icon.rawValue)\">\(icon: icon)\(self.health.state(of: node))</span>"
    }

    /// The download `nodes`.
    var table: CSVTable {
        CSVTable(
            columns: [
                "id", "name", "region", "zone", "role", "health", "applied", "round_trip_ms",
            ],
            rows: self.nodes.map { node in
                [
                    String(node.id), node.name, node.region, node.zone, "\(node.role)",
                    "\(node.health)", String(node.applied),
                    self.milliseconds(to: node)?.description ?? "",
                ]
            }
        )
    }
}
