internal import NIOCore
internal import NIOHTTP1

/// What a `WebExchange` writes, whichever version of HTTP its client speaks.
enum WebOutput {
    /// The client may send the body that it asked about.
    case proceed
    /// The bytes that every response starts with, ahead of it. If the client has gone, its system resets the connection.
    case probe
    /// A whole response. `hasBody` is false for what has none by its kind; then `body` only says how long it would be.
    case response(status: Int, [WebResponse.Field], body: [UInt8], hasBody: Bool)
    /// A response that goes on until its end.
    case begin([WebResponse.Field])
    case bytes(ByteBuffer)
    case end
}

/// Writes responses of HTTP/1.1, each in one piece, and lets in one request at a time.
///
/// Streams end with their connection, so that what is sent to thousands needs no frame for each.
final class HTTP1Handler: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = WebOutput
    typealias OutboundOut = ByteBuffer

    private static let version: StaticString = "HTTP/1.1 "

    /// Whether a request was handed on that is not answered yet.
    private var isBusy = false
    /// What came after it.
    private var held = CircularBuffer<HTTPServerRequestPart>()
    private var owesRead = false
    /// Whether the client has closed its side after the held requests.
    private var owesEndOfInput = false
    private var hasProbed = false
    /// Whether the newest request offers another protocol, and whether all of it has arrived.
    private var newest = (offersUpgrade: false, isWhole: false)

    /// Whether a request that offers another protocol has just ended; `true` only once for each.
    func takeUpgradeOffer() -> Bool {
        guard self.newest == (true, true) else { return false }
        self.newest.offersUpgrade = false
        return true
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let part = self.unwrapInboundIn(data)
        switch part {
        case .head(let head):
            self.newest = (head.headers.contains(name: "upgrade") || head.method == .CONNECT, false)
        case .body: break
        case .end: self.newest.isWhole = true
        }
        guard self.held.isEmpty else { return self.held.append(part) }
        if case .head = part {
            guard !self.isBusy else { return self.held.append(part) }
            self.isBusy = true
        }
        context.fireChannelRead(self.wrapInboundOut(part))
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard !self.held.isEmpty, event as? ChannelEvent == .inputClosed else {
            return context.fireUserInboundEventTriggered(event)
        }
        self.owesEndOfInput = true
    }

    /// A client that sends requests faster than it takes answers is not read from.
    func read(context: ChannelHandlerContext) {
        if self.held.isEmpty { context.read() } else { self.owesRead = true }
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        var bytes: ByteBuffer
        switch self.unwrapOutboundIn(data) {
        case .proceed: bytes = ByteBuffer(string: "HTTP/1.1 100 Continue\r\n\r\n")
        case .probe:
            bytes = ByteBuffer(staticString: Self.version)
            self.hasProbed = true
        case .bytes(let part): bytes = part
        case .end:
            bytes = ByteBuffer()
            self.answered(context)
        case .begin(let fields): bytes = self.head(200, fields, capacity: 512, context)
        case .response(let status, let fields, let body, let hasBody):
            bytes = self.head(status, fields, capacity: 512 + body.count, context)
            if hasBody { bytes.writeBytes(body) }
            self.answered(context)
        }
        context.write(self.wrapOutboundOut(bytes), promise: promise)
    }

    private func head(
        _ status: Int,
        _ fields: [WebResponse.Field],
        capacity: Int,
        _ context: ChannelHandlerContext
    ) -> ByteBuffer {
        var bytes = context.channel.allocator.buffer(capacity: capacity)
        if !self.hasProbed { bytes.writeStaticString(Self.version) }
        bytes.writeString(String(status))
        bytes.writeStaticString(" ")
        bytes.writeString(HTTPResponseStatus(statusCode: status).reasonPhrase)
        for (name, value) in fields {
            bytes.writeStaticString("\r\n")
            bytes.writeString(name)
            bytes.writeStaticString(": ")
            bytes.writeString(value)
        }
        bytes.writeStaticString("\r\n\r\n")
        return bytes
    }

    /// Lets in the next request, in a later turn: the service may be in the middle of the answer.
    private func answered(_ context: ChannelHandlerContext) {
        self.isBusy = false
        guard !self.held.isEmpty else { return }
        let bound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        context.eventLoop.execute { bound.value.0.release(bound.value.1) }
    }

    private func release(_ context: ChannelHandlerContext) {
        while let part = self.held.first {
            if case .head = part {
                guard !self.isBusy else { return }
                self.isBusy = true
            }
            self.held.removeFirst()
            context.fireChannelRead(self.wrapInboundOut(part))
        }
        if self.owesEndOfInput {
            self.owesEndOfInput = false
            return context.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
        }
        guard self.owesRead else { return }
        self.owesRead = false
        context.read()
    }
}

/// Writes responses of HTTP/2, one to each stream.
final class HTTP2Handler: ChannelOutboundHandler {
    typealias OutboundIn = WebOutput
    typealias OutboundOut = HTTPServerResponsePart

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        switch self.unwrapOutboundIn(data) {
        case .proceed: self.write(Self.head(100, []), promise, context)
        case .probe: promise?.succeed()
        case .begin(let fields): self.write(Self.head(200, fields), promise, context)
        case .bytes(let bytes): self.write(.body(.byteBuffer(bytes)), promise, context)
        case .end: self.write(.end(nil), promise, context)
        case .response(let status, let fields, let body, let hasBody):
            self.write(Self.head(status, fields), nil, context)
            if hasBody, !body.isEmpty {
                self.write(.body(.byteBuffer(ByteBuffer(bytes: body))), nil, context)
            }
            self.write(.end(nil), promise, context)
        }
    }

    private func write(
        _ part: HTTPServerResponsePart,
        _ promise: EventLoopPromise<Void>?,
        _ context: ChannelHandlerContext
    ) {
        context.write(self.wrapOutboundOut(part), promise: promise)
    }

    private static func head(_ status: Int, _ fields: [WebResponse.Field]) -> HTTPServerResponsePart
    {
        var headers = HTTPHeaders()
        // It says nothing in HTTP/2, and is not allowed there.
        for (name, value) in fields where name != "connection" {
            headers.add(name: name, value: value)
        }
        return .head(
            HTTPResponseHead(
                version: .http2,
                status: HTTPResponseStatus(statusCode: status),
                headers: headers
            )
        )
    }
}
