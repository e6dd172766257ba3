internal import BanderaClientProtocol
internal import FlagStore
internal import PeerProtocol
internal import Raft

/// What this node knows of each peer: whether frames flow, how far away it is, how it said it was.
struct PeerLinks: Sendable {
    struct Link: Sendable {
        var member: Member
        var isUp = false
        /// The newest format level that its build knows, as a connection's settings said; `nil` before
        /// there was one.
        var format: UInt32?
        var roundTrips = RoundTrips()
        var lastHeard: Tick?
        var vitals: Vitals?

        /// The smaller, the better for an evaluation; nodes that report a problem come last.
        var distance: (Int, UInt64, UInt64) {
            let isWell = (self.vitals?.condition ?? .well) == .well
            return (isWell ? 0 : 1, self.roundTrips.median ?? .max, self.member.id.rawValue)
        }
    }

    /// What is known of a connection to a peer outside of the topology.
    private struct Stranger: Sendable {
        var isUp = false
        var format: UInt32?
    }

    /// Sorted by id.
    private(set) var links: [Link] = []
    /// A node that replays its log meets peers in topologies that lack them for a while.
    private var strangers: [NodeID: Stranger] = [:]

    /// Follows a change of the cluster: what is known of those who stay is kept, and what is known of
    /// the connections to others, for when they come back.
    mutating func follow(_ peers: [Member]) {
        for link in self.links where !peers.contains(where: { $0.id == link.member.id }) {
            self.remember(link.member.id, Stranger(isUp: link.isUp, format: link.format))
        }
        self.links = peers.map { member in
            var link = self[member.id] ?? Link(member: member)
            link.member = member
            if let stranger = self.strangers.removeValue(forKey: member.id) {
                link.isUp = stranger.isUp
                link.format = stranger.format
            }
            return link
        }
    }

    private mutating func remember(_ peer: NodeID, _ stranger: Stranger) {
        if self.strangers.count >= ReplicaLimits.strangersMax, self.strangers[peer] == nil {
            self.strangers = self.strangers.filter { $0.value.isUp }
            guard self.strangers.count < ReplicaLimits.strangersMax else { return }
        }
        self.strangers[peer] = stranger
    }

    func isUp(_ peer: NodeID) -> Bool { self.index(of: peer).map { self.links[$0].isUp } ?? false }

    subscript(_ peer: NodeID) -> Link? { self.index(of: peer).map { self.links[$0] } }

    /// The peer's place in `links`, found without copying any.
    func index(of peer: NodeID) -> Int? {
        self.links.indices.first { self.links[$0].member.id == peer }
    }

    mutating func setUp(
        _ peer: NodeID,
        _ isUp: Bool,
        format: UInt32? = nil,
        now: Tick
    ) {
        if self[peer] == nil {
            let known = format ?? self.strangers[peer]?.format
            self.remember(peer, Stranger(isUp: isUp, format: known))
        }
        self.update(peer) { link in
            link.isUp = isUp
            guard isUp else { return }
            link.format = format
            link.lastHeard = now
        }
    }

    /// The peer opened a connection, and said what its build knows.
    mutating func setFormat(_ peer: NodeID, _ format: UInt32) {
        if self[peer] == nil {
            let isUp = self.strangers[peer]?.isUp ?? false
            self.remember(peer, Stranger(isUp: isUp, format: format))
        }
        self.update(peer) { $0.format = format }
    }

    mutating func addRoundTrip(_ peer: NodeID, microseconds: UInt64, now: Tick) {
        self.update(peer) { $0.roundTrips.add(microseconds, now: now) }
    }

    mutating func heard(_ peer: NodeID, now: Tick, vitals: Vitals?) {
        self.update(peer) { link in
            link.lastHeard = now
            if let vitals { link.vitals = vitals }
        }
    }

    /// The greatest index that any peer said to be committed.
    var committed: LogIndex { self.links.compactMap { $0.vitals?.commit }.max() ?? .zero }

    /// The reachable node of a region with the shortest measured round trip; unmeasured ones last.
    func nearest(in region: String) -> NodeID? {
        self.links
            .filter { $0.isUp && $0.member.region.isSameRegion(as: region) }
            .min { $0.distance < $1.distance }?
            .member.id
    }

    private mutating func update(_ peer: NodeID, _ change: (inout Link) -> Void) {
        guard let index = self.index(of: peer) else { return }
        change(&self.links[index])
    }
}
