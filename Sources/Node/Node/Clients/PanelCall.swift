internal import BanderaTLS
internal import BanderaWire
internal import Gateway
internal import NIOCore
internal import Service

/// A call of the service layer that the panel makes for a person, or a tool for a coding assistant.
final class PanelCall: ServiceCall {
    typealias Continuation = CheckedContinuation<Result<[UInt8], Status>, Never>

    let credentials: Credentials
    /// The audit log counts the visit of a page, not each call that renders it.
    var isRepeated = true
    var userState: AnyObject?
    private let deadline = NIODeadline.now() + NodeLimits.panelCallTimeout
    private var continuation: Continuation?
    private var timeout: Scheduled<Void>?

    init(_ credentials: Credentials, on loop: ClientLoop, _ continuation: Continuation) {
        self.credentials = credentials
        self.continuation = continuation
        self.timeout = loop.eventLoop.assumeIsolated().scheduleTask(deadline: self.deadline) {
            loop.abandon(self)
            self.refuse(
                Status(code: .deadlineExceeded, message: "the cluster has not answered in time")
            )
        }
    }

    var certificate: PeerCertificate? { nil }
    var answerBytesMax: Int { GatewayLimits.answerBytesMax }
    var millisecondsRemaining: Int64 { (self.deadline - .now()).nanoseconds / 1_000_000 }
    var isWatching: Bool { false }
    var packer: any AnswerPacker { MessagePacker() }

    func answer(_ packed: PackedAnswer) { self.end(.success(packed.body)) }
    func answer(evaluation body: [UInt8]) { self.end(.success(body)) }
    func refuse(_ status: Status) { self.end(.failure(status)) }

    private func end(_ result: Result<[UInt8], Status>) {
        self.timeout.take()?.cancel()
        self.continuation.take()?.resume(returning: result)
    }
}
