internal import BanderaClientProtocol
package import BanderaTLS
package import BanderaWire
internal import Doors
internal import GRPCProtocol
package import NIOCore
package import Service

/// One call of a gRPC client.
///
/// MUST only be used on its event loop. Once it has ended, nothing that is sent reaches anybody.
package final class GRPCCall: HoldableCall {
    /// Names the call in the response and in the log.
    package let requestID: String
    package let startedAt: NIODeadline
    package var userState: AnyObject?
    package var isStale = false
    /// Whether the call lasts long on purpose.
    package private(set) var isHeld: Bool

    /// `nil` if the node has no such method.
    let method: GRPCMethod?
    /// The metadata.
    let request: WebRequest
    let connection: HTTP2Connection
    /// Whether the request of a watch has arrived.
    var hasStarted = false
    /// `nil` once the call has ended.
    var stream: GRPCStream?
    private(set) var deadline = NIODeadline.distantFuture
    private(set) var responseBytesMax = GatewayLimits.responseBytesDefault
    private(set) var encoding: String?
    /// Whether the answer is that of an earlier call with the same idempotency key.
    private(set) var isReplayed = false
    private let sentPath: String
    /// `nil` without a bearer token.
    package let knownCaller: KnownCaller?

    init(path: String, _ request: WebRequest, on connection: HTTP2Connection) {
        self.sentPath = path
        self.method = GRPCMethod.byPath[path]
        self.isHeld = self.method?.isEndless ?? false
        self.connection = connection
        self.startedAt = connection.loop.eventLoop.now
        self.requestID = connection.loop.requestID(for: request)
        let token = connection.token.caller(of: request)
        self.knownCaller = token
        // A proxy's certificate says nothing about its clients, and a token names its own caller.
        let isDirect = connection.certificate != nil && !ReverseProxy.isForwarded(request)
        self.certificate = isDirect && token == nil ? connection.certificate : nil
        var request = request
        connection.loop.proxy.translate(&request, from: connection.peerAddress)
        self.request = request
    }

    /// Reads the metadata that the call depends on, and returns its method.
    func prepare() throws(Status) -> GRPCMethod {
        guard let method = self.method else {
            throw Status(
                code: .unimplemented,
                message: "this node has no such method; reflection lists its methods"
            )
        }
        let type = self.request.header("content-type") ?? ""
        guard
            !type.hasPrefix("application/grpc+")
                || type.prefix(while: { $0 != ";" }) == "application/grpc+proto"
        else {
            throw Status(code: .unimplemented, message: "this node only reads protobuf over gRPC")
        }
        try SecretCheck.check(self.request, hasToken: self.knownCaller != nil)
        self.encoding = self.request.header("grpc-encoding")
        if let timeout = self.request.header("grpc-timeout") {
            self.deadline = self.startedAt + .nanoseconds(try GRPCTimeout.nanoseconds(timeout))
        }
        if let text = self.request.header("bandera-response-bytes") {
            let allowed = GatewayLimits.responseBytesDefault...GatewayLimits.answerBytesMax
            guard let count = Int(text), allowed.contains(count) else {
                throw Status(
                    code: .invalidArgument,
                    message: "bandera-response-bytes must be a number from \(allowed.lowerBound) "
                        + "to \(allowed.upperBound)"
                )
            }
            self.responseBytesMax = count
        }
        return method
    }

    /// The path of the method, for logs; an unknown one could contain anything.
    package var path: String { self.method == nil ? "/*" : self.sentPath }
    /// The IP address of the client, also behind trusted proxies.
    package var clientAddress: String { self.request.forwardedFor ?? self.connection.peerAddress }
    /// Whether responses are compressed: they are for a client that compresses its requests.
    var compresses: Bool { self.encoding == "gzip" }

    // MARK: The service's view

    package let certificate: PeerCertificate?
    package var credentials: Credentials {
        Credentials(
            certificate: self.certificate?.identity,
            // Only a sign-in link asks for the token itself.
            token: self.method == .client(.signInLink) ? Array(self.request.token.utf8) : [],
            tokenHash: self.knownCaller?.tokenHash
        )
    }
    package var idempotencyKey: String? { self.request.header("idempotency-key") }
    /// Leaves room for the element that ends a portion, and for what surrounds a list.
    package var answerBytesMax: Int { self.responseBytesMax - GatewayLimits.messageBytesMax }
    package var millisecondsRemaining: Int64 {
        let time =
            self.deadline == .distantFuture ? GatewayLimits.answerTimeout : self.deadline - .now()
        return time.nanoseconds / 1_000_000
    }
    package var isWatching: Bool { self.connection.watchCount > 0 }
    package var isOpen: Bool { self.stream != nil }
    package var packer: any AnswerPacker {
        GRPCPacker(bytesMax: self.responseBytesMax, compresses: self.compresses)
    }

    /// Only the client's deadline limits a call, so there is nothing to extend.
    package func hold(for time: TimeAmount) { self.isHeld = true }

    package func answer(_ packed: PackedAnswer) {
        if let refusal = packed.refusal { return self.refuse(refusal) }
        self.isReplayed = packed.isReplayed
        self.stream?.answer(ByteBuffer(message: packed))
    }

    package func answer(evaluation body: [UInt8]) { self.answerDecoding(evaluation: body) }

    package func refuse(_ status: Status) { self.stream?.end(status) }

    /// Sends one of the messages of a response that the door itself makes.
    func send(_ body: [UInt8]) {
        let packer = GRPCPacker(bytesMax: self.responseBytesMax, compresses: self.compresses)
        self.stream?.sendOwn(ByteBuffer(message: packer.pack(body: body)))
    }
}

@available(*, unavailable)
extension GRPCCall: Sendable {}
