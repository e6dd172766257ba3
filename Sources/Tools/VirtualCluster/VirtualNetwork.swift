internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaWire
internal import Flags
internal import NIOCore
internal import NIOEmbedded
internal import Node
internal import PeerProtocol
internal import Raft
internal import Service

/// Connects the running nodes in memory, without delay.
final class VirtualNetwork {
    let runtime: VirtualRuntime
    var nodes: [UInt64: NodeCore] = [:] { didSet { self.reconnect() } }
    /// The nodes that reach no other; clients still reach them.
    var isolated: Set<UInt64> = [] { didSet { self.reconnect() } }
    /// The newest format level of each node's build.
    var formats: [UInt64: UInt32] = [:]
    fileprivate var links: [VirtualLink] = []

    init(on runtime: VirtualRuntime) { self.runtime = runtime }

    /// The network as one node uses it.
    func peers(of identity: PeerIdentity, id: UInt64) -> any PeerNetwork {
        Peers(network: NIOLoopBound(self, eventLoop: self.runtime.loop), identity: identity, id: id)
    }

    /// The node `id`, if `origin` reaches it.
    fileprivate func node(_ id: UInt64, from origin: UInt64) -> NodeCore? {
        self.nodes[origin] != nil && self.isolated.isDisjoint(with: [id, origin])
            ? self.nodes[id] : nil
    }

    fileprivate func reconnect() {
        self.runtime.loop.assumeIsolated().execute {
            for link in self.links { link.update() }
            self.links.removeAll { $0.consensus == nil }
        }
    }
}

private struct Peers: PeerNetwork {
    let network: NIOLoopBound<VirtualNetwork>
    let identity: PeerIdentity
    let id: UInt64

    func link(to member: Member, from consensus: ConsensusLoop) -> (any PeerChannel)? {
        VirtualLink(from: NodeID(self.id), consensus, to: member.id, in: self.network.value)
    }

    func call(
        _ method: ClientMethod,
        _ body: [UInt8],
        at member: Member
    ) async -> (end: End, node: UInt64) {
        guard let node = self.network.value.node(member.id.rawValue, from: self.id) else {
            return (End(status: Status(code: .unavailable)), 0)
        }
        let end = await VirtualEndpoint(
            node: node,
            credentials: Credentials(certificate: self.identity)
        ).call(method, body)
        return (end, member.id.rawValue)
    }
}

private final class VirtualLink: PeerChannel {
    private(set) var isUp = false
    /// `nil` after the link has stopped.
    private(set) var consensus: ConsensusLoop?
    private let origin: NodeID
    private let peer: NodeID
    private let network: VirtualNetwork

    init(
        from origin: NodeID,
        _ consensus: ConsensusLoop,
        to peer: NodeID,
        in network: VirtualNetwork
    ) {
        self.origin = origin
        self.consensus = consensus
        self.peer = peer
        self.network = network
    }

    private var receiver: ConsensusLoop? {
        self.network.node(self.peer.rawValue, from: self.origin.rawValue)?.consensus.value
    }

    func start() {
        self.network.links.append(self)
        self.network.reconnect()
    }

    func stop() {
        self.consensus = nil
        self.network.reconnect()
    }

    func send(_ batch: PeerBatch) {
        guard self.isUp else { return }
        self.network.runtime.loop.assumeIsolated().execute {
            self.receiver?.received(batch, from: self.origin)
        }
    }

    func dialSoon() {}
    func record(_ address: String) {}
    func announce(_ address: String) {}

    /// Opens or closes the link, as the network allows.
    func update() {
        guard self.isUp != (self.consensus != nil && self.receiver != nil) else { return }
        self.isUp.toggle()
        if self.isUp {
            let format = { (node: NodeID) in
                self.network.formats[node.rawValue] ?? FormatLevel.newest
            }
            self.receiver?.reached(self.origin, format: format(self.origin))
            self.consensus?.peerConnected(self.peer, format: format(self.peer))
        } else {
            self.network.nodes[self.peer.rawValue]?.consensus.value.peerClosed(self.origin)
            self.consensus?.peerDisconnected(self.peer)
        }
    }
}
