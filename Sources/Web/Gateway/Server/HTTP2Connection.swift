internal import BanderaTLS
internal import BanderaTransport
internal import BanderaValues
internal import BanderaWire
internal import NIOCore
internal import NIOHPACK
internal import NIOHTTP1
internal import NIOHTTP2

/// What the streams of one HTTP/2 connection share.
final class HTTP2Connection {
    let loop: GatewayLoop
    let channel: any Channel
    /// The client's certificate of the cluster, if it showed one.
    let certificate: PeerCertificate?
    var token = KnownToken()
    /// The bytes of gRPC's incomplete requests and unread responses, and its open watches.
    var receivedBytes = 0
    var unsentBytes = 0
    var watchCount = 0
    let requestBodies = BodyBudget(GatewayLimits.requestBodies)
    let responseBodies = BodyBudget(GatewayLimits.responseBodies)
    private let tls: TLSHandler?
    private var lapse: Status?
    fileprivate var streamCount = 0

    private init(_ channel: any Channel, tls: TLSHandler?, loop: GatewayLoop) {
        self.loop = loop
        self.channel = channel
        self.tls = tls
        self.certificate = tls?.certificate
    }

    /// Puts HTTP/2 on a channel that is open already.
    static func speak(on channel: any Channel, tls: TLSHandler?, loop: GatewayLoop) throws {
        let bound = NIOLoopBound(
            HTTP2Connection(channel, tls: tls, loop: loop),
            eventLoop: loop.eventLoop
        )
        let management = NIOHTTP2ServerConnectionManagementHandler(
            eventLoop: loop.eventLoop,
            configuration: .init(
                maxIdleTime: GatewayLimits.keepAliveTimeout,
                maxAge: nil,
                maxGraceTime: nil,
                keepalive: nil
            )
        )
        var connection = NIOHTTP2Handler.ConnectionConfiguration()
        connection.initialSettings = HTTP2Opening.hiddenSettings
        // The body of a refused stream that SwiftNIO has forgotten would end the connection.
        connection.maximumRecentlyResetStreams = GatewayLimits.streamsMax
        connection.controlFrameRateLimit.maximumCount = GatewayLimits.controlFrames.count
        connection.controlFrameRateLimit.windowLength = GatewayLimits.controlFrames.window
        var streams = NIOHTTP2Handler.StreamConfiguration()
        streams.streamResetFrameRateLimit.maximumCount = GatewayLimits.resets.count
        streams.streamResetFrameRateLimit.windowLength = GatewayLimits.resets.window
        let pipeline = channel.pipeline.syncOperations
        try pipeline.addHandler(IdleStateHandler(readTimeout: GatewayLimits.pingInterval))
        let opening = HTTP2Opening()
        try pipeline.addHandler(opening)
        _ = try pipeline.configureHTTP2Pipeline(
            mode: .server,
            connectionConfiguration: connection,
            streamConfiguration: streams,
            streamDelegate: management.http2StreamDelegate
        ) { stream in
            stream.eventLoop.makeCompletedFuture {
                try stream.pipeline.syncOperations.addHandler(StreamChoice(bound.value))
            }
        }
        try opening.announce(on: channel)
        try pipeline.addHandler(management)
        try pipeline.addHandler(ConnectionEnd())
        // The management came after the connection was opened.
        try pipeline.context(handlerType: NIOHTTP2Handler.self).fireChannelActive()
    }

    var peerAddress: String { self.channel.remoteAddress?.ipAddress ?? "" }

    /// Throws if the certificate was revoked, has expired or is no longer trusted.
    func checkCertificate() throws(Status) {
        guard let certificate = self.certificate else { return }
        if self.lapse == nil, let lapse = self.tls?.lapse() {
            self.lapse = Status(lapse, of: certificate.identity)
            // The client connects again, with a renewed certificate if it has one.
            self.loop.tell { [channel] _ in GatewayLoop.end(channel) }
        }
        if let lapse = self.lapse { throw lapse }
    }
}

@available(*, unavailable)
extension HTTP2Connection: Sendable {}

/// Gives a stream the handlers of gRPC or those of HTTP, by its headers.
private final class StreamChoice: ChannelInboundHandler {
    typealias InboundIn = HTTP2Frame.FramePayload
    typealias InboundOut = HTTP2Frame.FramePayload
    typealias OutboundOut = HTTP2Frame.FramePayload

    private let connection: HTTP2Connection
    private var hasChosen = false
    private var isCounted = false

    init(_ connection: HTTP2Connection) { self.connection = connection }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !self.hasChosen, case .headers(var frame) = self.unwrapInboundIn(data) else {
            return context.fireChannelRead(data)
        }
        self.hasChosen = true
        // SwiftNIO requires it, but HAProxy sends only `Host` for a client of HTTP/1.1.
        if !frame.headers.contains(name: ":authority") {
            frame.headers.add(name: ":authority", value: frame.headers.first(name: "host") ?? "")
        }
        do {
            try self.choose(by: frame.headers, context)
            context.fireChannelRead(self.wrapInboundOut(.headers(frame)))
        } catch {
            context.close(promise: nil)
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        if self.isCounted { self.connection.streamCount -= 1 }
        self.isCounted = false
        context.fireChannelInactive()
    }

    private func choose(by headers: HPACKHeaders, _ context: ChannelHandlerContext) throws {
        guard self.connection.streamCount < GatewayLimits.streamsMax else {
            let refusal = self.wrapOutboundOut(.rstStream(.refusedStream))
            return context.writeAndFlush(refusal, promise: nil)
        }
        self.connection.streamCount += 1
        self.isCounted = true
        let (pipeline, loop) = (context.pipeline.syncOperations, self.connection.loop)
        if let door = loop.service.grpc, Self.isGRPC(headers) {
            var metadata = HTTPHeaders()
            metadata.reserveCapacity(headers.count)
            for (name, value, _) in headers where name.utf8.first != UInt8(ascii: ":") {
                metadata.add(name: name, value: value)
            }
            let call = GRPCCall(
                path: headers.first(name: ":path") ?? "",
                WebRequest(verb: "POST", address: .root, headers: metadata),
                on: self.connection
            )
            return try pipeline.addHandler(GRPCStream(call, door: door))
        }
        try pipeline.addHandler(HTTP2FramePayloadToHTTP1ServerCodec())
        try pipeline.addHandler(HTTP2Handler())
        try pipeline.addHandler(WebExchange(loop: loop, on: self.connection))
    }

    private static func isGRPC(_ headers: HPACKHeaders) -> Bool {
        guard let type = headers.first(name: "content-type") else { return false }
        return type.utf8.prefix { $0 != UInt8(ascii: "+") && $0 != UInt8(ascii: ";") }
            .elementsEqual("application/grpc".utf8) && headers.first(name: ":method") == "POST"
    }
}

/// Pings a quiet HTTP/2 connection, and closes one that does not answer or on which something went wrong.
private final class ConnectionEnd: ChannelInboundHandler {
    typealias InboundIn = HTTP2Frame
    typealias OutboundOut = HTTP2Frame

    private var awaitsPing = false

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if case .ping(_, ack: true) = self.unwrapInboundIn(data).payload { self.awaitsPing = false }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard event is IdleStateHandler.IdleStateEvent else { return }
        guard !self.awaitsPing else { return context.close(promise: nil) }
        self.awaitsPing = true
        let ping = HTTP2Frame(streamID: .rootStream, payload: .ping(HTTP2PingData(), ack: false))
        context.writeAndFlush(self.wrapOutboundOut(ping), promise: nil)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
