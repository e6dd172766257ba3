internal import BanderaValues
internal import BanderaWire
internal import HTTP2
internal import NIOCore

/// Takes the requests of one connection, or the one request of an HTTP/2 stream, to the service and back.
///
/// Never more than one request at a time: `HTTP1Connection` keeps the next ones.
final class WebExchange: Exchange, HTTP2StreamHandler {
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
    private let writer: any ResponseWriter
    private var state = State.idle
    /// What has arrived of a request while there is one.
    private var request: WebRequest?
    /// What the service works on.
    private var call: WebCall?
    /// When the connection is given up, unless it goes on.
    private var deadline: NIODeadline
    private var keepsAlive = true
    private var hasPartOfHead = false
    private var isHead = false
    /// The request's `Content-Length`, which only the parser of HTTP/1.1 enforces.
    private var declaredBytes: Int?
    private var isInputClosed = false
    /// Whether a new connection may replace this one.
    private var spare: GatewayLoop.Spare? {
        didSet { if self.spare != oldValue { self.loop.mark(self, as: self.spare) } }
    }
    /// When an idle connection becomes spare.
    private var spareAt = NIODeadline.distantFuture
    /// Whether streams end with their connection.
    private let isHTTP1: Bool
    private let knownToken: KnownToken
    /// The memory of an HTTP/2 stream; `nil` for HTTP/1.1, which has one request at a time.
    private var requestShare: BodyBudget.Share?
    private var responseShare: BodyBudget.Share?
    var slot = -1

    /// - Parameter connection: `nil` for HTTP/1.1.
    init(_ writer: any ResponseWriter, loop: GatewayLoop, on connection: HTTP2Connection? = nil) {
        self.writer = writer
        self.knownToken = connection?.token ?? KnownToken()
        self.loop = loop
        self.isHTTP1 = connection == nil
        self.requestShare = connection.map { BodyBudget.Share(of: $0.requestBodies) }
        self.responseShare = connection.map { BodyBudget.Share(of: $0.responseBodies) }
        // There may have been no tick for long.
        self.deadline = loop.eventLoop.now + GatewayLimits.headTimeout
    }

    var peerAddress: String? { self.writer.peerAddress }

    /// Whether the service works on a request, and its response has yet to begin.
    var owesResponse: Bool { self.state == .answering && self.call?.isWatching != true }

    func closed() {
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
    ///
    /// - Returns: whether that response has yet to begin.
    func inputClosed() -> Bool {
        self.isInputClosed = true
        self.keepsAlive = false
        switch self.state {
        case .answering where self.owesResponse: return true
        case .idle, .refused: self.closeWhenSent()
        case .answering, .receiving, .closed: self.cut()
        }
        return false
    }

    // MARK: Requests

    /// Bytes have come, but no request is whole enough to be one.
    func receivedPartOfHead() { if self.state == .idle { self.hasPartOfHead = true } }

    func begin(
        _ method: String,
        _ target: String,
        _ headers: consuming HeaderFields,
        keepsAlive: Bool,
        needsHost: Bool
    ) {
        guard self.state == .idle else { return }
        self.spare = nil
        self.keepsAlive = keepsAlive
        self.isHead = method.isSame(as: "HEAD")
        self.deadline = self.loop.now + GatewayLimits.receiveTimeout
        guard let address = WebAddress(target) else {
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
        self.declaredBytes = headers["content-length"].map { Int($0) ?? -1 }
        if self.declaredBytes ?? 0 > GatewayLimits.bodyBytesMax {
            self.refuse(.bodyTooLarge)
            return
        }
        guard !needsHost || headers["host"] != nil else {
            self.refuse(
                Status(
                    code: .invalidArgument,
                    message: "the header Host is missing (RFC 9112, section 3.2)"
                )
            )
            return
        }
        let isAsking = headers["expect"]?.lowercased() == "100-continue"
        self.request = WebRequest(
            verb: self.isHead ? "GET" : method,
            address: address,
            headers: headers
        )
        self.state = .receiving
        if isAsking { self.writer.proceed() }
    }

    func received(_ body: consuming [UInt8], isLast: Bool) {
        if self.state == .receiving, !body.isEmpty { self.append(body) }
        guard isLast else { return }
        if self.state == .refused { self.closeWhenSent() } else { self.dispatch() }
    }

    private func append(_ body: consuming [UInt8]) {
        let count = (self.request?.body.count ?? 0) + body.count
        guard count <= GatewayLimits.bodyBytesMax else { return self.refuse(.bodyTooLarge) }
        guard self.requestShare?.reserve(count) ?? true else {
            return self.refuse(.tooManyLargeRequests)
        }
        if count == body.count { self.request?.body = body } else { self.request?.body += body }
    }

    /// Answers bytes that are no request, unless a response is under way: a request has only one.
    func refuseMalformed(_ status: Status) {
        switch self.state {
        case .idle, .receiving: self.refuse(status)
        case .answering: self.cut()
        case .refused, .closed: break
        }
    }

    private func dispatch() {
        guard var request = self.request.take() else { return }
        guard self.isHTTP1 || request.body.count == self.declaredBytes ?? request.body.count else {
            return self.refuse(
                Status(
                    code: .invalidArgument,
                    message: "the body does not have the length in Content-Length"
                )
            )
        }
        self.loop.proxy.translate(&request, from: self.peerAddress ?? "")
        let deadline = self.loop.now + GatewayLimits.answerTimeout
        let call = WebCall(
            request,
            id: self.loop.requestID(for: request),
            token: self.knownToken.caller(of: request),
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
        if call.isStandbyRequest, self.isHTTP1, self.keepsAlive, response.status / 100 == 2,
            !self.loop.isCrowded
        {
            self.spare = .standby
            self.deadline = self.loop.now + .seconds(GatewayLimits.standbySeconds + seconds)
            call.headers.append((NodeHeaders.standby, String(GatewayLimits.standbySeconds)))
        }
        self.write(response, to: call)
    }

    private func write(_ response: WebResponse, to call: WebCall?) {
        self.loop.service.responds(status: Int(response.status), to: call)
        let isBodyless = response.status == 304 || response.status == 204
        let head = ResponseHead(
            status: response.status,
            headers: response.headers,
            call: call,
            length: isBodyless ? nil : response.body.count,
            isLast: !self.keepsAlive
        )
        self.writer.respond(head, body: isBodyless || self.isHead ? [] : response.body)
        if self.state == .idle, !self.keepsAlive { self.closeWhenSent() }
    }

    private func closeWhenSent() {
        self.state = .refused
        self.writer.closeWhenSent()
    }

    // MARK: Streams

    var isWritable: Bool { self.writer.isWritable }

    func beginStream(_ headers: [WebResponse.Field], of call: WebCall) {
        self.deadline = .distantFuture
        if self.isHTTP1 { self.keepsAlive = false }
        self.loop.service.responds(status: 200, to: call)
        self.writer.begin(
            ResponseHead(status: 200, headers: headers, call: call, length: nil, isLast: true)
        )
        guard self.isHead || self.isInputClosed else { return }
        call.endStream()
        self.loop.tell { $0.cancelled(call) }
    }

    func send(_ bytes: ByteBuffer) { self.writer.send(bytes) }

    func endStream() {
        self.state = .idle
        self.call = nil
        self.deadline = self.loop.now + GatewayLimits.keepAliveTimeout
        self.writer.end()
        if !self.keepsAlive { self.closeWhenSent() }
    }

    func drained(wasFull: Bool) {
        guard wasFull, let call = self.call, call.isWatching else { return }
        self.loop.tell { $0.writable(call) }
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
        guard self.deadline < now else { return }
        switch self.state {
        case .idle where self.hasPartOfHead:
            self.hasPartOfHead = false
            self.refuse(.receivedTooSlowly)
        case .idle, .refused, .closed: self.cut()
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
        case .idle where self.isHTTP1: self.cut()
        case .answering:
            guard let call = self.call, call.isWatching || call.isHeld else { return }
            self.loop.service.stopping(call)
        default: break
        }
    }

    func cut() { self.writer.cut() }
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

    static let headersTooLarge = Status(
        code: .invalidArgument,
        message: "the headers have more than \(GatewayLimits.headBytesMax) bytes or "
            + "\(GatewayLimits.headerFieldsMax) fields",
        detail: ErrorDetail(reason: .headersTooLarge)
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
