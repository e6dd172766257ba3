internal import PeerProtocol
package import Raft

/// The network as this node finds it: distances, which decide the timing, and broken links.
extension Replica {
    /// The shell measured a round trip to a peer; it does so every `probeIntervalMilliseconds`.
    package mutating func measured(_ peer: NodeID, roundTripMicroseconds: UInt64, now: Tick) {
        self.links.addRoundTrip(peer, microseconds: roundTripMicroseconds, now: now)
    }

    /// This node's timing and links, for the others.
    func networkReport(_ now: Tick) -> Vitals.Network {
        Vitals.Network(
            heartbeatMilliseconds: self.raft.timing.heartbeatInterval,
            electionMilliseconds: self.raft.timing.electionTimeoutMin,
            isTimingFixed: !self.configuration.adaptsTiming,
            links: self.links.links.map { link in
                Vitals.Link(
                    peer: link.member.id,
                    isUp: self.isHealthy(link.member.id, now: now),
                    roundTripMicroseconds: link.roundTrips.median ?? 0
                )
            }
        )
    }

    /// Adapts the timing to the latest reports, and notes since when links are broken.
    mutating func followNetwork(_ now: Tick) {
        self.connectivity = Connectivity(self.nodes(now))
        self.leadershipWatch.observe(self.connectivity.brokenLinks, now: now)
        var timing = self.baseTiming
        timing.roundTrip = RaftTiming.roundTrip(
            microseconds: self.connectivity.roundTripMicroseconds
        )
        if self.configuration.adaptsTiming {
            let voters = self.links.links.filter {
                self.topology.voters.contains($0.member.id)
                    && self.isHealthy($0.member.id, now: now)
            }
            timing.adapt(
                jitter: (voters.map(\.roundTrips.jitter).max() ?? 0) / 1_000,
                peers: voters.compactMap(\.vitals).map(\.network)
            )
        }
        self.raft.timing = timing
        // A follower's read takes a round trip to the leader, and one from there to a quorum.
        self.reads.repeatMilliseconds = ReplicaLimits.readRepeatMilliseconds + 2 * timing.roundTrip
    }
}

extension RaftTiming {
    /// A measured round trip in milliseconds, as far as the timing follows it.
    static func roundTrip(microseconds: UInt64) -> UInt64 {
        min(microseconds / 1_000, ReplicaLimits.roundTripMillisecondsMax)
    }

    /// Lengthens the durations of one rack by what distance and loss need; never shortens them.
    ///
    /// A lost packet holds up a connection for a round trip and a heartbeat, and a lost retransmission
    /// for TCP's timeout of at least 200 ms. The election timeout outlasts both.
    ///
    /// - Parameter peers: what the other voters report; `nil` for an earlier release.
    fileprivate mutating func adapt(jitter: UInt64, peers: [Vitals.Network?]) {
        let spread = self.electionTimeoutMax - self.electionTimeoutMin + 2 * self.roundTrip
        let distance = ReplicaLimits.electionRoundTrips * self.roundTrip
        let stalls = min(4 * jitter, max(ReplicaLimits.retransmissionMilliseconds, distance))
        // Others may be configured, or not have measured yet: nobody times out on anybody's heartbeats.
        let beats = ReplicaLimits.heartbeatsPerTimeout
        let slowestBeat = peers.compactMap { $0?.heartbeatMilliseconds }.max() ?? 0
        let shortestTimeout = peers.map { $0?.electionMilliseconds ?? 0 }.min() ?? 0
        self.heartbeatInterval = max(
            self.heartbeatInterval,
            min(self.roundTrip / 2, shortestTimeout / beats)
        )
        self.electionTimeoutMin = max(
            self.electionTimeoutMin + distance + stalls,
            beats * slowestBeat
        )
        self.electionTimeoutMax = self.electionTimeoutMin + spread
    }
}
