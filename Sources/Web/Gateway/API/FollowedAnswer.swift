internal import BanderaTLS
internal import BanderaWire
internal import Flags
internal import NIOCore
internal import Service

/// A request of the API that is repeated, and whose response is sent whenever it differs.
final class FollowedAnswer: ServiceCall {
    let web: WebCall
    var packer: any AnswerPacker = MessagePacker()
    var userState: AnyObject?
    /// Never sent: `FollowedAnswers` ends the stream on a node that is behind.
    var isStale = false
    /// The caller's organization; `nil` before the first call, and empty for the platform.
    var organization: String?
    private var tag = ""
    private var isAsked = false
    /// The revision and time of the last call.
    private var asked: (revision: Revision, time: NIODeadline)?
    private var sentAt = NIODeadline.now()
    /// How long the last answer took: a costly one is asked for less often.
    private var took = TimeAmount.zero

    init(_ web: WebCall) { self.web = web }

    var credentials: Credentials { self.web.credentials }
    var certificate: PeerCertificate? { nil }
    var answerBytesMax: Int { self.web.answerBytesMax }
    var millisecondsRemaining: Int64 { GatewayLimits.followTimeout.nanoseconds / 1_000_000 }
    var isWatching: Bool { true }
    var isRepeated: Bool { self.web.isWatching }

    /// Whether to ask again; how the nodes are can change without the state.
    func isDue(at revision: Revision, _ now: NIODeadline) -> Bool {
        guard !self.isAsked, self.web.isWritable || !self.web.isWatching else { return false }
        if let asked {
            // An answer that takes long is asked for less often.
            let least = asked.revision == revision ? GatewayLimits.followTimeout : .zero
            let rest = max(least, self.took * 20)
            guard now - asked.time >= rest else { return false }
        }
        self.isAsked = true
        self.asked = (revision, now)
        return true
    }

    func answer(_ packed: PackedAnswer) {
        self.isAsked = false
        if let refusal = packed.refusal { return self.refuse(refusal) }
        self.took = self.asked.map { .now() - $0.time } ?? .zero
        if !self.web.isWatching {
            self.web.beginStream(ServerSentEvent.headers)
            self.web.send(ByteBuffer(bytes: ServerSentEvent.greeting))
        }
        let tag = ServerSentEvent.tag(of: packed.body)
        let now = NIODeadline.now()
        guard tag != self.tag else {
            if now - self.sentAt > GatewayLimits.heartbeatInterval {
                self.sentAt = now
                self.web.send(ByteBuffer(bytes: ServerSentEvent.heartbeat))
            }
            return
        }
        self.tag = tag
        self.sentAt = now
        self.web.send(ByteBuffer(bytes: ServerSentEvent.update(packed.body)))
    }

    func answer(evaluation body: [UInt8]) { self.web.answer(evaluation: body) }

    func refuse(_ status: Status) {
        self.isAsked = false
        // Others wait, too; a stream that has begun asks again.
        if self.web.isWatching, status.detail?.reason == .overloaded { return }
        self.web.refuse(status)
    }
}
