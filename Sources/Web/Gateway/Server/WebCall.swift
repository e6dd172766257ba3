internal import BanderaClientProtocol
package import BanderaTLS
internal import BanderaValues
package import BanderaWire
internal import Doors
package import NIOCore
package import Service

/// One HTTP request that waits for its response.
///
/// MUST only be used on its event loop. Once it is answered or cancelled, nothing that is sent reaches anybody.
package final class WebCall: HoldableCall {
    package let request: WebRequest
    /// Names the request in the answer, and for who asks about it.
    package let requestID: String
    /// Reads answers and failures; set before the call is handed on.
    package var dialect: any WebDialect
    package var packer: any AnswerPacker = MessagePacker()
    package var userState: AnyObject?
    /// What the answer says besides what its dialect does, such as who may read it.
    package var headers: [WebResponse.Field] = []
    /// The right that the address has in it.
    package var ticket: (text: String, purpose: Ticket.Purpose)?
    package var countsEvaluation = false
    package var isStale = false
    package var hasStream = false
    /// Whether an authenticated client asks to keep the connection as its standby.
    package var isStandbyRequest = false
    package let deadline: NIODeadline

    /// `nil` without a bearer token.
    let token: KnownCaller?
    /// `nil` once the call is over.
    private var exchange: WebExchange?

    init(
        _ request: WebRequest,
        id: String,
        token: KnownCaller?,
        deadline: NIODeadline,
        exchange: WebExchange
    ) {
        self.request = request
        self.token = token
        self.requestID = id
        self.deadline = deadline
        self.dialect = ProblemDialect()
        self.exchange = exchange
    }

    package var credentials: Credentials {
        if let ticket { return Credentials(ticket: ticket) }
        return Credentials(tokenHash: self.token?.tokenHash)
    }
    package var knownCaller: KnownCaller? { self.ticket == nil ? self.token : nil }
    /// The standard writes the header in quotation marks, and most clients do not.
    package var idempotencyKey: String? {
        guard let key = self.request.header("idempotency-key") else { return nil }
        let isQuoted = key.count >= 2 && key.hasPrefix("\"") && key.hasSuffix("\"")
        return isQuoted ? String(key.dropFirst().dropLast()) : key
    }
    /// The message of a request depends on the state, and that of a new token has a random secret.
    package var requestAsSent: [UInt8]? {
        let address = self.request.address
        let query = address.query.sorted { $0.name < $1.name }.map { ($0.name, $0.value) }
        let lines = [
            self.request.verb, address.path.map(WebAddress.encode).joined(separator: "/"),
            WebAddress.encode(query: query), self.request.header("if-match") ?? "",
            self.request.header("if-none-match") ?? "", "",
        ]
        return Array(lines.joined(separator: "\n").utf8) + self.request.body
    }
    package var certificate: PeerCertificate? { nil }
    package var answerBytesMax: Int { GatewayLimits.answerBytesMax }
    package var millisecondsRemaining: Int64 {
        (self.deadline - (self.exchange?.now ?? self.deadline)).nanoseconds / 1_000_000
    }
    /// Whether the call is a stream of events.
    package private(set) var isWatching = false
    /// Whether the answer is delayed on purpose.
    package private(set) var isHeld = false
    /// Receives the HTTP status before the response is sent, except for streams.
    package var willRespond: ((WebCall, Int) -> Void)?
    /// Completes an answer on the event loop, before the dialect reads it.
    var willAnswer: ((inout PackedAnswer) -> Void)?
    /// Whether a stream says in a last event that its token or its object is gone.
    var explainsEnd = false
    /// Whether somebody still waits.
    package var isOpen: Bool { self.exchange != nil }
    /// The IP address of the client, also behind trusted proxies; empty if the connection is closed.
    package var clientAddress: String {
        self.request.forwardedFor ?? self.exchange?.peerAddress ?? ""
    }

    package func answer(_ packed: PackedAnswer) {
        if let refusal = packed.refusal { return self.refuse(refusal) }
        if packed.isReplayed { self.headers.append(("idempotent-replayed", "true")) }
        var packed = packed
        self.willAnswer?(&packed)
        var response = self.dialect.response(to: packed, of: self.request)
        if packed.isCompressed { response.markCompressed() }
        self.respond(response)
    }

    package func answer(evaluation body: [UInt8]) { self.answerDecoding(evaluation: body) }

    package func refuse(_ status: Status) {
        var response = self.dialect.response(
            to: status,
            of: self.request,
            requestID: self.requestID
        )
        guard !self.isWatching else {
            // After other failures, clients connect again.
            if self.explainsEnd, [401, 403, 404].contains(response.status) {
                self.send(ByteBuffer(bytes: ServerSentEvent.problem(response.body)))
            }
            return self.endStream()
        }
        if !CrossOrigin.isAllowed(by: self.headers) { response.headers += CrossOrigin.failure }
        self.respond(response)
    }

    /// Ends the call with a response.
    package func respond(_ response: WebResponse) {
        guard let exchange = self.exchange else { return }
        guard exchange.reserve(response) else { return self.respondThatOthersAreUnread() }
        self.willRespond?(self, Int(response.status))
        self.exchange = nil
        if self.isStale { self.headers.append(NodeHeaders.stale) }
        exchange.respond(response, to: self)
    }

    private func respondThatOthersAreUnread() {
        // This response must be small enough to always fit.
        self.dialect = ProblemDialect()
        self.refuse(
            Status(
                code: .unavailable,
                message: "too many responses on this connection are unread: "
                    + "a change may have been made"
            )
        )
    }

    /// Allows the answer to take longer by `time`.
    package func hold(for time: TimeAmount) {
        self.isHeld = true
        self.exchange?.extendDeadline(by: time)
    }

    /// Nobody waits any more.
    func abandon() { self.exchange = nil }

    // MARK: Streams

    /// Begins a response that goes on until it is ended.
    package func beginStream(_ headers: [WebResponse.Field]) {
        guard let exchange = self.exchange else { return }
        self.isWatching = true
        exchange.beginStream(headers, of: self)
    }

    /// Whether a stream's client keeps up.
    package var isWritable: Bool { self.exchange?.isWritable ?? false }

    /// Sends a part of a stream.
    package func send(_ bytes: ByteBuffer) { self.exchange?.send(bytes) }

    /// Ends a stream.
    package func endStream() {
        guard let exchange = self.exchange else { return }
        self.exchange = nil
        exchange.endStream()
    }
}

@available(*, unavailable)
extension WebCall: Sendable {}

extension ServiceCall {
    /// Ends the call with another node's evaluation, which says itself whether it is stale.
    func answerDecoding(evaluation body: [UInt8]) {
        do throws(WireError) {
            let response = try EvaluateResponse.decode(body)
            self.isStale = response.isStale
            self.answer(response)
        } catch {
            self.refuse(
                Status(code: .internal, message: "the answer of the other node cannot be read")
            )
        }
    }
}
