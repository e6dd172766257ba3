package import BanderaClientProtocol
package import Flags
internal import PeerProtocol
internal import Raft
package import Replica

/// The slowest push of each node in each minute of the last hour, as one node has heard of them.
package struct PushHistory: Sendable {
    package static let minutes: Int64 = 60

    /// Microseconds by minute since 1970 and by node.
    fileprivate var slowest: [Int64: [UInt64: UInt64]] = [:]

    package init() {}

    package mutating func observe(_ views: [NodeView], now: Timestamp) {
        let minute = now.milliseconds / 60_000
        if self.slowest[minute] == nil {
            self.slowest = self.slowest.filter {
                (minute - Self.minutes + 1...minute).contains($0.key)
            }
            self.slowest[minute] = [:]
        }
        for view in views where view.isReachable {
            let node = view.member.id.rawValue
            let time = view.vitals?.activity?.slowestPushMicroseconds ?? 0
            if time > self.slowest[minute]?[node] ?? 0 { self.slowest[minute]?[node] = time }
        }
    }
}

extension NodesReport {
    /// `nil` for a node that is unreachable, or runs an earlier release.
    package func load(of node: UInt64) -> NodeLoad? {
        let view = self.nodes.first { $0.member.id.rawValue == node && $0.isReachable }
        guard let activity = view?.vitals?.activity else { return nil }
        let pushes = self.pushes.slowest.sorted { $0.key < $1.key }.compactMap { minute, times in
            times[node].map {
                PushMinute(start: Timestamp(milliseconds: minute * 60_000), slowestMicroseconds: $0)
            }
        }
        return NodeLoad(subscribers: activity.watches, pushes: pushes)
    }
}
