internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Raft

/// What is remembered of the starts and the disks of all nodes; see ``StartRecords``.
extension Replica {
    /// Begins with this node's own start, and with what its log says of the others.
    mutating func beginStartRecords(_ own: ProcessStart?) {
        self.starts.learn(self.cluster.committedDirectory)
        guard let own else { return }
        let local = self.configuration.local
        _ = self.starts.admit(own, of: local.id, diskID: local.diskID)
    }

    /// As the leader, takes note of how much of what is committed each disk holds.
    ///
    /// MUST follow every input that may commit something: the next one may depose this node, and
    /// then the core forgets what was acknowledged to it.
    mutating func notePositions() {
        guard self.raft.role == .leader else { return }
        let commit = self.raft.commit
        self.starts.note(min(commit, self.raft.stable), on: self.configuration.local.id)
        for peer in self.raft.progress {
            self.starts.note(min(commit, peer.match), on: peer.id)
        }
    }

    /// Writes down who started anew, so that nodes that restart learn it from their logs.
    ///
    /// Returns one of those, or `nil`: how far the disks are is written along, but it is no reason
    /// for an entry of its own.
    func recordStarts(in directory: inout Directory) -> NodeID? {
        guard self.store.cluster.format >= FormatLevel.epochs else { return nil }
        var started: NodeID?
        for id in self.cluster.membership.configuration.members {
            guard var member = directory[id], let record = self.starts[id] else { continue }
            if record.number > member.starts {
                member.starts = record.number
                member.incarnation = record.incarnation
                started = id
            }
            member.position = max(member.position, record.position)
            directory.put(member)
        }
        return started
    }
}

extension ProcessStart {
    /// The start of this process; `nil` where starts are not counted.
    init?(_ configuration: ReplicaConfiguration, last: LogPosition) {
        guard configuration.startNumber > 0 else { return nil }
        self.init(
            number: configuration.startNumber,
            incarnation: configuration.incarnation,
            lastIndex: last.index
        )
    }
}
