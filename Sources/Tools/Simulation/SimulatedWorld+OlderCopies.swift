internal import PeerProtocol
internal import Raft

/// Everything of a node that outlasts its process, copied while the machine was off.
struct DiskCopy {
    let files: SimulatedFileSystem.Image
    let starts: UInt64
    let durable: ShadowLog
    let durableHardState: HardState
    let writing: [PersistBatch]
    let installing: SnapshotPosition?
    let recorded: RecordedState
    let installFile: SnapshotDescriptor?

    init(of node: SimulatedNode) {
        self.files = node.disk.image()
        self.starts = node.starts
        self.durable = node.durable
        self.durableHardState = node.durableHardState
        self.writing = node.writing
        self.installing = node.installing
        self.recorded = node.recorded
        self.installFile = node.installFile
    }

    func restore(to node: SimulatedNode) {
        node.disk.restore(self.files)
        node.starts = self.starts
        node.durable = self.durable
        node.durableHardState = self.durableHardState
        node.writing = self.writing
        node.installing = self.installing
        node.recorded = self.recorded
        node.recordedSince = [self.recorded]
        node.installFile = self.installFile
        node.incoming = nil
    }
}

/// Disks that go back in time: somebody restores an older copy of a data folder.
extension SimulatedWorld {
    /// Keeps a copy of the disk of a machine that is off, now and then.
    func maybeCopyDisk(of node: SimulatedNode) {
        guard self.parameters.faults.contains(.olderCopy), !node.isOlderCopy, !node.isDamaged,
            node.olderCopy == nil || self.happens(permille: 300)
        else { return }
        node.olderCopy = DiskCopy(of: node)
    }

    /// Replaces a disk by an older copy that lacks entries, if nothing is lost by it.
    ///
    /// The node must be refused by whoever remembers more of it. Until it has met one it is believed,
    /// and nobody could do better: so the copy lacks only what a majority of the others hold, and
    /// no vote.
    func restoreOlderCopy(_ index: Int) -> Bool {
        let node = self.nodes[index]
        let others = self.nodes.indices.filter { other in
            other != index && self.isSound(other) && self.nodes[other].durable.holdsAll(of: node)
        }
        guard let copy = node.olderCopy, copy.durable.end < node.durable.end,
            self.isQuorum(others), self.mayDamage,
            copy.durableHardState.term == node.durableHardState.term,
            copy.durableHardState.vote == node.durableHardState.vote,
            node.writing.allSatisfy({ $0.hardState == nil }), node.waiting.isEmpty
        else { return false }
        self.note("an older copy of the disk of node \(node.id) takes its place")
        self.endProcess(index, losesPower: true, operations: nil)
        copy.restore(to: node)
        node.isOlderCopy = true
        node.olderCopy = nil
        return true
    }
}

extension ShadowLog {
    /// Whether nothing would be lost with the disk of a node.
    fileprivate func holdsAll(of node: SimulatedNode) -> Bool {
        let end = node.durable.end
        guard self.end >= end else { return false }
        return end < self.baseIndex || self.term(at: end) == node.durable.lastTerm
    }
}
