internal import PeerProtocol
package import Raft

/// How long there has been a reason to hand leadership over.
struct LeadershipWatch: Sendable {
    /// The voter of higher priority, and since when both it and this node have been fine.
    var successor: NodeID?
    var since = Tick(0)
    /// Until when priorities are disregarded.
    var notBefore = Tick(0)
    /// Until when a broken link is put up with, after an attempt that came to nothing.
    var linkNotBefore = Tick(0)
    private var brokenSince: [Connectivity.Link: Tick] = [:]
    /// The links that have been broken for long enough to act, in ascending order.
    private(set) var lastingBreaks: [Connectivity.Link] = []

    /// Takes the links that are broken now.
    mutating func observe(_ broken: [Connectivity.Link], now: Tick) {
        self.brokenSince = Dictionary(
            uniqueKeysWithValues: broken.map { ($0, self.brokenSince[$0] ?? now) }
        )
        self.lastingBreaks = broken.filter {
            self.brokenSince[$0, default: now] + ReplicaLimits.brokenLinkMilliseconds <= now
        }
        // A link that comes and goes must not take leadership back and forth with it.
        guard !self.lastingBreaks.isEmpty else { return }
        self.notBefore = now + ReplicaLimits.priorityRetryMilliseconds
    }
}

/// Who should lead instead of this node.
extension Replica {
    var otherVoters: [NodeID] {
        self.cluster.membership.configuration.quorum.incoming.voters
            .filter { $0 != self.configuration.local.id }
    }

    func isDiskFull(of node: NodeID) -> Bool {
        self.links[node]?.vitals?.condition == .diskFull
    }

    /// Whether a node is behind with applying the entries that it has.
    private func hasBacklog(_ node: NodeID) -> Bool {
        guard let vitals = self.links[node]?.vitals else { return false }
        return vitals.condition != .well && vitals.applied < vitals.durable
    }

    /// Who could lead now: healthy and caught up.
    ///
    /// Those that reach everybody come first, then the highest priority, then the longest log.
    package func successors(now: Tick) -> [NodeID] {
        let able = self.otherVoters.compactMap { node -> (node: NodeID, lag: UInt64)? in
            guard self.isHealthy(node, now: now), !self.isDiskFull(of: node),
                !self.hasBacklog(node), let lag = self.lag(of: node),
                lag <= ReplicaLimits.transferLagEntriesMax
            else { return nil }
            return (node, lag)
        }
        return able.sorted { lhs, rhs in
            let isWhole = self.connectivity.reachesEverybody(lhs.node)
            if isWhole != self.connectivity.reachesEverybody(rhs.node) { return isWhole }
            let left = self.priority(of: lhs.node)
            let right = self.priority(of: rhs.node)
            if left != right { return left > right }
            return (lhs.lag, lhs.node.rawValue) < (rhs.lag, rhs.node.rawValue)
        }.map(\.node)
    }

    private func priority(of node: NodeID) -> UInt32 {
        self.cluster.directory[node]?.priority ?? 0
    }

    /// Hands leadership over when this node's disk is full: it can write nothing down, and the others
    /// would notice only after a long silence.
    mutating func leaveFullDisk(_ now: Tick) {
        guard self.isDiskFull, self.raft.role == .leader, self.stopping == nil,
            self.raft.transferTarget == nil, let next = self.successors(now: now).first
        else { return }
        _ = self.raft.transferLeadership(to: next, now: now)
    }

    /// Hands leadership to a voter that reaches everybody, or to one of higher priority.
    mutating func placeLeadership(_ now: Tick) {
        guard self.raft.role == .leader, self.stopping == nil, self.job == nil,
            self.raft.transferTarget == nil, !self.cluster.membership.configuration.isJoint
        else {
            self.leadershipWatch.successor = nil
            return
        }
        let able = self.successors(now: now).filter { self.connectivity.reachesEverybody($0) }
        self.leaveBrokenLink(for: able, now)
        self.followPriority(to: able.first, now)
    }

    /// A member that the leader cannot reach has no leader, however many others it reaches.
    private mutating func leaveBrokenLink(for able: [NodeID], _ now: Tick) {
        guard self.brokenLink(of: self.raft.id) != nil, now >= self.leadershipWatch.linkNotBefore,
            // An earlier release does not say whom it reaches.
            let next = able.first(where: { self.links[$0]?.vitals?.network != nil })
        else { return }
        self.leadershipWatch.linkNotBefore = now + ReplicaLimits.brokenLinkRetryMilliseconds
        _ = self.raft.transferLeadership(to: next, now: now)
    }

    /// A link of a node that has been broken for long enough to act.
    func brokenLink(of node: NodeID) -> Connectivity.Link? {
        self.leadershipWatch.lastingBreaks.first { $0.touches(node) }
    }

    /// Hands leadership to a node of higher priority, once both have been fine for a while.
    ///
    /// Only ever upwards, so leadership does not go back and forth; after a failure it is left
    /// alone for a long time.
    private mutating func followPriority(to best: NodeID?, _ now: Tick) {
        guard let best, self.priority(of: best) > self.priority(of: self.raft.id) else {
            self.leadershipWatch.successor = nil
            return
        }
        guard self.leadershipWatch.successor == best else {
            self.leadershipWatch.successor = best
            self.leadershipWatch.since = now
            return
        }
        guard self.leadershipWatch.since + ReplicaLimits.priorityStableMilliseconds <= now,
            now >= self.leadershipWatch.notBefore
        else { return }
        self.leadershipWatch.notBefore = now + ReplicaLimits.priorityRetryMilliseconds
        _ = self.raft.transferLeadership(to: best, now: now)
    }
}
