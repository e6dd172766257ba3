internal import BanderaWire
internal import FlagStore
package import PeerProtocol
package import Raft

/// What the others said about themselves, and who was told that nobody listens to them.
struct Acquaintances: Sendable {
    struct Acquaintance: Sendable {
        var diskID: UInt64 = 0
        var introduction: Member?
    }

    private var met: [NodeID: Acquaintance] = [:]
    private var refusedAt: [NodeID: Tick] = [:]

    subscript(_ node: NodeID) -> Acquaintance? { self.met[node] }

    /// Remembers the latest that a node said.
    mutating func heard(_ node: NodeID, diskID: UInt64, introduction: Member?) {
        guard self.met[node] != nil || self.met.count < ReplicaLimits.strangersMax else { return }
        if diskID != 0 { self.met[node, default: Acquaintance()].diskID = diskID }
        if let introduction, introduction.id == node {
            self.met[node, default: Acquaintance()].introduction = introduction
        }
    }

    /// What a node said of itself is in the directory, or older than what is.
    mutating func forgetIntroduction(of node: NodeID) { self.met[node]?.introduction = nil }

    /// Whether a node may be told again that it is refused.
    mutating func mayRefuse(_ node: NodeID, now: Tick) -> Bool {
        if let last = self.refusedAt[node] {
            guard now >= last + ReplicaLimits.refusalIntervalMilliseconds else { return false }
        } else if self.refusedAt.count >= ReplicaLimits.strangersMax {
            return false
        }
        self.refusedAt[node] = now
        return true
    }
}

// MARK: - Who is listened to

extension Replica {
    /// Whether a batch counts; if not, its sender is told why, now and then.
    ///
    /// A node that lost its disk has forgotten its votes and its acknowledgements: under its old id
    /// it could vote twice or bring down what it acknowledged. So the id is tied to the disk.
    /// The same goes for a disk that was replaced by an older copy of itself.
    mutating func admits(_ batch: PeerBatch, from peer: NodeID, now: Tick) -> Bool {
        guard let reason = self.refusalReason(batch, from: peer) else { return true }
        // Of all other clusters, only a successor calls this node retired.
        if reason == .otherCluster, let refusal = batch.refusal, self.isAddressed(by: refusal),
            [.superseded, .retired].contains(refusal.reason)
        {
            self.halt(.superseded(saidBy: peer))
            return false
        }
        if self.acquaintances.mayRefuse(peer, now: now) {
            self.outboxes.add(
                PeerRefusal(
                    node: peer,
                    diskID: batch.diskID,
                    reason: reason,
                    incarnation: batch.start?.incarnation ?? 0
                ),
                to: peer
            )
        }
        return false
    }

    private mutating func refusalReason(
        _ batch: PeerBatch,
        from peer: NodeID
    ) -> PeerRefusal.Reason? {
        if self.isForeign(batch) {
            return self.store.cluster.supersedes(batch.clusterID) ? .superseded : .otherCluster
        }
        if self.cluster.isRetired(peer) {
            // The members of a recovered cluster start from a snapshot, which has its id.
            if batch.clusterID == 0, !self.store.cluster.recoveries.isEmpty { return .superseded }
            // A leader that was removed still has to hand over to somebody.
            return self.raft.leader == peer ? nil : .retired
        }
        let diskID = batch.diskID
        let recorded = self.cluster.committedDirectory[peer]?.diskID ?? 0
        // 0 comes from a version that has no disk identities.
        if recorded != 0, diskID != 0, recorded != diskID { return .otherDisk }
        // Neither does every version count its starts.
        guard let start = batch.start else { return nil }
        return self.starts.admit(start, of: peer, diskID: diskID) ? nil : .olderCopy
    }

    /// Whether a batch is from another cluster, where equal terms and indexes name other entries.
    private func isForeign(_ batch: PeerBatch) -> Bool {
        let own = self.store.cluster.id
        return own != 0 && batch.clusterID != 0 && own != batch.clusterID
    }

    /// Whether the sender of a batch goes on in a second cluster; one that this cluster has replaced is told to halt.
    package func isFromSecondCluster(_ batch: PeerBatch) -> Bool {
        batch.refusal?.reason == .otherCluster && !self.store.cluster.supersedes(batch.clusterID)
    }

    /// Whether a refusal is about this process.
    private func isAddressed(by refusal: PeerRefusal) -> Bool {
        let own = self.configuration.local
        return refusal.node == own.id && refusal.diskID == own.diskID
            && (refusal.incarnation == 0 || refusal.incarnation == self.configuration.incarnation)
    }

    /// A peer does not listen to this node, and says why.
    mutating func takeRefusal(_ refusal: PeerRefusal, from peer: NodeID) {
        guard self.isAddressed(by: refusal) else { return }
        switch refusal.reason {
        case .retired: self.halt(.removed)
        case .superseded: self.halt(.superseded(saidBy: peer))
        case .otherDisk: self.halt(.otherDisk(saidBy: peer))
        case .olderCopy: self.halt(.olderCopy(saidBy: peer))
        // Each may be sound. Whoever called the other has to decide.
        case .otherCluster: break
        }
    }

    /// Whether this node itself knows that it was removed.
    ///
    /// A leader goes on until it has stepped down.
    mutating func haltIfRemoved() {
        guard self.raft.role != .leader, self.cluster.isRetired(self.configuration.local.id)
        else { return }
        self.halt(.removed)
    }

    /// Does nothing any more, and says so to everybody who waits.
    mutating func halt(_ reason: HaltReason) {
        guard self.haltReason == nil else { return }
        self.haltReason = reason
        self.failEverything(Status.halted(reason))
    }

    private mutating func failEverything(_ status: Status) {
        for call in self.pending.keys.sorted() { self.giveUp(call, status) }
        self.waiting = []
        for call in self.routed.keys.sorted() {
            self.replies.append(Reply(call: call, result: .routeUnavailable))
        }
        self.routed = [:]
        for call in self.reads.removeAll() {
            self.replies.append(Reply(call: call, result: .failed(status)))
        }
        for call in self.administrations.keys.sorted() {
            self.replies.append(Reply(call: call, result: .failed(status)))
        }
        self.administrations = [:]
    }
}

// MARK: - What the directory says

extension Replica {
    /// As the leader, writes down what the members said about themselves: the disks of those whose
    /// disk is not known yet, and where they are if they moved.
    mutating func maintainDirectory(now: Tick) {
        guard self.raft.role == .leader, self.job == nil, self.raft.transferTarget == nil,
            self.cluster.membership == self.cluster.committed,
            !self.cluster.membership.configuration.isJoint
        else { return }
        var directory = self.describedDirectory()
        var changed = self.cluster.membership.configuration.members.last {
            directory[$0] != self.cluster.directory[$0]
        }
        changed = self.recordStarts(in: &directory) ?? changed
        guard let changed else { return }
        // Refused for now, it is tried again at the next occasion.
        _ = self.raft.changeMembership(
            MembershipChange([.update(changed)]),
            context: directory.encode(using: self.arena),
            now: now
        )
    }

    /// The directory with all members as they describe themselves.
    ///
    /// Whoever would get another one's name or address stays as recorded. All are compared as they will
    /// be, not as they were: two nodes may change places.
    private func describedDirectory() -> Directory {
        let members = self.cluster.membership.configuration.members
        var ignored: [NodeID] = []
        while true {
            var directory = self.cluster.directory
            for id in members {
                let member = self.description(of: id, isHeeded: !ignored.contains(id))
                if let member { directory.put(member) }
            }
            let wrong = members.first { id in
                guard !ignored.contains(id), let member = directory[id] else { return false }
                return directory.conflict(of: member) != nil
            }
            guard let wrong else { return directory }
            ignored.append(wrong)
        }
    }

    /// A member as it describes itself, if it is heeded, with the disk that was recorded first.
    private func description(of id: NodeID, isHeeded: Bool) -> Member? {
        let recorded = self.cluster.directory[id]
        let own = self.configuration.local
        let said = id == own.id ? own : self.acquaintances[id]?.introduction
        let heeded = said.flatMap { isHeeded && $0.fitsProtocol ? $0 : nil }
        guard var member = heeded ?? recorded else { return nil }
        let known = recorded?.diskID ?? 0
        let heard = id == own.id ? own.diskID : self.acquaintances[id]?.diskID ?? 0
        member.diskID = known != 0 ? known : heard
        member.starts = recorded?.starts ?? 0
        member.position = recorded?.position ?? .zero
        member.incarnation = recorded?.incarnation ?? 0
        return member
    }
}

extension Directory {
    /// Another member that has the same name or address; `nil` if there is none.
    func conflict(of member: Member) -> (other: Member, what: String)? {
        for other in self.members where other.id != member.id {
            if !member.name.isEmpty, other.name == member.name { return (other, "name") }
            if !member.peerAddress.isEmpty, other.peerAddress == member.peerAddress {
                return (other, "peer address")
            }
            if !member.clientAddress.isEmpty, other.clientAddress == member.clientAddress {
                return (other, "client address")
            }
        }
        return nil
    }

    /// What a node adds to its election timeouts, so that one of higher priority is elected before
    /// it: the shell sets `RaftConfiguration.electionDelay` to this at start.
    package func electionDelay(of id: NodeID) -> UInt64 {
        let highest = self.members.map(\.priority).max() ?? 0
        let missing = UInt64(highest - min(highest, self[id]?.priority ?? highest))
        let (delay, overflow) = missing.multipliedReportingOverflow(
            by: ReplicaLimits.priorityDelayMilliseconds
        )
        return overflow
            ? ReplicaLimits.priorityDelayMillisecondsMax
            : min(delay, ReplicaLimits.priorityDelayMillisecondsMax)
    }
}

extension Status {
    static func halted(_ reason: HaltReason) -> Status {
        Status(
            code: .unavailable,
            message: "\(reason); nothing was written; try another node",
            detail: ErrorDetail(reason: .nodeHalted)
        )
    }
}
