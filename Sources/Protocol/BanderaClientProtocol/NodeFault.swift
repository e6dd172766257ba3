/// How a node fails for a while because a drill asks it to.
package enum NodeFault: Hashable, Sendable {
    /// Not at all: the node only says how it is.
    case none
    /// Every fault of the node ends.
    case end
    /// The process ends at once, as by SIGKILL, and starts again when the fault is over.
    case kill
    /// The node stops as by SIGTERM, and starts again when the fault is over.
    case restart
    /// The process stands still, as by SIGSTOP.
    case pause
    /// Nothing passes the connection that the node opened to a peer; 0 stands for all peers.
    case cut(peer: UInt64)
    /// A round trip on that connection takes longer.
    case delay(peer: UInt64, milliseconds: UInt32)
    /// The same, beside any other delay: the peer is that far away during a whole drill.
    case distance(peer: UInt64, milliseconds: UInt32)
    /// That connection stalls, as if packets were lost and sent again.
    case loss(peer: UInt64, percent: UInt32)
    /// Each synchronization of a file takes longer.
    case slowDisk(milliseconds: UInt32)
    /// Nothing can be written to the disk.
    case fullDisk
    /// The node's wall clock is wrong.
    case clock(millisecondsAhead: Int64)
    /// A part of the log is damaged while the node is down.
    case corruptLog
    /// The node starts again with another certificate and its key, both in PEM.
    case certificate(certificate: String, key: String)

    /// For logs: without the key.
    package var name: String {
        switch self {
        case .certificate: "certificate"
        default: "\(self)"
        }
    }
}
