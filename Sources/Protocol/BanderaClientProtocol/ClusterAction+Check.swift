package import BanderaWire

extension ClusterAction {
    /// Whether the action would change anything in a cluster of these members.
    ///
    /// The leader also checks the quorum, whether the ID was used before and whether a learner has caught up.
    ///
    /// - Throws: if the leader would reject the action.
    package func isNew(to nodes: [NodeStatus], leader: UInt64?) throws(Status) -> Bool {
        func refusal(_ code: StatusCode, _ reason: ErrorReason, _ message: String) -> Status {
            Status(code: code, message: message, detail: ErrorDetail(reason: reason))
        }
        func member(_ id: UInt64) throws(Status) -> NodeStatus {
            guard let node = nodes.first(where: { $0.id == id }) else {
                throw refusal(.notFound, .unknownNode, "node \(id) is not a member of the cluster")
            }
            return node
        }
        switch self {
        case .add(let new):
            guard let known = nodes.first(where: { $0.id == new.id }) else { return true }
            guard known.clientAddress == new.clientAddress, known.peerAddress == new.peerAddress
            else {
                throw refusal(
                    .alreadyExists,
                    .nodeExists,
                    "node \(new.id) is already a member, at \(known.peerAddress)"
                )
            }
            return false
        case .promote(let id):
            return try member(id).role == .learner
        case .remove(let id):
            let isLast = try member(id).role != .learner && nodes.voters.count <= 1
            guard !isLast else {
                throw refusal(
                    .failedPrecondition,
                    .lastVoter,
                    "node \(id) is the only voter: add and promote another node first"
                )
            }
            return true
        case .replace(let old, let new):
            _ = try member(old)
            guard try member(new).role == .learner else {
                throw refusal(
                    .failedPrecondition,
                    .notALearner,
                    "node \(new) is not a learner: only a learner can replace a node"
                )
            }
            return true
        case .transfer(let target?):
            guard try member(target).role != .learner else {
                throw refusal(
                    .failedPrecondition,
                    .notAVoter,
                    "node \(target) is a learner: only a voter can become the leader"
                )
            }
            guard try member(target).health != .unreachable else {
                throw refusal(.failedPrecondition, .nodeSilent, "node \(target) is unreachable")
            }
            return leader != target
        case .transfer(nil):
            return true
        }
    }
}

extension CheckRemovalRequest {
    /// `nil` if the action removes no node, or names the successor 0, which no node has as its ID.
    package init?(_ action: ClusterAction) {
        switch action {
        case .add, .promote, .transfer, .replace(_, with: 0): return nil
        case .remove(let id): self.init(id: id)
        case .replace(let id, let successor): self.init(id: id, successor: successor)
        }
    }

    /// The action to check.
    package var action: ClusterAction {
        self.successor == 0 ? .remove(self.id) : .replace(self.id, with: self.successor)
    }
}

extension CheckRemovalResponse {
    /// The warning that a removal would leave the raw events of a node behind.
    package static func warning(ofEventsOn node: UInt64) -> String {
        "node \(node) cannot be reached, so any raw events that only it has would be lost"
    }
}

extension [NodeStatus] {
    /// The nodes that count for the quorum.
    package var voters: [NodeStatus] { self.filter { $0.role != .learner } }
}
