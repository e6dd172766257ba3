internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import NIOCore

/// Watches that begin at once and end when each has all flags.
struct SnapshotLoad: Sendable {
    private let core: NIOLoopBound<SnapshotLoadCore>

    /// - Parameter connections: one for each watch.
    static func make(
        _ request: WatchRequest,
        connections: [TransportConnection],
        on eventLoop: any EventLoop
    ) async throws -> SnapshotLoad {
        let body = request.encode()
        let core = try await eventLoop.submit {
            NIOLoopBound(
                SnapshotLoadCore(body, connections: connections, eventLoop: eventLoop),
                eventLoop: eventLoop
            )
        }.get()
        return SnapshotLoad(core: core)
    }

    /// Reads the flags once, to learn how many messages they are; answers how many flags there are.
    func measure() async throws -> Int {
        let core = self.core
        return try await core.eventLoop.flatSubmit { core.value.measure() }.get()
    }

    /// Lets every connection watch until it has all flags.
    func run() async throws {
        let core = self.core
        try await core.eventLoop.flatSubmit { core.value.run() }.get()
    }
}

/// The event-loop side of ``SnapshotLoad``.
///
/// Messages are counted and not decoded: the clients must not compete with the node for the
/// processors.
final class SnapshotLoadCore {
    private let body: [UInt8]
    private let connections: [TransportConnection]
    private let eventLoop: any EventLoop
    private var messages = 0
    private var left = 0

    init(_ body: [UInt8], connections: [TransportConnection], eventLoop: any EventLoop) {
        precondition(!connections.isEmpty)
        self.body = body
        self.connections = connections
        self.eventLoop = eventLoop
    }

    func measure() -> EventLoopFuture<Int> {
        let promise = self.eventLoop.makePromise(of: Int.self)
        var flags = 0
        self.messages = 0
        self.watch(
            self.connections[0],
            received: { call, message in
                self.messages += 1
                switch try? WatchEvent.decode(Array(message.readableBytesView)) {
                case .snapshot(let part):
                    flags += part.flags.count
                    guard part.isLast else { return }
                case .values(let part):
                    flags += part.values.count
                    guard !part.isPartial else { return }
                default: return promise.fail(BenchError("a watch began without all flags"))
                }
                call.cancel()
                promise.succeed(flags)
            },
            failed: { promise.fail($0) }
        )
        return promise.futureResult
    }

    func run() -> EventLoopFuture<Void> {
        precondition(self.messages > 0, "measure first")
        let end = self.eventLoop.makePromise(of: Void.self)
        self.left = self.connections.count
        for connection in self.connections {
            var missing = self.messages
            self.watch(
                connection,
                received: { call, _ in
                    missing -= 1
                    guard missing == 0 else { return }
                    call.cancel()
                    self.left -= 1
                    if self.left == 0 { end.succeed() }
                },
                failed: { end.fail($0) }
            )
        }
        return end.futureResult
    }

    private func watch(
        _ connection: TransportConnection,
        received: @escaping (ClientCall, ByteBuffer) -> Void,
        failed: @escaping (any Error) -> Void
    ) {
        _ = connection.openStream(
            ClientMethod.watch.rawValue,
            body: self.body,
            credit: BenchLimits.snapshotMessagesMax,
            timeout: .seconds(BenchLimits.stallSeconds),
            events: ClientCallEvents(
                message: received,
                ended: { _, status, _ in
                    // One that has everything was cancelled here.
                    if status.code != .cancelled { failed(BenchError("a watch ended: \(status)")) }
                }
            )
        )
    }
}

@available(*, unavailable)
extension SnapshotLoadCore: Sendable {}
