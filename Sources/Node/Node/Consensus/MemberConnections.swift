internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import NIOCore
internal import Synchronization

/// Connections to the client ports of other members, for calls that are too frequent for a handshake each.
final class MemberConnections: Sendable {
    private typealias Dial = Task<TransportConnection, any Error>

    private let caller: MemberCaller
    private let dials = Mutex<[String: (number: UInt64, task: Dial)]>([:])

    init(_ caller: MemberCaller) { self.caller = caller }

    /// The ID is that of the node that answered, or 0.
    func call(
        _ method: ClientMethod,
        _ body: [UInt8],
        at address: String
    ) async -> (end: End, node: UInt64) {
        let dial = self.dials.withLock { dials in
            if let known = dials[address] { return known.task }
            let number = UInt64.random(in: 0 ... .max)
            let task = Task { try await self.connect(to: address, number) }
            dials[address] = (number, task)
            return task
        }
        guard let connection = try? await dial.value else {
            return (End(status: Status(code: .unavailable)), 0)
        }
        let end = await connection.result(
            of: method.rawValue,
            body: body,
            timeout: NodeLimits.peerCallTimeout
        )
        return (end, connection.peerSettings.nodeID)
    }

    private func connect(to address: String, _ number: UInt64) async throws -> TransportConnection {
        let forget: @Sendable () -> Void = {
            self.dials.withLock { if $0[address]?.number == number { $0[address] = nil } }
        }
        do {
            let connection = try await self.caller.connect(to: address, as: 0)
            connection.closeFuture.whenComplete { _ in forget() }
            connection.goawayFuture.whenSuccess { _ in connection.close() }
            connection.eventLoop.scheduleTask(in: NodeLimits.peerConnectionLifetime) {
                forget()
                connection.eventLoop.scheduleTask(in: NodeLimits.peerCallTimeout) {
                    connection.close()
                }
            }
            return connection
        } catch {
            forget()
            throw error
        }
    }
}
