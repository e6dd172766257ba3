package import PeerProtocol
package import Raft

/// How one node is, as seen from this one.
package struct NodeView: Equatable, Sendable {
    package let member: Member
    /// Whether the configuration gives it a vote.
    package let isVoter: Bool
    package let vitals: Vitals?
    package let isReachable: Bool
    package let lastHeardMilliseconds: UInt64?
    package let roundTripMicroseconds: UInt64?
    /// By how much its clock is ahead of the cluster's time; `nil` when it does not tell.
    package let clockAheadMilliseconds: Int64?
    /// The newest format level that its build knows; `nil` before the first connection.
    package let formatMax: UInt32?

    package init(
        member: Member,
        isVoter: Bool,
        vitals: Vitals?,
        isReachable: Bool,
        lastHeardMilliseconds: UInt64?,
        roundTripMicroseconds: UInt64?,
        clockAheadMilliseconds: Int64?,
        formatMax: UInt32? = nil
    ) {
        self.member = member
        self.isVoter = isVoter
        self.vitals = vitals
        self.isReachable = isReachable
        self.lastHeardMilliseconds = lastHeardMilliseconds
        self.roundTripMicroseconds = roundTripMicroseconds
        self.clockAheadMilliseconds = clockAheadMilliseconds
        self.formatMax = formatMax
    }
}

extension Replica {
    /// Every member, in order of id: this node as it is, the others as they last said.
    package func nodes(_ now: Tick) -> [NodeView] {
        self.topology.members.map { member in
            let isVoter = self.topology.voters.contains(member.id)
            guard member.id != self.configuration.local.id else {
                return NodeView(
                    member: member,
                    isVoter: isVoter,
                    vitals: self.vitals,
                    isReachable: true,
                    lastHeardMilliseconds: 0,
                    roundTripMicroseconds: 0,
                    clockAheadMilliseconds: self.clock.aheadMilliseconds,
                    formatMax: self.configuration.formatMax
                )
            }
            let link = self.links[member.id]
            let heard = link?.lastHeard.map { now.rawValue - min($0.rawValue, now.rawValue) }
            let isFresh = (heard ?? .max) <= ReplicaLimits.vitalsFreshMillisecondsMax
            return NodeView(
                member: member,
                isVoter: isVoter,
                vitals: link?.vitals,
                isReachable: (link?.isUp ?? false) && isFresh,
                lastHeardMilliseconds: heard,
                roundTripMicroseconds: link?.roundTrips.median,
                clockAheadMilliseconds: self.clock.aheadMilliseconds(of: member.id),
                formatMax: link?.format
            )
        }
    }

    /// How this node is.
    package var vitals: Vitals {
        Vitals(
            role: self.raft.role,
            term: self.raft.term,
            leader: self.raft.leader,
            commit: self.raft.commit,
            applied: self.raft.applied,
            time: self.clock.ownTime(at: self.lastTick),
            condition: self.conditionWatch.condition(isDiskFull: self.isDiskFull),
            durable: min(self.raft.commit, self.raft.stable),
            snapshot: self.receiver.progress,
            network: self.networkReport(self.lastTick),
            webURL: self.configuration.webURL,
            backups: self.backups,
            activity: self.activity
        )
    }

    /// The links that have been broken for longer than the start or the stop of a node explains.
    package var brokenLinks: [Connectivity.Link] { self.leadershipWatch.lastingBreaks }

    /// Whether this node is cut off from the cluster or behind it, so that its flags may be old.
    package var isBehind: Bool { self.conditionWatch.isBehind }

    /// Whether this node has had no leader for longer than an election takes, even a repeated one.
    ///
    /// Callers are then told at once, so that they can try another node.
    var hasLostLeader: Bool {
        self.raft.leader == nil
            && self.conditionWatch.leaderlessMilliseconds > 2 * self.raft.timing.electionTimeoutMax
    }

    mutating func observeCondition() {
        self.conditionWatch.observe(
            hasLeader: self.raft.leader != nil,
            // Reservations change nothing, so a node that waits for their entry lacks nothing. While it
            // applies a large set, the others do too, and clients would gain nothing by leaving.
            applied: self.jobs.committed == nil
                ? LogIndex(self.raft.applied.rawValue + self.reserved) : self.raft.commit,
            committed: self.links.committed
        )
    }

    mutating func sendVitals() {
        let own = self.configuration.local
        let isKnown = self.cluster.directory[own.id]?.introduction == own
        var vitals = self.vitals
        vitals.olderClients = self.olderClients.take()
        self.outboxes.add(vitals, introduction: isKnown ? nil : own)
    }
}
