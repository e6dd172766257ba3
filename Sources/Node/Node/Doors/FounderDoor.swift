internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service

/// Tells a node with `--initialize` and an empty data folder whether it is one of the founders.
///
/// A founder may start late, so only a known disk or a missing entry speaks against it.
package struct FounderDoor {
    let loop: ClientLoop

    func answer(_ call: ServerCall) {
        guard call.connection.identity?.isNode == true else {
            return call.end(Status(code: .permissionDenied))
        }
        let id = NodeID(call.connection.settings.nodeID)
        let own = self.loop.services.local.id.rawValue
        call.userState = self.loop.askNodes(for: call) { report in
            let objection: String
            if let view = report.view(of: id) {
                // The peer port reports a second process of a node that is running.
                guard view.member.diskID != 0, !view.isReachable else { return call.end(.ok) }
                objection =
                    "node \(own) knows node \(id.rawValue) with another disk; "
                    + NodeError.replacing(id)
            } else {
                objection =
                    "node \(own) does not count node \(id.rawValue) as a member; start it without "
                    + "--initialize, and it asks to be added"
            }
            call.end(Status(code: .alreadyExists, message: objection))
        }

    }
}
