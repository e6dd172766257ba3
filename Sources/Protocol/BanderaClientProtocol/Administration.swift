package import Flags

/// A change of who belongs to the cluster, or of who leads it.
package enum ClusterAction: Hashable, Sendable {
    /// Adds a learner: it gets everything and votes on nothing.
    case add(ClusterMember)
    /// Makes a learner that has caught up a voter.
    case promote(UInt64)
    /// Takes a node out for good: its id is never accepted again.
    case remove(UInt64)
    /// Promotes a learner and removes a node in one change.
    case replace(UInt64, with: UInt64)
    /// Hands leadership over; `nil` lets the leader choose.
    case transfer(to: UInt64?)

    /// The node that the change removes.
    package var leavingNode: UInt64? {
        switch self {
        case .remove(let id), .replace(let id, _): id
        case .add, .promote, .transfer: nil
        }
    }
}

/// Asks for the digest of what one node has recorded.
package enum StateHashRequest: Hashable, Sendable {
    /// Holds the node's recording for a moment and answers how far it has got.
    case hold
    /// Lets it go on to this revision, digests what is recorded there, and ends the hold.
    case digest(at: Revision)
}
