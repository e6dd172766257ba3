internal import BanderaClientProtocol

extension ClusterAction {
    /// Why the action must wait; `nil` if it can be sent.
    ///
    /// An unknown node is no obstacle: the leader rejects the action at once.
    func obstacle(before status: StatusResponse, commit: UInt64) -> String? {
        guard status.leader != nil else { return Self.noLeader }
        if case .add = self { return nil }
        return status.nodes.first { $0.id == self.requiredNode }?.obstacle(
            applying: commit,
            else: "has not caught up"
        )
    }

    /// Why the committed action is not in effect yet; `nil` if it is.
    func obstacle(after status: StatusResponse, revision: UInt64) -> String? {
        guard status.leader != nil else { return Self.noLeader }
        for node in status.nodes {
            if node.id == self.leavingNode { return "node \(node.id) is still a member" }
            guard node.isReporting || node.id == self.requiredNode else { continue }
            if let obstacle = node.obstacle(
                applying: revision,
                else: "is still applying the change"
            ) {
                return obstacle
            }
        }
        guard case .transfer = self else { return nil }
        // A transfer may be over before the nodes have reported their new roles.
        let leaders = status.nodes.filter { $0.role == .leader }.map(\.id)
        return leaders == [status.leader] ? nil : "the nodes have not reported the new leader yet"
    }

    private static let noLeader = "the cluster has no leader"

    private var requiredNode: UInt64? {
        switch self {
        case .add(let member): member.id
        case .promote(let id), .replace(_, let id): id
        case .transfer(let id): id
        case .remove: nil
        }
    }
}

extension NodeStatus {
    fileprivate func obstacle(applying index: UInt64, else delay: String) -> String? {
        guard self.isReporting else { return "node \(self.id) is unreachable" }
        if self.condition == .diskFull { return "the disk of node \(self.id) is full" }
        if self.snapshotBytes > 0 { return "node \(self.id) is receiving a snapshot" }
        let isReady = self.health == .healthy && self.applied >= index
        return isReady ? nil : "node \(self.id) \(delay)"
    }
}
