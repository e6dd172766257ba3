internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Views

/// The health and the regions of the cluster, for the overview and the cluster page.
struct ClusterView: PanelView {
    let context: PanelContext
    let health: ClusterHealth
    /// `nil` before the cluster has measured any, and for a caller who is limited to one environment.
    let uptime: Uptime?
    private let roundTrips: [RoundTrip]

    /// - Parameter overview: that of the organization, if the page has read it already.
    init(_ context: PanelContext, overview: OverviewResponse? = nil) async throws {
        self.context = context
        var overview = overview
        if overview == nil,
            context.store.permits(PanelSection.overview.method(in: context.environment))
        {
            overview = try? await context.ask(
                OverviewRequest(organization: context.organization?.id ?? "")
            )
        }
        self.uptime = overview?.uptime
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

    /// The period of `uptime`.
    var period: String {
        guard let uptime = self.uptime else { return "" }
        return uptime.isPartial
            ? self.say("since ", "desde el ") + self.format.moment(uptime.cluster.since)
            : self.say("last 30 days", "últimos 30 días")
    }

    /// The round trip from the node that serves the page.
    func milliseconds(to node: NodeStatus) -> Double? {
        guard node.health != .unreachable else { return nil }
        return self.roundTrips.first { $0.to == node.id }.map { Double($0.microseconds) / 1_000 }
    }

    /// The first sentence of an overview: a problem of the cluster, else `warning`, else that all is well.
    func verdict(unless warning: String?) -> HTML {
        guard self.health.level == .good else { return self.verdict(self.health.headline) }
        return self.verdict(
            warning ?? self.health.headline,
            lead: "\(self.health.census). ",
            isWarning: warning != nil
        )
    }

    /// The first sentence of a page, with the nodes that cause a problem.
    func verdict(_ headline: String, lead: String = "", isWarning: Bool = false) -> HTML {
        let level = (isWarning ? .warn : self.health.level).rawValue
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
