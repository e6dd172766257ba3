internal import BanderaClientProtocol
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service

/// The other nodes, the links to them, and the timing that follows from those.
extension Scrape {
    func addTiming(_ timing: NodeTiming?, to text: inout PrometheusText) {
        text.add(
            "bandera_raft_heartbeat_interval_seconds",
            "Heartbeat interval in effect.",
            timing.map { Double($0.heartbeatMilliseconds) / 1e3 }
        )
        text.add(
            "bandera_raft_election_timeout_seconds",
            "Shortest election timeout in effect.",
            timing.map { Double($0.electionMilliseconds) / 1e3 }
        )
        text.add(
            "bandera_raft_timing_too_short",
            "Whether the configured election timeout is too short for the round trips.",
            timing?.isTooShort == true ? 1 : 0
        )
    }

    func addPeers(to text: inout PrometheusText) {
        let peers = self.report.nodes.filter { $0.member.id != self.node.local.id }
        func add(_ name: String, _ help: String, _ value: (NodeView) -> Double?) {
            let samples = peers.compactMap { peer -> PrometheusText.Sample? in
                let labels: PrometheusText.Labels = [
                    ("peer", "\(peer.member.id.rawValue)"), ("peer_region", peer.member.region),
                ]
                return value(peer).map { (labels, $0) }
            }
            text.add(name, help, samples: samples)
        }
        add("bandera_peer_reachable", "Whether another node is reachable.") {
            $0.isReachable ? 1 : 0
        }
        add("bandera_peer_voter", "Whether another node votes.") { $0.isVoter ? 1 : 0 }
        add("bandera_peer_round_trip_seconds", "Round-trip time to another node.") {
            $0.isReachable ? $0.roundTripMicroseconds.map { Double($0) / 1e6 } : nil
        }
        let commit = self.own?.vitals?.commit.rawValue ?? 0
        add("bandera_peer_lag_entries", "Entries committed here that another node has not applied.")
        {
            $0.vitals.map { Double(commit - min(commit, $0.applied.rawValue)) }
        }
    }

    /// Both ends give a link the same labels, so that it raises one alert.
    func addLinks(between nodes: [NodeStatus], to text: inout PrometheusText) {
        func region(_ id: UInt64) -> String { nodes.first { $0.id == id }?.region ?? "" }
        let own = self.node.local.id.rawValue
        let links = self.report.links.filter { $0.first == own || $0.second == own }
        text.add(
            "bandera_link_broken",
            "Whether a link of this node is down although both ends reach other nodes.",
            samples: links.map { link -> PrometheusText.Sample in
                let labels: PrometheusText.Labels = [
                    ("first", "\(link.first)"), ("first_region", region(link.first)),
                    ("second", "\(link.second)"), ("second_region", region(link.second)),
                ]
                return (labels, link.isBroken ? 1 : 0)
            }
        )
    }
}
