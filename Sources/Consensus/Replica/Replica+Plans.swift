internal import BanderaWire
internal import Flags
internal import PeerProtocol
internal import Raft

/// What a change of the cluster amounts to.
struct ChangePlan {
    let change: MembershipChange
    let directory: Directory
}

/// Which changes of the cluster are sensible.
extension Replica {
    /// What to ask the core for, or why a change is refused and what to do instead.
    func plan(
        _ change: AdministrationChange,
        now: Tick
    ) throws(AdministrationRefusal) -> ChangePlan {
        var directory = self.cluster.directory
        let configuration = self.cluster.membership.configuration
        let voters = configuration.quorum.incoming.voters
        switch change {
        case .add(let member):
            try self.check(member, configuration)
            directory.put(member)
            return ChangePlan(
                change: MembershipChange([.addLearner(member.id)]),
                directory: directory
            )
        case .promote(let node):
            try self.checkIsMember(node, configuration)
            try self.checkFormat(of: node)
            try self.checkQuorum(of: voters + [node], now: now)
            return ChangePlan(
                change: MembershipChange([.addVoter(node)]),
                directory: directory
            )
        case .remove(let node):
            try self.checkIsMember(node, configuration)
            try self.checkRetirement()
            if voters.contains(node) {
                try self.checkQuorum(of: voters.filter { $0 != node }, now: now)
            }
            directory.retire(node)
            return ChangePlan(change: MembershipChange([.remove(node)]), directory: directory)
        case .replace(let old, let new):
            try self.checkIsMember(old, configuration)
            try self.checkIsMember(new, configuration)
            try self.checkRetirement()
            guard old != new else {
                throw AdministrationRefusal(
                    .invalidArgument,
                    .sameNode,
                    "a node cannot replace itself; add the new one under an id of its own"
                )
            }
            guard !voters.contains(new) else {
                throw AdministrationRefusal(
                    .failedPrecondition,
                    .notALearner,
                    "node \(new.rawValue) is not a learner: only a learner can take a node's place; to "
                        + "take node \(old.rawValue) out without a successor, remove it"
                )
            }
            let others = voters.filter { $0 != old && $0 != new }
            try self.checkQuorum(of: others + [new], now: now)
            directory.retire(old)
            return ChangePlan(
                change: MembershipChange(
                    [.addVoter(new), .remove(old)],
                    transition: .joint(autoLeave: true)
                ),
                directory: directory
            )
        case .transfer:
            preconditionFailure("a transfer changes no configuration")
        }
    }

    private func check(
        _ member: Member,
        _ configuration: Configuration
    ) throws(AdministrationRefusal) {
        let id = member.id.rawValue
        guard id != 0, !member.name.isEmpty, member.fitsProtocol else {
            throw AdministrationRefusal(
                .invalidArgument,
                .invalidMember,
                "a node needs an id above 0, a name, and texts of at most "
                    + "\(PeerProtocolLimits.memberNameBytesMax) bytes"
            )
        }
        guard !self.cluster.directory.isRetired(member.id) else {
            throw AdministrationRefusal(
                .failedPrecondition,
                .nodeRetired,
                "node \(id) was removed from this cluster, and ids are never used again; add the "
                    + "machine under a new id, with an empty data folder"
            )
        }
        guard !configuration.contains(member.id) else {
            throw AdministrationRefusal(
                .alreadyExists,
                .nodeExists,
                "node \(id) belongs to the cluster already, with another name or address; it "
                    + "changes those itself when it is restarted with its new configuration"
            )
        }
        if let (other, what) = self.cluster.directory.conflict(of: member) {
            throw AdministrationRefusal(
                .alreadyExists,
                .duplicate,
                "node \(other.id.rawValue) has the same \(what); choose another, or remove that "
                    + "node first"
            )
        }
    }

    private func checkIsMember(
        _ node: NodeID,
        _ configuration: Configuration
    ) throws(AdministrationRefusal) {
        guard !configuration.contains(node) else { return }
        if self.cluster.directory.isRetired(node) {
            throw AdministrationRefusal(
                .failedPrecondition,
                .nodeRetired,
                "node \(node.rawValue) was removed from this cluster; add the machine under a new "
                    + "id"
            )
        }
        throw AdministrationRefusal(.notFound, .unknownNode, .unknownNode(node.rawValue))
    }

    private func checkFormat(of node: NodeID) throws(AdministrationRefusal) {
        guard self.isOlderBuild(node) else { return }
        throw AdministrationRefusal(
            .failedPrecondition,
            .olderBuild,
            "node \(node.rawValue) runs an older release that cannot read the cluster's log; install "
                + "the release that the other nodes run"
        )
    }

    private func checkRetirement() throws(AdministrationRefusal) {
        guard self.cluster.directory.retired.count < PeerProtocolLimits.retiredMax else {
            throw AdministrationRefusal(
                .resourceExhausted,
                .tooManyRetired,
                "the cluster remembers \(PeerProtocolLimits.retiredMax) removed nodes, and no more"
            )
        }
    }

    /// Neither before nor after a change may the cluster hang on a node that does not answer.
    private func checkQuorum(of voters: [NodeID], now: Tick) throws(AdministrationRefusal) {
        guard !voters.isEmpty else {
            throw AdministrationRefusal(
                .failedPrecondition,
                .lastVoter,
                "it is the last voter: nobody would be left to decide; add and promote another "
                    + "node first"
            )
        }
        let current = self.cluster.membership.configuration.quorum.incoming
        for quorum in [current, MajorityQuorum(voters)] {
            let silent = quorum.voters.filter { !self.isHealthy($0, now: now) }
            guard quorum.voters.count - silent.count >= quorum.size else {
                let names = silent.map { "\($0.rawValue)" }.joined(separator: ", ")
                throw AdministrationRefusal(
                    .failedPrecondition,
                    .quorumAtRisk,
                    "of \(quorum.voters.count) voters \(quorum.size) must answer, but nodes "
                        + "\(names) do not; start them again, or remove them first"
                )
            }
        }
    }

    /// Whether leadership can be handed to a node without a noticeable pause.
    func checkTransfer(to target: NodeID, now: Tick) throws(AdministrationRefusal) {
        let configuration = self.cluster.membership.configuration
        try self.checkIsMember(target, configuration)
        guard configuration.quorum.incoming.voters.contains(target) else {
            throw AdministrationRefusal(
                .failedPrecondition,
                .notAVoter,
                .notAVoter(target.rawValue)
            )
        }
        guard self.isHealthy(target, now: now), let lag = self.lag(of: target) else {
            throw AdministrationRefusal(.unavailable, .nodeSilent, .nodeSilent(target.rawValue))
        }
        guard !self.isDiskFull(of: target) else {
            throw AdministrationRefusal(
                .failedPrecondition,
                .diskFull,
                .nodeDiskFull(target.rawValue)
            )
        }
        // It would hand leadership straight back.
        if let link = self.brokenLink(of: target), self.connectivity.reachesEverybody(self.raft.id)
        {
            let peer = link.first == target ? link.second : link.first
            throw AdministrationRefusal(
                .failedPrecondition,
                .linkBroken,
                .linkBroken(target.rawValue, peer.rawValue)
            )
        }
        guard lag <= ReplicaLimits.transferLagEntriesMax else {
            throw AdministrationRefusal(
                .failedPrecondition,
                .nodeBehind,
                .nodeLagging(target.rawValue, lag, ReplicaLimits.transferLagEntriesMax)
            )
        }
    }

    /// Whether a node answers, as this one sees it.
    func isHealthy(_ node: NodeID, now: Tick) -> Bool {
        if node == self.configuration.local.id { return true }
        guard let link = self.links[node], link.isUp, let heard = link.lastHeard else {
            return false
        }
        return now <= heard + ReplicaLimits.vitalsFreshMillisecondsMax
    }

    /// How many of the leader's entries a follower lacks; `nil` while that is not known.
    func lag(of node: NodeID) -> UInt64? {
        guard let progress = self.raft.progress(of: node), progress.state == .replicate else {
            return nil
        }
        let last = self.raft.last.index.rawValue
        return last - min(last, progress.match.rawValue)
    }
}

extension AdministrationRefusal {
    /// The core's reason in words; `nil` when it will be gone in a moment.
    init?(_ refusal: MembershipRefusal) {
        switch refusal {
        case .joint, .notJoint, .pending, .leaderNotReady, .transferring: return nil
        case .noVoters:
            self.init(.failedPrecondition, .lastVoter, "nobody would be left to decide")
        case .severalVoters:
            self.init(.internal, .severalVoters, "several voters cannot change at once")
        case .tooManyMembers:
            self.init(
                .resourceExhausted,
                .tooManyMembers,
                "a cluster has at most \(RaftLimits.membersMax) members; remove one first"
            )
        case .contextTooLarge:
            self.init(
                .resourceExhausted,
                .directoryTooLarge,
                "the names and addresses of all members are too long together"
            )
        case .notLearner(let node):
            self.init(
                .failedPrecondition,
                .notALearner,
                "node \(node.rawValue) must be a learner first: `bandera cluster add` it, and wait "
                    + "until it has caught up"
            )
        case .notCaughtUp(let node, let match, let last):
            self.init(
                .failedPrecondition,
                .notCaughtUp,
                "node \(node.rawValue) has \(match.rawValue) of \(last.rawValue) entries; wait "
                    + "until it has caught up, and try again"
            )
        }
    }
}
