internal import PeerProtocol
package import Raft
package import Replica

/// The state of the cluster at one moment, as one node sees it.
package struct UptimeObservation: Sendable {
    /// The cluster's time, in milliseconds since 1970.
    package var now: Int64
    /// The node's monotonic clock, in milliseconds.
    package var elapsed: Int64
    package var node: UInt64
    package var term: UInt64
    /// Whether the node leads, and has committed in its term.
    package var isLeading = false
    /// The age of the node's latest evidence that the cluster can commit; `nil` without a working leader.
    package var silence: Int64?
    /// The `outageStart` of each other node.
    package var outageStarts: [Int64] = []
    /// By region, the time since a node with current flags was heard; `nil` if the region has none.
    package var regions: [String: Int64?] = [:]

    package init(now: Int64, elapsed: Int64, node: UInt64, term: UInt64) {
        self.now = now
        self.elapsed = elapsed
        self.node = node
        self.term = term
    }

    /// Takes the evidence from the reports of the nodes; `leader` is the one that this node follows.
    package mutating func read(_ views: [NodeView], leader: NodeID?) {
        let heard = { (view: NodeView) in Int64(clamping: view.lastHeardMilliseconds ?? .max) }
        let able = views.filter { $0.isVoter && $0.vitals?.condition != .diskFull }
        let majority = views.count(where: \.isVoter) / 2 + 1
        if able.count >= majority, let leading = able.first(where: { $0.member.id == leader }) {
            if self.isLeading {
                self.silence = able.map(heard).sorted()[majority - 1]
            } else if leading.member.id.rawValue != self.node {
                self.silence = heard(leading)
            }
        }
        guard self.isLeading else { return }
        self.outageStarts = views.compactMap {
            $0.member.id.rawValue == self.node ? nil : $0.vitals?.activity?.outageStart
        }
        self.regions = Dictionary(grouping: views, by: \.member.region).mapValues { nodes in
            nodes.filter {
                $0.isReachable && $0.vitals?.condition == .well && $0.vitals?.snapshot == nil
            }.map(heard).min()
        }
    }
}
