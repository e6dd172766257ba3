package import BanderaTLS
package import BanderaWire

/// A client's call, whichever transport it came by.
///
/// A transport that has a call to be answered conforms to this: the binary protocol does, and a
/// gateway for another one is a second conformance. MUST only be used on the event loop that serves
/// the call.
package protocol ServiceCall: AnyObject {
    /// Who makes the call: one connection may carry the calls of several people.
    var credentials: Credentials { get }
    /// Keeps the caller with these credentials for the next calls of the connection.
    var knownCaller: KnownCaller? { get }
    /// The verified client certificate, if the caller showed one.
    var certificate: PeerCertificate? { get }
    /// The most bytes of an answer that the caller takes.
    var answerBytesMax: Int { get }
    /// How long the caller still waits.
    var millisecondsRemaining: Int64 { get }
    /// Whether the caller has flags pushed from this node over the same connection.
    var isWatching: Bool { get }
    /// Whether the caller has flags pushed from this node over another connection.
    var hasStream: Bool { get }

    /// Whether the caller has asked the same before, and only follows the answer.
    var isRepeated: Bool { get }
    /// Whether the node counts the evaluation of one flag, because the door's clients do not report it.
    var countsEvaluation: Bool { get }
    /// The caller's name for a write, with which a retry makes the change only once.
    var idempotencyKey: String? { get }
    /// The request as it was sent, if the door reads another message from the same request each time.
    var requestAsSent: [UInt8]? { get }
    /// Whether the answer comes from a node that is cut off from the cluster or behind it.
    ///
    /// The host sets it for every method; the transport must tell its caller, or refuse such calls.
    var isStale: Bool { get set }
    /// Turns answers into what is sent.
    var packer: any AnswerPacker { get }
    /// What the node waits for on behalf of the call, so that it can be abandoned with it.
    var userState: AnyObject? { get set }

    /// Ends the call with an answer that its packer has packed.
    func answer(_ packed: PackedAnswer)
    /// Ends the call with an evaluation that another node has packed for the binary protocol.
    func answer(evaluation body: [UInt8])
    /// Ends the call without an answer.
    func refuse(_ status: Status)
}

extension ServiceCall {
    package var knownCaller: KnownCaller? { nil }
    package var hasStream: Bool { false }
    package var isRepeated: Bool { false }
    package var countsEvaluation: Bool { false }
    package var idempotencyKey: String? { nil }
    package var requestAsSent: [UInt8]? { nil }

    /// Ends the call with its answer.
    package func answer(_ message: some WireMessage) { self.answer(self.packer.pack(message)) }
}

/// How a transport writes answers; any thread may use it.
package protocol AnswerPacker: Sendable {
    /// The answer as it is sent.
    func pack(_ message: some WireMessage) -> PackedAnswer
}

/// An answer as it is sent.
package struct PackedAnswer: Sendable {
    package var body: [UInt8]
    /// What came of the call where that is not simply its answer, such as a flag that is not found.
    package var code = StatusCode.ok
    /// Why there is no answer after all, such as an element that a list does not have.
    package var refusal: Status?
    /// Stays the same for as long as the answer does; empty when nobody asks for it.
    package var tag = ""
    /// The parameter by which the next portion of a list is asked for; `nil` when there is none.
    package var next: (name: String, value: String)?
    /// What a file of events can lack, as JSON; empty if nothing.
    package var gaps = ""
    /// The media type of the body in HTTP.
    package var type = "application/json"
    /// Whether it repeats the answer to an earlier request with the same idempotency key.
    package var isReplayed = false
    /// The path of what a change has made, below the root of the HTTP API; empty when it has none.
    package var location: [String] = []
    /// Whether the answer is sent in gzip; the tag is that of the plain body.
    package var isCompressed = false

    package init(body: [UInt8]) { self.body = body }
}

/// Writes answers as the binary protocol has them.
package struct MessagePacker: AnswerPacker {
    package init() {}

    package func pack(_ message: some WireMessage) -> PackedAnswer {
        PackedAnswer(body: message.encode())
    }
}

/// What a caller shows to say who it is.
package struct Credentials: Sendable {
    /// The name in a verified client certificate.
    package let certificate: PeerIdentity?
    /// A bearer token; empty when there is none.
    package let token: [UInt8]
    /// A ticket in the address, and what the address is for.
    package let ticket: (text: String, purpose: Ticket.Purpose)?
    /// The token's SHA-256 in hexadecimal, where a connection knows it from an earlier call.
    package let tokenHash: String?
    /// What a browser shows of somebody who has signed in.
    package let session: String?

    package init(
        certificate: PeerIdentity? = nil,
        token: [UInt8] = [],
        tokenHash: String? = nil,
        ticket: (text: String, purpose: Ticket.Purpose)? = nil,
        session: String? = nil
    ) {
        self.session = session
        self.certificate = certificate
        self.token = token
        self.tokenHash = tokenHash
        self.ticket = ticket
    }
}
