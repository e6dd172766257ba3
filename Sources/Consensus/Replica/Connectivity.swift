internal import PeerProtocol
package import Raft

/// Which members reach each other, and how far apart they are, by their latest reports.
package struct Connectivity: Sendable {
    /// Two members, in the order of their ids.
    package struct Link: Hashable, Sendable {
        package let first: NodeID
        package let second: NodeID

        package init(_ one: NodeID, _ other: NodeID) {
            (self.first, self.second) = (min(one, other), max(one, other))
        }

        /// Whether a node is at one of its ends.
        package func touches(_ node: NodeID) -> Bool { self.first == node || self.second == node }
    }

    /// The links that are down although both ends reach somebody else, in ascending order.
    ///
    /// A node that nobody reaches is lost, and has no broken link.
    package let brokenLinks: [Link]
    /// The longest median round trip between two voters that are connected.
    package let roundTripMicroseconds: UInt64
    /// The voters whose configured election timeout is too short for that round trip.
    package let hastyVoters: [NodeID]

    /// Joins the reports of the nodes that are reachable.
    package init(_ nodes: [NodeView]) {
        let members = Set(nodes.map(\.member.id))
        let voters = Set(nodes.filter(\.isVoter).map(\.member.id))
        var isUp: [Link: Bool] = [:]
        var longest: UInt64 = 0
        var timeouts: [(voter: NodeID, milliseconds: UInt64)] = []
        for node in nodes where node.isReachable {
            guard let network = node.vitals?.network else { continue }
            if node.isVoter, network.isTimingFixed {
                timeouts.append((node.member.id, network.electionMilliseconds))
            }
            let isAlone = !network.links.contains { $0.isUp && $0.roundTripMicroseconds > 0 }
            for report in network.links where members.contains(report.peer) {
                let link = Link(node.member.id, report.peer)
                isUp[link] = isUp[link, default: true] && report.isUp
                guard node.isVoter, voters.contains(report.peer) else { continue }
                // The last round trips to a lost node may have been slow for the same reason. They
                // count only where there are no others, as after a restart.
                guard report.isUp || isAlone else { continue }
                longest = max(longest, report.roundTripMicroseconds)
            }
        }
        let alive = Set(isUp.filter(\.value).keys.flatMap { [$0.first, $0.second] })
        self.brokenLinks = isUp.filter { !$0.value }.keys
            .filter { alive.contains($0.first) && alive.contains($0.second) }
            .sorted { ($0.first, $0.second) < ($1.first, $1.second) }
        self.roundTripMicroseconds = longest
        let needed = RaftTiming.roundTrip(microseconds: longest) * ReplicaLimits.electionRoundTrips
        self.hastyVoters = timeouts.filter { $0.milliseconds < needed }.map(\.voter)
    }

    /// Whether none of a node's links is broken.
    package func reachesEverybody(_ node: NodeID) -> Bool {
        !self.brokenLinks.contains { $0.touches(node) }
    }
}
