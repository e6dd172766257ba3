package import Raft

/// One node of the cluster: who it is, where it is and where it can be reached.
package struct Member: Hashable, Sendable {
    package var id: NodeID
    package var name: String
    package var region: String
    package var zone: String
    /// `host:port` of the listener that other nodes dial.
    package var peerAddress: String
    /// `host:port` of the listener that clients dial.
    package var clientAddress: String
    /// Who should lead: the higher, the rather.
    package var priority: UInt32
    /// The random identity of its disk; 0 while it is not known.
    package var diskID: UInt64
    /// The number of its last start that the cluster knows of; 0 when none was counted.
    package var starts: UInt64
    /// An index that was committed and on its disk by then.
    package var position: LogIndex
    /// Which process that start was of, as its ``ProcessStart`` names it.
    package var incarnation: UInt64

    package init(
        id: NodeID,
        name: String,
        region: String,
        zone: String,
        peerAddress: String,
        clientAddress: String,
        priority: UInt32 = 0,
        diskID: UInt64 = 0,
        starts: UInt64 = 0,
        position: LogIndex = .zero,
        incarnation: UInt64 = 0
    ) {
        self.id = id
        self.name = name
        self.region = region
        self.zone = zone
        self.peerAddress = peerAddress
        self.clientAddress = clientAddress
        self.priority = priority
        self.diskID = diskID
        self.starts = starts
        self.position = position
        self.incarnation = incarnation
    }

    /// The node as it describes itself, without what the cluster remembers of its starts.
    package var introduction: Member {
        var member = self
        member.starts = 0
        member.position = .zero
        member.incarnation = 0
        return member
    }
}
