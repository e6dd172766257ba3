internal import Node

/// The output formats of `bandera cluster health`.
enum HealthFormat: String, CaseIterable {
    case text, table, json, nagios, prometheus
}

/// Prints the health of a cluster.
enum HealthRendering {
    static func text(_ health: ClusterHealth, in format: HealthFormat) -> String {
        switch format {
        case .text, .table: self.document(health).rendered(.table)
        case .json: self.document(health).rendered(.json)
        case .nagios: self.nagios(health)
        case .prometheus: self.prometheus(health)
        }
    }

    private static func document(_ health: ClusterHealth) -> Document {
        let table = Table(
            [.words("CHECK"), .words("STATUS"), .words("DETAILS")],
            rows: health.checks.map { [$0.name, $0.level.name, $0.message] }
        )
        return Document(table: table, json: health)
    }

    /// One line, in which a vertical bar begins the performance data.
    private static func nagios(_ health: ClusterHealth) -> String {
        let problems = health.checks.filter { $0.level != .ok }.map(\.message)
        let summary = problems.isEmpty ? "all checks passed" : problems.joined(separator: "; ")
        var line = "BANDERA \(health.level.name.uppercased()) - "
        line.unicodeScalars += Table.printable(summary).unicodeScalars.filter { $0 != "|" }
        if !health.nodes.isEmpty {
            line += " | healthy_nodes=\(health.healthyCount);;;0;\(health.nodes.count)"
        }
        return line + "\n"
    }

    private static func prometheus(_ health: ClusterHealth) -> String {
        let levels = "0 ok, 1 warning, 2 critical, 3 unknown."
        var text = PrometheusText()
        text.add("bandera_health_status", "Worst result: \(levels)", Double(health.level.rawValue))
        text.add(
            "bandera_health_check_status",
            "Result of a check: \(levels)",
            by: "check",
            health.checks.map { ($0.name, Double($0.level.rawValue)) }
        )
        return text.text
    }
}
