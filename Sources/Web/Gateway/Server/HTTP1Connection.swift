internal import BanderaValues
internal import BanderaWire
internal import NIOCore
internal import NIOHTTP1

/// Lets the requests of an HTTP/1.1 connection in one at a time, and writes each response in one piece.
///
/// Streams end with their connection, so that what is sent to thousands needs no frame for each.
final class HTTP1Connection: ChannelDuplexHandler, RemovableChannelHandler, Flushable {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundIn = ByteBuffer

    /// What a client sends; the exchange gets it in the same order.
    private enum Input {
        case head(HTTPRequestHead, HeaderFields)
        case body(ByteBuffer)
        case end
        case malformed(Status)
        case closed
    }

    private static var version: StaticString { "HTTP/1.1 " }

    private let loop: GatewayLoop
    private let outlet: Outlet
    /// `nil` once the connection has closed.
    private var exchange: WebExchange?
    /// Whether a request was handed on that is not answered yet.
    private var isBusy = false
    /// What came after it.
    private var held: ArraySlice<Input> = []
    private var owesRead = false
    private var hasProbed = false
    private var hasAnswered = false
    private var hasReadPart = false
    /// Whether the newest request offers another protocol, and whether all of it has arrived.
    private var newest = (offersUpgrade: false, isWhole: false)

    init(_ outlet: Outlet, on loop: GatewayLoop) { (self.outlet, self.loop) = (outlet, loop) }

    func handlerAdded(context: ChannelHandlerContext) {
        let exchange = WebExchange(self, loop: self.loop)
        self.exchange = exchange
        self.loop.add(exchange)
    }

    func handlerRemoved(context: ChannelHandlerContext) { self.exchange.take()?.closed() }

    func channelInactive(context: ChannelHandlerContext) { self.exchange.take()?.closed() }

    /// Whether a request that offers another protocol has just ended; `true` only once for each.
    func takeUpgradeOffer() -> Bool {
        guard self.newest == (true, true) else { return false }
        self.newest.offersUpgrade = false
        return true
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        self.hasReadPart = true
        switch self.unwrapInboundIn(data) {
        case .head(let head):
            let fields = HeaderFields(Array(head.headers))
            self.newest = (fields["upgrade"] != nil || head.method == .CONNECT, false)
            self.receive(.head(head, fields))
        case .body(let bytes): self.receive(.body(bytes))
        case .end:
            self.newest.isWhole = true
            self.receive(.end)
        }
    }

    private func receive(_ input: Input) {
        if !self.held.isEmpty || !self.admit(input) { self.held.append(input) }
    }

    /// Hands input to the exchange; `false` if it has to wait until a response is made, or read.
    private func admit(_ input: Input) -> Bool {
        switch input {
        case .head(let head, let fields):
            guard !self.isBusy, self.isWritable else { return false }
            self.isBusy = true
            self.exchange?.begin(
                head.method.rawValue,
                head.uri,
                fields,
                keepsAlive: head.isKeepAlive,
                needsHost: head.version == .http1_1
            )
        case .body(let bytes): self.exchange?.received(Array(buffer: bytes), isLast: false)
        case .end: self.exchange?.received([], isLast: true)
        case .malformed(let status):
            guard self.exchange?.owesResponse != true else { return false }
            self.exchange?.refuseMalformed(status)
        case .closed: self.endInput()
        }
        return true
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        if !self.hasReadPart { self.exchange?.receivedPartOfHead() }
        self.hasReadPart = false
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event as? ChannelEvent == .inputClosed { self.receive(.closed) }
    }

    /// Sends the bytes that every response starts with: if the client has gone, its system resets the connection.
    private func endInput() {
        self.owesRead = false
        guard self.exchange?.inputClosed() == true, !self.hasProbed else { return }
        self.hasProbed = true
        self.outlet.send(ByteBuffer(staticString: Self.version))
    }

    /// A client that sends requests faster than it takes answers is not read from.
    func read(context: ChannelHandlerContext) {
        if self.held.isEmpty { context.read() } else { self.owesRead = true }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        guard self.isWritable else { return }
        self.exchange?.drained(wasFull: true)
        self.releaseHeldSoon()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard let cause = error as? HTTPParserError else { return self.cut() }
        let status = Status(
            code: .invalidArgument,
            message: "this is not a request of HTTP: \(cause)"
        )
        self.receive(.malformed(cause == .headerOverflow ? .headersTooLarge : status))
    }

    func flush() { self.outlet.flush() }

    /// Lets in what waits, in a later turn: the service may be in the middle of the answer.
    private func releaseHeldSoon() {
        guard !self.held.isEmpty else { return }
        self.loop.eventLoop.assumeIsolated().execute { self.releaseHeld() }
    }

    private func releaseHeld() {
        while let input = self.held.first {
            guard self.admit(input) else { return }
            self.held.removeFirst()
        }
        self.held = []
        if Swift.exchange(&self.owesRead, with: false) { self.outlet.channel.read() }
    }
}

extension HTTP1Connection: ResponseWriter {
    var peerAddress: String? { self.outlet.channel.remoteAddress?.ipAddress }
    var isWritable: Bool { self.outlet.channel.isWritable }

    func proceed() { self.outlet.send(ByteBuffer(string: "HTTP/1.1 100 Continue\r\n\r\n")) }

    func respond(_ head: borrowing ResponseHead, body: [UInt8]) {
        self.write(head, body: body)
        // Only a client that reuses its connections gains from a common flush.
        if self.hasAnswered, !head.isLast, !self.outlet.isFull {
            self.loop.flushSoon(self)
        } else {
            self.flush()
        }
        self.end()
    }

    func begin(_ head: borrowing ResponseHead) {
        self.write(head, body: [])
        self.flush()
        self.releaseHeldSoon()
    }

    func send(_ bytes: ByteBuffer) { self.outlet.send(bytes) }

    func end() {
        (self.isBusy, self.hasAnswered) = (false, true)
        self.releaseHeldSoon()
    }

    func closeWhenSent() { self.outlet.closeWhenSent() }

    func cut() {
        self.flush()
        self.outlet.channel.close(promise: nil)
    }

    private func write(_ head: borrowing ResponseHead, body: [UInt8]) {
        self.outlet.write { bytes in
            String(head.status).withBytes {
                bytes.append(self.hasProbed ? "" : Self.version, $0, " ")
            }
            HTTPResponseStatus(statusCode: head.status).reasonPhrase.withBytes {
                bytes.append("", $0, "\r\n")
            }
            head.forEachField(on: self.loop) { name, value in
                name.withBytes { bytes.append("", $0, ": ") }
                value.withBytes { bytes.append("", $0, "\r\n") }
            }
            bytes.append(head.isLast ? "connection: close\r\n\r\n" : "\r\n", body.span, "")
        }
    }
}

@available(*, unavailable)
extension HTTP1Connection: Sendable {}
