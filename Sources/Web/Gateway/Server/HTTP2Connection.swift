internal import BanderaTLS
internal import BanderaTransport
internal import BanderaValues
internal import BanderaWire
internal import HTTP2
internal import NIOCore

/// Carries the bytes of an HTTP/2 session, and has what its streams share.
final class HTTP2Connection: ChannelInboundHandler, Exchange, Flushable {
    typealias InboundIn = ByteBuffer

    let loop: GatewayLoop
    let session = HTTP2Session(
        streamsMax: GatewayLimits.streamsMax,
        headBytesMax: GatewayLimits.headBytesMax
    )
    /// The client's certificate of the cluster, if it showed one.
    let certificate: PeerCertificate?
    let token = KnownToken()
    /// The bytes of gRPC's incomplete requests and unread responses, and its open watches.
    var receivedBytes = 0
    var unsentBytes = 0
    var watchCount = 0
    let requestBodies = BodyBudget(GatewayLimits.requestBodies)
    let responseBodies = BodyBudget(GatewayLimits.responseBodies)
    var slot = -1
    private let outlet: Outlet
    private let tls: TLSHandler?
    private var lapse: Status?
    private var isFlushDue = false
    /// Whether the session is no longer used.
    private var isOver = false
    /// The last read or ping, and the last time with a stream.
    private var quietSince: NIODeadline
    private var idleSince: NIODeadline
    /// The start of the session's counts.
    private var countedSince: NIODeadline

    init(_ outlet: Outlet, tls: TLSHandler?, on loop: GatewayLoop) {
        (self.outlet, self.tls, self.loop) = (outlet, tls, loop)
        self.certificate = tls?.certificate
        let now = loop.eventLoop.now
        (self.quietSince, self.idleSince, self.countedSince) = (now, now, now)
    }

    var isWritable: Bool { self.outlet.channel.isWritable }
    var peerAddress: String { self.outlet.channel.remoteAddress?.ipAddress ?? "" }

    /// Throws if the certificate was revoked, has expired or is no longer trusted.
    func checkCertificate() throws(Status) {
        guard let certificate = self.certificate else { return }
        if self.lapse == nil, let lapse = self.tls?.lapse() {
            self.lapse = Status(lapse, of: certificate.identity)
            // The client connects again, with a renewed certificate if it has one.
            self.loop.tell { _ in self.drain() }
        }
        if let lapse = self.lapse { throw lapse }
    }

    // MARK: Reading

    func handlerAdded(context: ChannelHandlerContext) {
        self.loop.add(self)
        self.flushSoon()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !self.isOver else { return }
        self.quietSince = self.loop.now
        guard self.session.receive(self.unwrapInboundIn(data)) else { return self.cut() }
        let counts = self.session.counts
        guard
            counts.resets > GatewayLimits.resetsMax
                || counts.controlFrames > GatewayLimits.controlFramesMax
        else { return }
        self.session.refuseFlood()
        self.flush()
        self.cut()
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        self.session.deliver { self.open($0) }
        self.flushSoon()
    }

    /// Gives a stream to gRPC or to HTTP, by its headers.
    private func open(_ stream: HTTP2Stream) -> any HTTP2StreamHandler {
        self.idleSince = self.loop.now
        let headers = HeaderFields(stream.headers)
        if let door = self.loop.service.grpc, !stream.isHeadTooLarge, stream.method == "POST",
            Self.isGRPC(headers["content-type"] ?? "")
        {
            let request = WebRequest(verb: "POST", address: .root, headers: headers)
            let handler = GRPCStream(
                GRPCCall(path: stream.path, request, on: self),
                on: stream,
                door: door
            )
            self.loop.add(handler)
            return handler
        }
        let exchange = WebExchange(HTTP2Writer(stream, of: self), loop: self.loop, on: self)
        self.loop.add(exchange)
        if stream.isHeadTooLarge {
            exchange.refuseMalformed(.headersTooLarge)
        } else {
            exchange.begin(stream.method, stream.path, headers, keepsAlive: true, needsHost: false)
        }
        return exchange
    }

    private static func isGRPC(_ type: String) -> Bool {
        type.isSame(as: "application/grpc") || type.hasPrefix("application/grpc+")
            || type.hasPrefix("application/grpc;")
    }

    // MARK: Writing

    /// Sends the session's frames after the other requests that are ready.
    func flushSoon() {
        if !exchange(&self.isFlushDue, with: true) { self.loop.flushSoon(self) }
    }

    /// Sends as many of the session's frames as the client takes; the others stay with their streams.
    func flush() {
        self.isFlushDue = false
        var hasMore = true
        while hasMore, !self.isOver, self.isWritable {
            hasMore = self.outlet.write {
                self.session.produce(into: &$0, limit: GatewayLimits.bufferBytesMax / 4)
            }
            self.outlet.flush()
        }
        guard !self.isOver, self.session.isOver else { return }
        self.endSession()
        self.outlet.closeWhenSent()
    }

    /// Sends a part of a response now, so that the pushes to all connections leave in one batch.
    func push(_ bytes: ByteBuffer, on stream: HTTP2Stream) {
        self.session.send(bytes, on: stream)
        self.flush()
    }

    func reset(_ stream: HTTP2Stream) {
        self.session.reset(stream)
        self.flushSoon()
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) { self.flushSoon() }

    // MARK: Time and trouble

    /// Ends an idle connection, pings a quiet one, and closes one that does not answer.
    func tick(_ now: NIODeadline) {
        if now - self.countedSince >= GatewayLimits.floodWindow {
            (self.countedSince, self.session.counts) = (now, (0, 0))
        }
        if self.session.isBusy { self.idleSince = now }
        if now - self.idleSince > GatewayLimits.keepAliveTimeout { self.drain() }
        guard now - self.quietSince > GatewayLimits.pingInterval else { return }
        guard !self.session.awaitsPing, !self.isOver else { return self.cut() }
        self.quietSince = now
        self.session.ping()
        self.flushSoon()
    }

    func drain() {
        guard !self.isOver else { return }
        self.session.shutDown()
        self.flushSoon()
    }

    func cut() {
        self.endSession()
        self.outlet.channel.close(promise: nil)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { self.cut() }

    func channelInactive(context: ChannelHandlerContext) { self.endSession() }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.endSession()
        self.loop.remove(self)
    }

    private func endSession() {
        if !exchange(&self.isOver, with: true) { self.session.close() }
    }
}

@available(*, unavailable)
extension HTTP2Connection: Sendable {}
