package import BanderaClientProtocol
package import BanderaWire
package import PeerProtocol
internal import Raft

/// The way from a node to the other members.
package protocol PeerNetwork: Sendable {
    /// Makes a link that reports to `consensus`; `nil` if the member's address is invalid.
    func link(to member: Member, from consensus: ConsensusLoop) -> (any PeerChannel)?

    /// Calls a method at a member's client port; the ID is that of the node that answered, or 0.
    func call(
        _ method: ClientMethod,
        _ body: [UInt8],
        at member: Member
    ) async -> (end: End, node: UInt64)
}

/// A link that carries batches to one peer, and reconnects by itself; use it on the consensus loop.
package protocol PeerChannel: AnyObject {
    /// Whether batches can be sent.
    var isUp: Bool { get }

    func start()
    /// Closes the link without reporting that.
    func stop()
    /// Sends a batch; it is lost if the link is down.
    func send(_ batch: PeerBatch)
    /// Connects without further delay, because the peer has reached this node.
    func dialSoon()
    /// Takes the peer's address from the log.
    func record(_ address: String)
    /// Takes the address that the peer has announced.
    func announce(_ address: String)
}

/// Reaches the other members over mutual TLS.
struct TLSPeerNetwork: PeerNetwork {
    let start: NodeStart
    let certificates: NodeCertificates
    private let connections: MemberConnections
    /// Pages of raw events are large, and would delay the acknowledgements behind them.
    private let bulkConnections: MemberConnections

    init(start: NodeStart, certificates: NodeCertificates) {
        self.start = start
        self.certificates = certificates
        self.connections = MemberConnections(MemberCaller(start.configuration))
        self.bulkConnections = MemberConnections(MemberCaller(start.configuration))
    }

    func link(to member: Member, from consensus: ConsensusLoop) -> (any PeerChannel)? {
        let start = self.start
        let configured = start.configuration.members.first { $0.id == member.id }
        guard
            let addresses = PeerAddresses(
                recorded: member.peerAddress,
                configured: configured?.peerAddress
            )
        else { return nil }
        return PeerLink(
            route: PeerLink.Route(
                peer: member.id,
                addresses: addresses,
                tls: self.certificates.peerClient,
                policy: start.configuration.certificatePolicy(of: member.id),
                settings: start.configuration.hello(start.peerLimits),
                limits: start.peerLimits,
                way: start.environment.route,
                linkSwitch: start.environment.linkSwitch?(member.id.rawValue, member.region)
            ),
            consensus: consensus,
            logger: start.logger
        )
    }

    func call(
        _ method: ClientMethod,
        _ body: [UInt8],
        at member: Member
    ) async -> (end: End, node: UInt64) {
        let isBulk = method == .localEvents || method == .handOverEvents
        return await (isBulk ? self.bulkConnections : self.connections).call(
            method,
            body,
            at: member.clientAddress
        )
    }
}
