internal import BanderaClientProtocol
internal import Flags
internal import Operations

/// The links, the timing, the backups and the format level of a cluster.
extension ClusterRendering {
    /// The lines that follow the table of nodes, problems first.
    static func details(_ status: StatusResponse) -> [String] {
        var lines = ["Answered by \(status.name(of: status.answeredBy)), as it sees the cluster."]
        if !status.drill.isEmpty { lines.append("A drill is running: \(status.drill).") }
        lines += status.findings.map { $0.text(in: .english) }
        lines += status.nodes.compactMap { self.network(of: $0, in: status) }
        if let backups = status.backupState { lines.append(backups.english) }
        return lines + [status.formatState.english]
    }

    private static func network(of node: NodeStatus, in status: StatusResponse) -> String? {
        guard let timing = node.timing else { return nil }
        let links = status.nodes.compactMap { other -> String? in
            guard let link = status.link(node.id, other.id) else { return nil }
            let state = link.isMeasured ? link.roundTripText : link.state
            return "\(status.name(of: other.id)) \(state)"
        }
        let trips = links.isEmpty ? "" : "round trip to \(links.joined(separator: ", ")); "
        return "Network of node \(node.id): \(trips)\(timing.text)."
    }
}
