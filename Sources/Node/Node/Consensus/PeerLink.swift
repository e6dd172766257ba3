internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import Logging
internal import NIOCore
internal import PeerProtocol
internal import Raft

/// The connection that this node opened to one peer, redialled for as long as the node runs.
///
/// MUST only be used on the consensus loop.
///
/// Batches go out on one Exchange call; what the peer has to say arrives on the call that it opens
/// to this node's own listener.
final class PeerLink: PeerChannel {
    /// What a link needs to dial.
    struct Route {
        let peer: NodeID
        var addresses: PeerAddresses
        let tls: any TLSContextSource
        let policy: PeerPolicy
        let settings: Settings
        let limits: TransportLimits
        /// Where to connect in place of an address.
        let way: NodeEnvironment.Route
        /// By what a connection can be cut or delayed.
        let linkSwitch: LinkSwitch?
    }

    private enum State {
        case stopped
        /// Can become `dialing`.
        case waiting
        /// Can become `up` or `waiting`.
        case dialing
        /// Can become `waiting`.
        case up(TransportConnection, ClientCall)
    }

    private var route: Route
    private let eventLoop: any EventLoop
    private let logger: Logger
    private let arena = Arena()
    private var state = State.stopped
    private var waitMilliseconds = NodeLimits.redialMillisecondsMin
    private var prober: RepeatedTask?
    private var connectedAt = NIODeadline.uptimeNanoseconds(0)
    /// Why the peer could not be reached, or refused this node, since a connection last held.
    private var troubles = KnownCauses()
    /// Told when frames may flow and when they no longer can.
    private weak var consensus: ConsensusLoop?

    init(route: Route, consensus: ConsensusLoop, logger: Logger) {
        self.route = route
        self.consensus = consensus
        self.eventLoop = consensus.eventLoop
        self.logger = logger
    }

    var peer: NodeID { self.route.peer }
    /// Whether frames can be sent.
    var isUp: Bool {
        if case .up = self.state { true } else { false }
    }

    func start() {
        guard case .stopped = self.state else { return }
        self.state = .waiting
        self.dial()
    }

    func stop() {
        self.prober?.cancel()
        if case .up(let connection, _) = self.state {
            connection.close()
        }
        self.state = .stopped
    }

    /// Sends a batch if the link is up.
    ///
    /// Otherwise it is lost, as the network may lose anything. A peer that does not take batches any
    /// more is given up: what waits for it is then handed elsewhere.
    func send(_ batch: PeerBatch) {
        guard case .up(let connection, let call) = self.state else { return }
        if !call.send(batch.encode(using: self.arena)) { connection.close() }
    }

    /// The peer reached this node, so it is there: no need to wait longer before dialling it.
    func dialSoon() {
        guard case .waiting = self.state else { return }
        self.dial()
    }

    /// The log says where the peer is.
    ///
    /// An open connection stays: the peer has proved who it is.
    func record(_ address: String) {
        self.route.addresses.record(address)
        self.dialSoon()
    }

    /// The peer reached this node and says where it is.
    func announce(_ address: String) {
        if self.route.addresses.announce(address) { self.dialSoon() }
    }

    private var now: NIODeadline {
        self.consensus?.time.clock.moment ?? .uptimeNanoseconds(0)
    }

    private func dial() {
        guard case .waiting = self.state, let endpoint = self.route.addresses.next else { return }
        self.state = .dialing
        guard let way = self.route.way(self.peer.rawValue, endpoint) else {
            self.failed(TransportError(.connectFailed, "there is no way to it"), dialing: endpoint)
            return
        }
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        TransportConnection.dial(
            host: way.host,
            port: way.port,
            tls: self.route.tls.current,
            peers: self.route.policy,
            settings: self.route.settings,
            limits: self.route.limits,
            linkSwitch: self.route.linkSwitch,
            on: self.eventLoop
        ).whenComplete { result in
            switch result {
            case .success(let connection): bound.value.connected(connection, to: endpoint)
            case .failure(let error): bound.value.failed(error, dialing: endpoint)
            }
        }
    }

    private func connected(_ connection: TransportConnection, to endpoint: SocketEndpoint) {
        guard case .dialing = self.state else {
            connection.close()
            return
        }
        // In a group, a certificate names no member, and a successor has its predecessor's address.
        let answering = connection.peerSettings.nodeID
        if case .anyNode = self.route.policy, answering != self.peer.rawValue {
            connection.close()
            let error = TransportError(.handshake, "node \(answering) has this address")
            return self.failed(error, dialing: endpoint)
        }
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        let call = connection.openStream(
            PeerMethod.exchange.rawValue,
            body: [],
            credit: NodeLimits.answerCredit,
            events: ClientCallEvents(
                message: { call, message in bound.value.answered(message, on: call) },
                ended: { _, _, _ in connection.close() }
            )
        )
        self.state = .up(connection, call)
        self.connectedAt = self.now
        self.route.addresses.succeeded(endpoint)
        connection.closeFuture.whenSuccess { bound.value.closed($0) }
        self.prober = self.eventLoop.scheduleRepeatedTask(
            initialDelay: .zero,
            delay: NodeLimits.probeInterval
        ) { _ in bound.value.probe() }
        self.consensus?.peerConnected(
            self.peer,
            // Release 591e845 says nothing of it.
            format: max(connection.peerSettings.format, FormatLevel.first)
        )
    }

    private func probe() {
        guard let clock = self.consensus?.time.clock else { return }
        var probe = PeerBatch()
        probe.probe = clock.monotonicNanoseconds()
        self.send(probe)
        // A peer that refuses this node takes the connection first and closes it at once.
        guard self.now - self.connectedAt >= NodeLimits.peerHeldMin else { return }
        self.waitMilliseconds = NodeLimits.redialMillisecondsMin
        guard !self.troubles.isEmpty else { return }
        self.troubles.clear()
        self.logger.notice("peer is connected", metadata: ["peer": "\(self.peer.rawValue)"])
    }

    /// What the peer says to a node that it does not dial: one that it does not count.
    private func answered(_ message: ByteBuffer, on call: ClientCall) {
        guard case .up(let connection, _) = self.state else { return }
        do throws(WireError) {
            let batch = try unsafe message.withReading { bytes throws(WireError) in
                unsafe try PeerBatch.decode(bytes, using: self.arena)
            }
            call.grantCredit(1)
            self.consensus?.received(batch, from: self.peer)
        } catch {
            self.logger.warning(
                "a peer answered with a batch that cannot be read; its connection is closed",
                metadata: ["peer": "\(self.peer.rawValue)", "error": "\(error)"]
            )
            connection.close()
        }
    }

    private func closed(_ reason: TransportError) {
        guard case .up = self.state else { return }
        self.prober?.cancel()
        self.prober = nil
        self.state = .waiting
        let isRefusal = reason.code == .goaway && self.troubles.isNews("\(reason)")
        self.logger.log(
            level: isRefusal ? .warning : .info,
            "peer disconnected",
            metadata: ["peer": "\(self.peer.rawValue)", "reason": "\(reason)"]
        )
        self.consensus?.peerDisconnected(self.peer)
        self.redialLater()
    }

    private func failed(_ error: any Error, dialing endpoint: SocketEndpoint) {
        guard case .dialing = self.state else { return }
        self.state = .waiting
        if (error as? TransportError)?.saysRevoked == true { self.consensus?.reportRevocation() }
        self.logger.log(
            level: self.troubles.isNews("\(endpoint) \(error)") ? .warning : .debug,
            "peer cannot be reached",
            metadata: [
                "peer": "\(self.peer.rawValue)", "address": "\(endpoint)", "error": "\(error)",
            ]
        )
        if self.route.addresses.failed(endpoint) { self.redialLater() } else { self.dial() }
    }

    private func redialLater() {
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.eventLoop.scheduleTask(in: .milliseconds(self.waitMilliseconds)) {
            bound.value.dial()
        }
        self.waitMilliseconds = min(self.waitMilliseconds * 2, NodeLimits.redialMillisecondsMax)
    }
}

@available(*, unavailable)
extension PeerLink: Sendable {}
