internal import PeerProtocol
internal import Raft

/// Decides whether a node should receive requests.
struct Readiness: Sendable {
    /// The result, as `/readyz` prints it.
    enum State: String, Sendable {
        case ready = "ok"
        case starting
        case noLeader = "no leader"
        case behind
        case diskFull = "disk full"
    }

    /// A node's condition tolerates two seconds of trouble, so it is good right after a start too.
    private var hasCaughtUp = false

    /// - Parameter leaderCommit: the last commit index that the leader reported, if there is one.
    mutating func observe(
        _ condition: Vitals.Condition,
        applied: LogIndex,
        leaderCommit: LogIndex?
    ) -> State {
        if let leaderCommit, applied >= leaderCommit { self.hasCaughtUp = true }
        return switch condition {
        case .diskFull: .diskFull
        case .noLeader: .noLeader
        case .behind: .behind
        case .well: self.hasCaughtUp ? .ready : .starting
        }
    }
}
