package import BanderaClientProtocol
internal import BanderaTLS
package import BanderaWire
internal import Doors
internal import NIOCore
internal import Node
internal import Service

/// Calls the methods of a node as the binary protocol does, from a task of the virtual cluster.
package struct VirtualEndpoint: Sendable {
    let node: NodeCore
    let credentials: Credentials
    /// The most bytes of an answer that the caller takes.
    package var answerBytesMax = 4 << 20
    /// Whether the caller counts as a subscriber of the node.
    package var isWatching = false

    /// Sends a packed request, and returns the packed answer.
    package func call(_ method: ClientMethod, _ body: [UInt8]) async -> End {
        do throws(Status) {
            return try await Promise.wait { promise in
                let host = self.node.host
                let call = VirtualCall(self, promise)
                let bound = NIOLoopBound((host, call), eventLoop: host.eventLoop)
                promise.onCancel {
                    bound.eventLoop.execute { bound.value.0.abandon(bound.value.1) }
                }
                host.collect()
                host.dispatch(call, method: method.rawValue) { _ throws(Status) in
                    (try MethodCall(reading: body, of: method.rawValue), body)
                }
            }
        } catch {
            return End(status: error)
        }
    }

    /// Sends a request, and returns its answer.
    package func call<Request: MethodRequest>(_ request: Request) async throws -> Request.Answer {
        let end = await self.call(Request.method, request.encode())
        guard end.status.code == .ok else { throw end.status }
        return try Request.Answer.decode(end.body)
    }
}

private final class VirtualCall: ServiceCall {
    var isStale = false
    var userState: AnyObject?
    private let endpoint: VirtualEndpoint
    private let promise: Promise<End>

    init(_ endpoint: VirtualEndpoint, _ promise: Promise<End>) {
        self.endpoint = endpoint
        self.promise = promise
    }

    var credentials: Credentials { self.endpoint.credentials }
    var certificate: PeerCertificate? { nil }
    var answerBytesMax: Int { self.endpoint.answerBytesMax }
    var millisecondsRemaining: Int64 { VirtualCluster.patience.components.seconds * 1_000 }
    var isWatching: Bool { self.endpoint.isWatching }
    var packer: any AnswerPacker { MessagePacker() }

    func answer(_ packed: PackedAnswer) { self.answer(evaluation: packed.body) }

    func answer(evaluation body: [UInt8]) {
        self.promise.resolve(.success(End(status: .ok, body: body, isStale: self.isStale)))
    }

    func refuse(_ status: Status) {
        self.promise.resolve(.success(End(status: status, isStale: self.isStale)))
    }
}
