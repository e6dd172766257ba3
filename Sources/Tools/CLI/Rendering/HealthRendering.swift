internal import BanderaClientProtocol
internal import Service

/// The output formats of `bandera cluster health`.
enum HealthFormat: String, CaseIterable {
    case text, table, json, nagios, prometheus
}

/// Prints the health of a cluster.
enum HealthRendering {
    /// The results of the checks in a format.
    ///
    /// - Parameter nodes: empty if the cluster did not answer.
    static func text(
        _ health: ClusterHealthResponse,
        of nodes: [NodeStatus],
        in format: HealthFormat
    ) -> String {
        switch format {
        case .text, .table: self.document(health).rendered(.table)
        case .json: self.document(health).rendered(.json)
        case .nagios: self.nagios(health, nodes)
        case .prometheus: self.prometheus(health)
        }
    }

    private static func document(_ health: ClusterHealthResponse) -> Document {
        let table = Table(
            [.words("CHECK"), .words("STATUS"), .words("DETAILS")],
            rows: health.checks.map { [$0.name, $0.status.rawValue, $0.message] }
        )
        return Document(table: table, json: health)
    }

    /// One line, in which a vertical bar begins the performance data.
    private static func nagios(_ health: ClusterHealthResponse, _ nodes: [NodeStatus]) -> String {
        let problems = health.checks.filter { $0.status != .ok }.map(\.message)
        let summary = problems.isEmpty ? "all checks passed" : problems.joined(separator: "; ")
        var line = "BANDERA \(health.status.rawValue.uppercased()) - "
        line.unicodeScalars += Table.printable(summary).unicodeScalars.filter { $0 != "|" }
        if !nodes.isEmpty {
            let healthy = nodes.count { $0.health == .healthy }
            line += " | healthy_nodes=\(healthy);;;0;\(nodes.count)"
        }
        return line + "\n"
    }

    private static func prometheus(_ health: ClusterHealthResponse) -> String {
        let levels = "0 ok, 1 warning, 2 critical, 3 unknown."
        var text = PrometheusText()
        text.add("bandera_health_status", "Worst result: \(levels)", Double(health.status.code))
        text.add(
            "bandera_health_check_status",
            "Result of a check: \(levels)",
            by: "check",
            health.checks.map { ($0.name, Double($0.status.code)) }
        )
        return text.text
    }
}
