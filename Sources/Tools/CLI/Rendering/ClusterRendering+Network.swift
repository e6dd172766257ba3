internal import BanderaClientProtocol
internal import Flags

/// The links, the timing and the backups of a cluster.
extension ClusterRendering {
    /// The lines that follow the table of nodes, problems first.
    static func details(_ status: StatusResponse) -> [String] {
        var lines = ["Answered by \(status.name(of: status.answeredBy)), as it sees the cluster."]
        if !status.drill.isEmpty { lines.append("A drill is running: \(status.drill).") }
        lines += status.findings.map { $0.text(in: .english) }
        lines += status.nodes.compactMap { self.network(of: $0, in: status) }
        if let backups = status.backupState { lines.append(backups.english) }
        return lines
    }

    /// `nil` without links.
    static func linkSummary(_ status: StatusResponse) -> String? {
        guard !status.links.isEmpty else { return nil }
        guard let longest = status.links.filter(\.isMeasured).map(\.roundTripMicroseconds).max()
        else { return "no link is known to be broken" }
        return "no link is known to be broken; the longest round trip is "
            + self.milliseconds(longest)
    }

    /// The timing of the node that answered; `nil` if it does not say.
    static func timingSummary(_ status: StatusResponse) -> String? {
        status.nodes.first { $0.id == status.answeredBy }?.timing.map(self.text)
    }

    private static func network(of node: NodeStatus, in status: StatusResponse) -> String? {
        guard let timing = node.timing else { return nil }
        let links = status.nodes.compactMap { other -> String? in
            guard let link = status.link(node.id, other.id) else { return nil }
            let state = link.isMeasured ? self.milliseconds(link.roundTripMicroseconds) : link.state
            return "\(status.name(of: other.id)) \(state)"
        }
        let trips = links.isEmpty ? "" : "round trip to \(links.joined(separator: ", ")); "
        return "Network of node \(node.id): \(trips)\(self.text(timing))."
    }

    private static func text(_ timing: NodeTiming) -> String {
        "heartbeat \(timing.heartbeatMilliseconds) ms, election timeout "
            + "\(timing.electionMilliseconds) ms (\(timing.isConfigured ? "configured" : "automatic"))"
    }

    private static func milliseconds(_ microseconds: UInt64) -> String {
        let tenths = microseconds / 100
        return tenths < 100 ? "\(tenths / 10).\(tenths % 10) ms" : "\(tenths / 10) ms"
    }
}
