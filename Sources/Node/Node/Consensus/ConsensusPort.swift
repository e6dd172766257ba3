internal import BanderaClientProtocol
internal import Flags
internal import Raft
internal import Replica
internal import Service

/// What a client loop asks of the consensus loop.
enum ConsensusRequest: Sendable {
    case submit(Submission)
    case route(RoutedCall)
    case abandon(CallID)
    case nodes(CallID)
    case read(CallID)
    case administer(CallID, ClusterAction)
}

/// What a client loop is told, in this order: the new state, then the answers that rely on it.
struct ClientDelivery: Sendable {
    var publication: Publication?
    var replies: [Reply] = []
    var views: [NodesReply] = []
    /// Who leads, as told with the replies.
    var leader: NodeID?
    /// Whether this node is cut off from the cluster or behind it, when that changed.
    var isBehind: Bool?
    /// When the oldest part of the publication was committed here, by `DurationRecorder.now`.
    var committedAt: UInt64?

    var isEmpty: Bool {
        self.publication == nil && self.replies.isEmpty && self.views.isEmpty
            && self.isBehind == nil
    }
}

/// How the nodes are, for a call that asked.
struct NodesReply: Sendable {
    let call: CallID
    let report: NodesReport
}

extension CallID {
    private static let loopShift: UInt64 = 56

    /// The loop that a call belongs to stands in its upper byte.
    init(loop: Int, number: UInt64) {
        precondition(loop >= 0 && loop < 256, "loop \(loop) is out of range")
        self.init(UInt64(loop) << Self.loopShift | number)
    }

    var loop: Int { Int(self.rawValue >> Self.loopShift) }
}
