/// Whether a node can be used, as far as the answering node knows.
package enum NodeHealth: String, Hashable, Sendable, CaseIterable {
    case unknown
    case healthy
    /// Reachable, but behind the leader.
    case lagging
    case unreachable
}
