internal import BanderaClient
internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import FoundationEssentials
internal import LocalCluster
internal import NIOCore
internal import NIOPosix

/// The protocol between `cluster join` and a ``JoinDesk``: one method with JSON, over TLS.
enum JoinWire {
    struct Application: Codable, Sendable {
        var secret: String
        var publicKey: String
        var host: String
        var port: Int
        var region: String
        /// Whether the machine serves its new certificate on its ports, for the desk to check.
        var isListening = false
    }

    struct Grant: Codable, Sendable {
        var cluster: String
        var node: UInt64
        var certificate: String
        /// All CA certificates that the cluster trusts.
        var authorities: String
        /// The members, without the new node.
        var members: [NodeFile.Member]
    }

    typealias Handler = @Sendable (Application) async throws -> Grant

    fileprivate static let method = "bandera.v1.Join/Apply"
    fileprivate static let applicationBytesMax = 4_096
    private static let alpn = "bandera-join/1"
    private static let connectionsMax = 256
    private static let timeout = TimeAmount.seconds(60)
    private static var hello: Settings { Settings(limits: .client, cluster: "") }

    /// Listens with a node's certificate; without a handler, the port only proves who has it.
    static func listen(
        at endpoint: Endpoint,
        as files: NodeFile.Certificates,
        handler: Handler? = nil
    ) async throws -> TransportServer {
        var limits = TransportLimits()
        limits.connectionsMax = self.connectionsMax
        return try await TransportServer.bind(
            host: endpoint.listeningHost,
            port: endpoint.port,
            tls: try TLSContext.make(
                TLSConfiguration(
                    role: .server,
                    alpn: self.alpn,
                    certificate: .file(files.certificate),
                    key: .file(files.key),
                    authority: .file(files.ca),
                    clientVerification: .none,
                    peers: .anyNodeOfAuthority
                )
            ),
            group: MultiThreadedEventLoopGroup.singleton.next(),
            limits: limits,
            hello: self.hello
        ) { _ in JoinService(handler: handler) }
    }

    /// Connects to a port of ``listen(at:as:handler:)``, and verifies its certificate.
    static func connect(
        to endpoint: Endpoint,
        trusting authority: String,
        expecting peers: PeerPolicy
    ) async throws -> TransportConnection {
        try await TransportConnection.connect(
            host: endpoint.host,
            port: endpoint.port,
            tls: try TLSContext.make(
                TLSConfiguration(
                    role: .client,
                    alpn: self.alpn,
                    certificate: nil,
                    key: nil,
                    authority: .text(authority),
                    peers: peers
                )
            ),
            settings: self.hello,
            on: MultiThreadedEventLoopGroup.singleton.next()
        )
    }

    /// Sends an application to the desk that a token names.
    static func send(_ application: Application, with token: JoinToken) async throws -> Grant {
        guard let endpoint = Endpoint(token.address) else {
            throw CommandFailure.usage(Texts.invalidEndpoint(token.address, from: "the join token"))
        }
        do {
            let connection = try await self.connect(
                to: endpoint,
                trusting: token.authority,
                expecting: .anyNodeOfAuthority
            )
            defer { connection.close() }
            let body = Array(try JSONEncoder().encode(application))
            let answer = try await connection.unary(self.method, body: body, timeout: self.timeout)
            return try JSONDecoder().decode(Grant.self, from: Data(answer))
        } catch let status as Status {
            let isOutage = status.code == .unavailable || status.code == .deadlineExceeded
            let exit: ExitStatus = status.code == .unauthenticated ? .unauthorized : .failed
            throw CommandFailure(
                isOutage ? .unavailable : exit,
                code: FailureCode(status),
                "cannot join: \(status.message)"
            )
        } catch let error as TransportError {
            throw token.failure(error)
        }
    }
}

/// Answers the applications of one listener.
private final class JoinService: TransportService {
    private let handler: JoinWire.Handler?

    init(handler: JoinWire.Handler?) { self.handler = handler }

    func received(call: ServerCall, request: Request) {
        guard let handler = self.handler, call.method == JoinWire.method,
            request.body.count <= JoinWire.applicationBytesMax,
            let application = try? JSONDecoder().decode(
                JoinWire.Application.self,
                from: Data(request.body)
            )
        else {
            return call.end(Status(code: .invalidArgument, message: "this is not a join request"))
        }
        let eventLoop = call.connection.eventLoop
        let bound = NIOLoopBound(call, eventLoop: eventLoop)
        eventLoop.makeFutureWithTask {
            let grant = try await handler(application)
            return [UInt8](try JSONEncoder().encode(grant))
        }.whenComplete { result in
            switch result {
            case .success(let body): bound.value.end(.ok, body: body)
            case .failure(let error):
                let message = (error as? CommandFailure)?.what ?? "\(error)"
                bound.value.end(error as? Status ?? Status(code: .internal, message: message))
            }
        }
    }
}

extension Endpoint {
    /// The address to listen on: all interfaces, because a cloud often translates the public one.
    var listeningHost: String {
        self.isLoopback ? self.host : self.host.contains(":") ? "::" : "0.0.0.0"
    }
}
