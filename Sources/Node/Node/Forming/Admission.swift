internal import BanderaTLS
internal import FoundationEssentials
internal import PeerProtocol
internal import Raft
internal import RaftStorage

/// How a node that waited with an empty data folder came into its cluster.
///
/// The file `member` keeps it, with the node's id. It is written before the log: without it, nodes
/// that restart before they have received the list of members could elect a leader among themselves.
enum Admission: String, Sendable {
    /// It formed the cluster, as its only voter.
    case founder
    /// It has asked to be added, and still has to ask for its vote.
    case learner
    case voter

    static let fileName = "member"
}

extension NodeConfiguration {
    /// The voters of a log that names none yet.
    var founders: [Member] {
        if self.join { return [] }
        return self.admission == .founder ? [self.local] : self.members
    }

    /// The certificates that may speak for a member.
    func certificatePolicy(of id: NodeID) -> PeerPolicy {
        self.group == nil
            ? .node(id.rawValue, cluster: self.cluster) : .anyNode(cluster: self.cluster)
    }

    /// Whether two ids belong to the same entry of the configuration.
    func isSamePlace(_ first: UInt64, _ second: UInt64) -> Bool {
        self.group == nil ? first == second : first % NodeGroup.idStep == second % NodeGroup.idStep
    }

    /// Takes over the id and the admission from the data folder, if it has them.
    mutating func readAdmission() throws(NodeError) {
        let path = "\(self.data)/\(Admission.fileName)"
        guard FileManager.default.fileExists(atPath: path) else { return }
        let text = String(
            decoding: FileManager.default.contents(atPath: path) ?? Data(),
            as: UTF8.self
        )
        let words = text.split(whereSeparator: \.isWhitespace).map(String.init)
        guard words.count == 2, let id = UInt64(words[0]),
            let admission = Admission(rawValue: words[1])
        else {
            throw NodeError(
                .storage,
                "\(path) is damaged or cannot be read: run this as the owner of the data folder"
            )
        }
        guard self.isSamePlace(id, self.node.rawValue) else {
            throw NodeError(
                .storage,
                "the data folder \(self.data) belongs to node \(id), not to \(self.local.name): "
                    + "give each node its own folder"
            )
        }
        self.adopt(admission, id: NodeID(id))
    }

    /// Records an admission in the data folder, durably.
    mutating func writeAdmission(_ admission: Admission, id: NodeID) throws(NodeError) {
        let folder = self.data
        let line = "\(id.rawValue) \(admission.rawValue)\n"
        try NodeError.wrapping {
            try PosixFileSystem().replace(Admission.fileName, in: folder, by: Array(line.utf8))
        }
        self.adopt(admission, id: id)
    }

    private mutating func adopt(_ admission: Admission, id: NodeID) {
        for index in self.members.indices where self.members[index].id == self.node {
            self.members[index].id = id
        }
        self.node = id
        self.admission = admission
        self.join = admission != .founder
    }
}
