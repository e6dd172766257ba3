internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaWire
internal import Doors
internal import Flags
internal import Service

/// A linearizable read without an answer: afterwards the node has every change that was acknowledged before.
final class CatchUpCall: ServiceCall {
    let packer: any AnswerPacker = MessagePacker()
    var userState: AnyObject?
    var isStale = false
    private let web: WebCall
    private let proceed: () -> Void

    /// Calls `proceed` when the node has caught up or the read has failed, if the client still waits.
    static func run(
        for web: WebCall,
        in environment: EnvironmentID,
        on host: any DoorHost,
        then proceed: @escaping () -> Void
    ) {
        // A refusal is counted once, by the request itself.
        guard (try? host.caller(of: web))?.authority.permits(.readFlags, in: environment) == true
        else { return proceed() }
        let read = GetFlagRequest(environment: environment, key: FlagKey(""), isLinearizable: true)
        host.dispatch(CatchUpCall(web, proceed), method: "api/v1") { _ throws(Status) in
            (.getFlag(read), [])
        }
    }

    private init(_ web: WebCall, _ proceed: @escaping () -> Void) {
        self.web = web
        self.proceed = proceed
    }

    var credentials: Credentials { self.web.credentials }
    var certificate: PeerCertificate? { nil }
    var answerBytesMax: Int { self.web.answerBytesMax }
    var millisecondsRemaining: Int64 { self.web.millisecondsRemaining }
    var isWatching: Bool { false }
    /// Keeps it out of the reads that the audit counts.
    var isRepeated: Bool { true }

    func answer(_ packed: PackedAnswer) { self.finish() }
    func answer(evaluation body: [UInt8]) { self.finish() }
    func refuse(_ status: Status) { self.finish() }

    private func finish() { if self.web.isOpen { self.proceed() } }
}
