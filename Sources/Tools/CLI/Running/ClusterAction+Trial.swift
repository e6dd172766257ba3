internal import BanderaClientProtocol

extension ClusterAction {
    /// Whether the action would change anything, according to the status of the cluster.
    ///
    /// The leader also checks whether the ID was used before and whether a learner has caught up.
    ///
    /// - Throws: if the leader would reject the action.
    func isNew(to status: StatusResponse, doing what: String) throws(CommandFailure) -> Bool {
        func refusal(_ reason: String, _ code: FailureCode? = nil) -> CommandFailure {
            CommandFailure(.failed, code: code, "\(what): \(reason)", next: Texts.nextNodeNotFound)
        }
        func member(_ id: UInt64) throws(CommandFailure) -> NodeStatus {
            guard let node = status.nodes.first(where: { $0.id == id }) else {
                throw refusal("node \(id) is not a member of the cluster", .notFound)
            }
            return node
        }
        switch self {
        case .add(let new):
            guard let known = status.nodes.first(where: { $0.id == new.id }) else { return true }
            guard known.clientAddress == new.clientAddress, known.peerAddress == new.peerAddress
            else { throw refusal("node \(new.id) is already a member, at \(known.peerAddress)") }
            return false
        case .promote(let id):
            return try member(id).role == .learner
        case .remove(let id):
            let isLast = try member(id).role != .learner && status.voters.count <= 1
            guard !isLast else {
                throw refusal("node \(id) is the only voter: add and promote another node first")
            }
            return true
        case .replace(let old, let new):
            _ = try member(old)
            guard try member(new).role == .learner else {
                throw refusal("node \(new) is not a learner: only a learner can replace a node")
            }
            return true
        case .transfer(let target?):
            guard try member(target).role != .learner else {
                throw refusal("node \(target) is a learner: only a voter can become the leader")
            }
            guard try member(target).health != .unreachable else {
                throw refusal("node \(target) is unreachable")
            }
            return status.leader != target
        case .transfer(nil):
            return true
        }
    }
}

extension StatusResponse {
    /// The nodes that count for the quorum.
    var voters: [NodeStatus] { self.nodes.filter { $0.role != .learner } }
}
