internal import BanderaClientProtocol
internal import Operations

/// The status of the cluster at one refresh of `cluster top`.
struct TopSample {
    let status: StatusResponse
    let time: ContinuousClock.Instant

    /// The summary and the table of nodes, with rates since the previous sample.
    func text(after previous: TopSample?) -> String {
        let nodes = self.status.nodes
        let commit = nodes.map(\.commit).max() ?? 0
        let table = Table(
            [
                .numbers("NODE"), .words("REGION"), .words("ROLE"), .words("HEALTH"),
                .numbers("APPLIED"), .numbers("LAG"), .numbers("ENTRIES/S"), .numbers("CLOCK"),
                .words("NAME"),
            ],
            rows: nodes.map { node in
                let figures = [
                    String(node.applied), String(commit - min(commit, node.applied)),
                    self.rate(of: node, after: previous), "\(node.clockAheadMilliseconds) ms",
                ]
                return [
                    String(node.id), node.region, node.role.rawValue, node.healthText,
                ]
                    + figures.map { node.isReporting ? $0 : "-" } + [node.name]
            }
        )
        let leader = self.status.leader.map { "node \($0)" } ?? "NONE"
        let lines = [
            "Cluster: \(self.status.cluster), as seen by node \(self.status.answeredBy)",
            "Leader:  \(leader), term \(nodes.map(\.term).max() ?? 0), commit \(commit)",
            "Quorum:  \(self.quorum)", "", table.text,
        ]
        return (lines + self.status.clockWarnings).joined(separator: "\n")
    }

    private var quorum: String {
        let voters = self.status.nodes.voters
        let reachable = voters.count { $0.isReporting }
        let spare = reachable - (voters.count / 2 + 1)
        let count = "\(reachable) of \(voters.count) voters reachable"
        return spare < 0 ? "LOST, \(count)" : "\(count), failure tolerance \(spare)"
    }

    private func rate(of node: NodeStatus, after previous: TopSample?) -> String {
        guard let previous, previous.time < self.time,
            let before = previous.status.nodes.first(where: { $0.id == node.id }),
            before.isReporting, before.applied <= node.applied
        else { return "-" }
        let seconds = previous.time.duration(to: self.time) / .seconds(1)
        let rate = Double(node.applied - before.applied) / seconds
        return UInt64(exactly: rate.rounded()).map { String($0) } ?? "-"
    }
}

extension NodeStatus {
    /// Whether the figures of the node are current.
    var isReporting: Bool { self.health == .healthy || self.health == .lagging }
}
