package import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import NIOCore
internal import NIOPosix

/// Single calls to the client port of one node, which may be running or waiting.
package struct MemberCaller: Sendable {
    /// The methods that only serve to form a cluster.
    enum Method: String {
        /// Asks a waiting node to form the cluster.
        case initialize = "bandera.start.v1.Start/Initialize"
        /// Asks a running node whether the caller may start with an empty folder and `--initialize`.
        case checkFounder = "bandera.start.v1.Start/CheckFounder"
    }

    /// A request to form the cluster.
    package struct Initialization: Sendable {
        /// A protobuf message whose field 1 is true; earlier releases send and read no body.
        private static let ignoringBackups: [UInt8] = [0x08, 0x01]

        /// Whether to form an empty cluster although backups exist.
        let ignoresBackups: Bool

        package init(ignoresBackups: Bool) { self.ignoresBackups = ignoresBackups }

        init(body: [UInt8]) { self.ignoresBackups = body == Self.ignoringBackups }

        var body: [UInt8] { self.ignoresBackups ? Self.ignoringBackups : [] }
    }

    /// The state of a node.
    package enum Finding: Sendable {
        case running(StatusResponse)
        case waiting(WaitingReason, node: UInt64)
        /// There was no usable answer, for this reason.
        case silent(String)
    }

    private static let timeout = TimeAmount.seconds(5)

    private let cluster: String
    private let credentials: NodeConfiguration.Credentials

    /// Takes the name of the cluster, which may be empty, and the caller's files.
    package init(cluster: String, credentials: NodeConfiguration.Credentials) {
        self.cluster = cluster
        self.credentials = credentials
    }

    init(_ configuration: NodeConfiguration) {
        self.init(cluster: configuration.cluster, credentials: configuration.credentials)
    }

    /// Why the caller's files cannot be used; no wait would change that.
    package var faultOfCredentials: String? {
        do throws(TLSError) {
            _ = try self.makeContext()
            return nil
        } catch {
            return error.message
        }
    }

    /// Asks a node for its state.
    package func look(at address: String) async -> Finding {
        await self.finding(ClientMethod.status.rawValue, StatusRequest().encode(), at: address)
    }

    /// Asks a waiting node to form the cluster; it does so only if all members wait.
    package func initialize(_ request: Initialization, at address: String) async -> Finding {
        await self.finding(Method.initialize.rawValue, request.body, at: address)
    }

    /// Asks for a change of the members, and returns the result.
    func administer(_ action: ClusterAction, at address: String) async -> Status {
        let body = AdministerRequest(command: action).encode()
        return await self.call(ClientMethod.administer.rawValue, body, at: address).end.status
    }

    /// Makes a call on a new connection, so that changed addresses and certificates are followed.
    func call(
        _ method: String,
        _ body: [UInt8],
        at address: String,
        as node: UInt64 = 0
    ) async -> (end: End, node: UInt64) {
        do {
            let connection = try await self.connect(to: address, as: node)
            defer { connection.close() }
            let end = await connection.result(of: method, body: body, timeout: Self.timeout)
            return (end, connection.peerSettings.nodeID)
        } catch {
            let failure = error as? TransportError
            // The system's details only help with a failed handshake.
            let cause: String =
                failure?.code == .connectFailed ? failure?.message ?? "" : "\(error)"
            return (End(status: Status(code: .unavailable, message: cause)), 0)
        }
    }

    private func finding(_ method: String, _ body: [UInt8], at address: String) async -> Finding {
        let (end, node) = await self.call(method, body, at: address)
        if let reason = WaitingReason(end.status) { return .waiting(reason, node: node) }
        guard end.status.code == .ok, let status = try? StatusResponse.decode(end.body) else {
            return .silent(end.status.message)
        }
        return .running(status)
    }

    func connect(to address: String, as node: UInt64) async throws -> TransportConnection {
        guard let endpoint = SocketEndpoint(address) else {
            throw NodeError(.configuration, "\"\(address)\" is not an address")
        }
        var limits = TransportLimits()
        // A page of raw events exceeds the default frame.
        limits.wire = .sdk
        limits.connectTimeout = NodeLimits.peerConnectTimeout
        limits.handshakeTimeout = Self.timeout
        return try await TransportConnection.connect(
            host: endpoint.host,
            port: endpoint.port,
            tls: try self.makeContext(),
            settings: Settings(limits: limits.wire, cluster: self.cluster, nodeID: node),
            limits: limits,
            on: MultiThreadedEventLoopGroup.singleton.next()
        )
    }

    private func makeContext() throws(TLSError) -> TLSContext {
        let tls = TLSConfiguration(
            role: .client,
            alpn: NodeLimits.clientProtocol,
            certificate: .file(self.credentials.certificate),
            key: .file(self.credentials.key),
            authority: .file(self.credentials.authority),
            peers: self.cluster.isEmpty ? .anyNodeOfAuthority : .anyNode(cluster: self.cluster)
        )
        return try TLSContext.make(tls)
    }
}
