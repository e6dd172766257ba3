package import BanderaClientProtocol
package import BanderaTLS
package import BanderaWire
package import Doors
internal import Flags
package import NIOCore
package import Service

/// A call of the service that a task awaits, such as a page of the panel or a tool of an assistant.
package final class TaskCall: ServiceCall {
    /// The error of a call whose deadline has passed.
    package static let timedOut = Status(code: .deadlineExceeded, message: .clusterTimedOut)

    private typealias Continuation = CheckedContinuation<Result<[UInt8], Status>, Never>

    package let credentials: Credentials
    /// The audit log counts the visit of a page, not each call that renders it.
    package var isRepeated = true
    package var userState: AnyObject?
    /// Never sent: a page of the panel has a notice, and the door of assistants refuses the request.
    package var isStale = false
    private let eventLoop: any EventLoop
    private let deadline: NIODeadline
    private var continuation: Continuation?
    private var timeout: Scheduled<Void>?

    private init(
        _ credentials: Credentials,
        on host: any DoorHost,
        extraTime: TimeAmount = .zero,
        _ continuation: Continuation
    ) {
        self.deadline = host.eventLoop.now + GatewayLimits.taskCallTimeout + extraTime
        self.eventLoop = host.eventLoop
        self.credentials = credentials
        self.continuation = continuation
        self.timeout = host.eventLoop.assumeIsolated().scheduleTask(deadline: self.deadline) {
            host.abandon(self)
            self.refuse(Self.timedOut)
        }
    }

    /// Calls a method on the host's event loop, and returns the encoded response.
    package static func perform(
        _ method: ClientMethod,
        _ request: [UInt8],
        as credentials: Credentials,
        isRepeated: Bool,
        extraTime: TimeAmount = .zero,
        on bound: NIOLoopBound<any DoorHost>
    ) async throws(Status) -> [UInt8] {
        guard !Task.isCancelled else { throw Status(code: .cancelled) }
        let asked = try MethodCall(reading: request, of: method.rawValue)
        return try await withCheckedContinuation { (continuation: Continuation) in
            bound.eventLoop.execute {
                let host = bound.value
                host.collect()
                let call = TaskCall(credentials, on: host, extraTime: extraTime, continuation)
                call.isRepeated = isRepeated
                host.dispatch(call, method: method.rawValue) { _ throws(Status) in (asked, request)
                }
            }
        }.get()
    }

    package var certificate: PeerCertificate? { nil }
    package var answerBytesMax: Int { GatewayLimits.answerBytesMax }
    package var millisecondsRemaining: Int64 {
        (self.deadline - self.eventLoop.now).nanoseconds / 1_000_000
    }
    package var isWatching: Bool { false }
    package var packer: any AnswerPacker { MessagePacker() }

    package func answer(_ packed: PackedAnswer) { self.end(.success(packed.body)) }
    package func answer(evaluation body: [UInt8]) { self.end(.success(body)) }
    package func refuse(_ status: Status) { self.end(.failure(status)) }

    private func end(_ result: Result<[UInt8], Status>) {
        self.timeout.take()?.cancel()
        self.continuation.take()?.resume(returning: result)
    }
}
