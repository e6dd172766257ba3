internal import BanderaValues
internal import BanderaWire
internal import NIOCore
internal import NIOHTTP1

/// Reads the requests of one connection, or the one request of an HTTP/2 stream, and writes the responses.
///
/// Never more than one request at a time: `HTTP1Handler` keeps the next ones.
final class WebExchange: ChannelInboundHandler, RemovableChannelHandler, Exchange {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = WebOutput

    private enum State {
        /// Between two requests. Can become `receiving`, `refused` or `closed`.
        case idle
        /// The body arrives. Can become `answering`, `refused` or `closed`.
        case receiving
        /// The rest of a request that was answered before it was whole is dropped.
        case refused
        /// The service works. Can become `idle` or `closed`.
        case answering
        case closed
    }

    private let loop: GatewayLoop
    private var state = State.idle
    /// What has arrived of a request while there is one.
    private var request: WebRequest?
    /// What the service works on.
    private var call: WebCall?
    private var context: ChannelHandlerContext?
    /// When the connection is given up, unless it goes on.
    private var deadline: NIODeadline
    private var keepsAlive = true
    private var hasPartOfHead = false
    private var hasReadPart = false
    private var isHead = false
    private var hasBegunResponse = false
    private var hasAnswered = false
    private var isInputClosed = false
    /// Whether a new connection may replace this one.
    private var spare: GatewayLoop.Spare? {
        didSet { if self.spare != oldValue { self.loop.mark(self, as: self.spare) } }
    }
    /// When an idle connection becomes spare.
    private var spareAt = NIODeadline.distantFuture
    /// Whether streams end with their connection.
    private let isHTTP1: Bool
    private var knownToken = KnownToken()
    /// The memory of an HTTP/2 stream; `nil` for HTTP/1.1, which has one request at a time.
    private var requestShare: BodyBudget.Share?
    private var responseShare: BodyBudget.Share?
    var slot = -1

    /// - Parameter connection: `nil` for HTTP/1.1.
    init(loop: GatewayLoop, on connection: HTTP2Connection? = nil) {
        self.loop = loop
        self.isHTTP1 = connection == nil
        self.requestShare = connection.map { BodyBudget.Share(of: $0.requestBodies) }
        self.responseShare = connection.map { BodyBudget.Share(of: $0.responseBodies) }
        // There may have been no tick for long.
        self.deadline = loop.eventLoop.now + GatewayLimits.headTimeout
    }

    var peerAddress: String? { self.context?.channel.remoteAddress?.ipAddress }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        self.loop.add(self)
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.end()
        self.context = nil
    }

    func channelInactive(context: ChannelHandlerContext) {
        self.end()
        context.fireChannelInactive()
    }

    private func end() {
        self.state = .closed
        self.request = nil
        self.requestShare?.release()
        self.responseShare?.release()
        self.spare = nil
        if self.slot >= 0 { self.loop.remove(self) }
        guard let call = self.call else { return }
        self.call = nil
        call.abandon()
        self.loop.tell { $0.cancelled(call) }
    }

    /// A client that has closed its side still gets its response, but no stream of events.
    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard event as? ChannelEvent == .inputClosed else {
            return context.fireUserInboundEventTriggered(event)
        }
        self.isInputClosed = true
        self.keepsAlive = false
        switch self.state {
        case .answering where !self.hasBegunResponse: self.write(.probe)
        case .idle, .refused: self.close(after: .end)
        case .answering, .receiving, .closed: context.close(promise: nil)
        }
    }

    // MARK: Requests

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        self.hasReadPart = true
        switch self.unwrapInboundIn(data) {
        case .head(let head):
            if self.state == .idle { self.begin(head) }
        case .body(let bytes):
            guard self.state == .receiving else { return }
            let count = (self.request?.body.count ?? 0) + bytes.readableBytes
            guard count <= GatewayLimits.bodyBytesMax else { return self.refuse(.bodyTooLarge) }
            guard self.requestShare?.reserve(count) ?? true else {
                return self.refuse(.tooManyLargeRequests)
            }
            self.request?.body.append(contentsOf: bytes.readableBytesView)
        case .end:
            switch self.state {
            case .receiving: self.received()
            case .refused: context.close(promise: nil)
            case .idle, .answering, .closed: break
            }
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        // Bytes came, but no request is whole enough to be one.
        if self.state == .idle, !self.hasReadPart { self.hasPartOfHead = true }
        self.hasReadPart = false
        context.fireChannelReadComplete()
    }

    private func begin(_ head: HTTPRequestHead) {
        self.spare = nil
        self.keepsAlive = head.isKeepAlive
        self.isHead = head.method == .HEAD
        self.deadline = self.loop.now + GatewayLimits.receiveTimeout
        guard let address = WebAddress(head.uri) else {
            self.refuse(
                Status(
                    code: .invalidArgument,
                    message:
                        "the address is longer than \(WebAddress.bytesMax) bytes or has "
                        + "characters that are not encoded as UTF-8 with percent signs"
                )
            )
            return
        }
        if let length = head.headers.first(name: "content-length").flatMap({ Int($0) }),
            length > GatewayLimits.bodyBytesMax
        {
            self.refuse(.bodyTooLarge)
            return
        }
        guard !self.isHTTP1 || head.version != .http1_1 || head.headers.contains(name: "host")
        else {
            self.refuse(
                Status(
                    code: .invalidArgument,
                    message: "the header Host is missing (RFC 9112, section 3.2)"
                )
            )
            return
        }
        self.request = WebRequest(
            verb: self.isHead ? "GET" : head.method.rawValue,
            address: address,
            headers: head.headers
        )
        self.state = .receiving
        if head.headers.first(name: "expect")?.lowercased() == "100-continue" {
            self.write(.proceed)
        }
    }

    private func received() {
        guard var request = self.request else { return }
        self.request = nil
        self.loop.proxy.translate(&request, from: self.peerAddress ?? "")
        let deadline = self.loop.now + GatewayLimits.answerTimeout
        let call = WebCall(
            request,
            id: self.loop.requestID(for: request),
            tokenHash: self.knownToken.hash(of: request),
            deadline: deadline,
            exchange: self
        )
        self.deadline = deadline
        self.state = .answering
        self.call = call
        self.loop.service.received(call)
    }

    /// Answers a request before it is whole; what is still to come may be much, so the connection ends.
    ///
    /// Not at once: a system that closes a connection with unread bytes takes back what it has sent.
    private func refuse(_ status: Status) {
        self.state = .refused
        self.keepsAlive = false
        self.request = nil
        self.requestShare?.release()
        self.deadline = self.loop.now + GatewayLimits.lingerTimeout
        let request = WebRequest(verb: "GET", address: .root)
        var response = ProblemDialect().response(
            to: status,
            of: request,
            requestID: self.loop.requestID(for: request)
        )
        response.headers += CrossOrigin.failure
        self.write(response, to: nil)
    }

    // MARK: Responses

    /// Takes room for a response until the client has read it; `false` if too many others are unread.
    func reserve(_ response: WebResponse) -> Bool {
        self.responseShare?.reserve(response.body.count) ?? true
    }

    func respond(_ response: WebResponse, to call: WebCall) {
        self.state = .idle
        self.call = nil
        self.hasPartOfHead = false
        self.requestShare?.release()
        // A slow client has the more time for it, the longer the answer is.
        let seconds = Int64(response.body.count / GatewayLimits.sentBytesPerSecondMin)
        self.deadline = self.loop.now + GatewayLimits.keepAliveTimeout + .seconds(seconds)
        self.spareAt = self.loop.now + GatewayLimits.spareTimeout + .seconds(seconds)
        var response = response
        if call.isStandbyRequest, self.isHTTP1, self.keepsAlive, response.status / 100 == 2,
            !self.loop.isCrowded
        {
            self.spare = .standby
            self.deadline = self.loop.now + .seconds(GatewayLimits.standbySeconds + seconds)
            response.headers.append((NodeHeaders.standby, String(GatewayLimits.standbySeconds)))
        }
        self.write(response, to: call)
    }

    private func write(_ response: WebResponse, to call: WebCall?) {
        self.loop.service.responds(status: Int(response.status), to: call)
        var fields = self.fields(response.headers, id: call?.requestID)
        let isBodyless = response.status == 304 || response.status == 204
        if !isBodyless { fields.append(("content-length", String(response.body.count))) }
        self.finish(
            .response(
                status: response.status,
                fields,
                body: response.body,
                hasBody: !isBodyless && !self.isHead
            )
        )
    }

    private func fields(_ headers: [WebResponse.Field], id: String?) -> [WebResponse.Field] {
        var fields: [WebResponse.Field] = []
        // One allocation, also for the fields below and the content length.
        fields.reserveCapacity(headers.count + self.loop.commonHeaders.count + 4)
        fields += headers
        fields += self.loop.commonHeaders
        fields.append(("date", self.loop.date))
        if let id { fields.append(("x-request-id", id)) }
        if !self.keepsAlive { fields.append(("connection", "close")) }
        return fields
    }

    /// Writes the last of a response.
    private func finish(_ output: WebOutput) {
        guard let context = self.context else { return }
        self.hasBegunResponse = false
        defer { self.hasAnswered = true }
        guard case .idle = self.state else { return self.write(output) }
        guard self.keepsAlive else { return self.close(after: output) }
        // Only a client that reuses its connections gains from a common flush.
        guard self.isHTTP1, self.hasAnswered else { return self.write(output) }
        context.write(self.wrapOutboundOut(output), promise: nil)
        self.loop.flushSoon(self)
    }

    /// Closes once everything is sent.
    private func close(after output: WebOutput) {
        guard let context = self.context else { return }
        self.state = .refused
        let bound = NIOLoopBound(context, eventLoop: context.eventLoop)
        context.writeAndFlush(self.wrapOutboundOut(output)).whenComplete { _ in
            bound.value.close(promise: nil)
        }
    }

    private func write(_ output: WebOutput) {
        self.context?.writeAndFlush(self.wrapOutboundOut(output), promise: nil)
    }

    func flush() { self.context?.flush() }

    // MARK: Streams

    var isWritable: Bool { self.context?.channel.isWritable ?? false }

    func beginStream(_ headers: [WebResponse.Field], of call: WebCall) {
        self.deadline = .distantFuture
        if self.isHTTP1 { self.keepsAlive = false }
        self.hasBegunResponse = true
        self.loop.service.responds(status: 200, to: call)
        self.write(.begin(self.fields(headers, id: call.requestID)))
        guard self.isHead || self.isInputClosed else { return }
        call.endStream()
        self.loop.tell { $0.cancelled(call) }
    }

    func send(_ bytes: ByteBuffer) { self.write(.bytes(bytes)) }

    func endStream() {
        self.state = .idle
        self.call = nil
        self.deadline = self.loop.now + GatewayLimits.keepAliveTimeout
        self.finish(.end)
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        if let call = self.call, call.isWatching, context.channel.isWritable {
            self.loop.tell { $0.writable(call) }
        }
        context.fireChannelWritabilityChanged()
    }

    // MARK: Time and trouble

    /// The exact time of its event loop.
    var now: NIODeadline { self.loop.eventLoop.now }

    func extendDeadline(by time: TimeAmount) { self.deadline = self.deadline + time }

    /// Gives the connection up if it is past its time.
    func tick(_ now: NIODeadline) {
        if self.state == .idle, self.isHTTP1, self.spareAt < now {
            self.spare = self.spare ?? .idle
        }
        guard self.deadline < now, let context = self.context else { return }
        switch self.state {
        case .idle where self.hasPartOfHead:
            self.hasPartOfHead = false
            self.refuse(.receivedTooSlowly)
        case .idle, .refused, .closed: context.close(promise: nil)
        case .receiving: self.refuse(.receivedTooSlowly)
        case .answering:
            guard let call = self.call else { return }
            self.deadline = .distantFuture
            self.loop.service.cancelled(call)
            call.refuse(
                Status(
                    code: .deadlineExceeded,
                    message: "the cluster has not answered in time: a change may still be made"
                )
            )
        }
    }

    func drain() {
        // A stream of HTTP/2 ends with its request anyway, which may still be on its way.
        if self.isHTTP1 { self.keepsAlive = false }
        switch self.state {
        case .idle where self.isHTTP1:
            self.flush()
            self.context?.close(promise: nil)
        case .answering:
            guard let call = self.call, call.isWatching || call.isHeld else { return }
            self.loop.service.stopping(call)
        default: break
        }
    }

    func cut() { self.context?.close(promise: nil) }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard let cause = error as? HTTPParserError, !self.hasBegunResponse,
            self.state != .answering
        else {
            context.close(promise: nil)
            return
        }
        // A request has one response.
        guard self.state != .refused else { return }
        self.refuse(
            cause == .headerOverflow
                ? Status(
                    code: .invalidArgument,
                    message: "the headers have more than \(GatewayLimits.headBytesMax) bytes or "
                        + "\(GatewayLimits.headerFieldsMax) fields",
                    detail: ErrorDetail(reason: .headersTooLarge)
                )
                : Status(code: .invalidArgument, message: "this is not a request of HTTP: \(cause)")
        )
    }
}

@available(*, unavailable)
extension WebExchange: Sendable {}

extension WebAddress {
    /// `/`, in place of an address that cannot be read.
    static let root = WebAddress(path: [], query: [])
}

extension Status {
    fileprivate static let bodyTooLarge = Status(
        code: .resourceExhausted,
        message: "the body has more than \(GatewayLimits.bodyBytesMax) bytes",
        detail: ErrorDetail(reason: .bodyTooLarge)
    )

    static let tooManyLargeRequests = Status.overloaded(
        "too many large requests arrive on this connection at once"
    )

    static let receivedTooSlowly = Status(
        code: .deadlineExceeded,
        message: "the request did not arrive within "
            + "\(GatewayLimits.receiveTimeout.nanoseconds / 1_000_000_000) seconds",
        detail: ErrorDetail(reason: .requestTimeout)
    )
}
