internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import NIOCore

/// Connections that watch and take nothing for a while.
///
/// MUST only be used on its event loop.
final class SlowWatchers {
    private static let firstCredit: UInt32 = 8

    private var calls: [ClientCall] = []
    private var revisions: [Revision] = []
    private var connections: [TransportConnection] = []

    /// Opens a watch on each connection.
    func start(_ connections: [TransportConnection], _ environment: EnvironmentID) {
        self.connections = connections
        self.revisions = connections.map { _ in .zero }
        for (index, connection) in connections.enumerated() {
            let call = connection.openStream(
                ClientMethod.watch.rawValue,
                body: WatchRequest(environment: environment).encode(),
                credit: Self.firstCredit,
                events: ClientCallEvents(
                    message: { _, message in self.received(message, index) },
                    ended: { _, _, _ in }
                )
            )
            self.calls.append(call)
        }
    }

    private func received(_ message: ByteBuffer, _ index: Int) {
        switch try? WatchEvent.decode(Array(message.readableBytesView)) {
        case .snapshot(let part) where part.isLast: self.revisions[index] = part.revision
        case .changes(let changes): self.revisions[index] = changes.revision
        case .bookmark(let revision): self.revisions[index] = revision
        case .snapshot, .resync, .values, nil: break
        }
    }

    /// Takes everything from now on.
    func resume() { for call in self.calls { call.grantCredit(100_000) } }

    /// How many do not have a revision.
    func behind(_ revision: Revision) -> Int { self.revisions.count { $0 < revision } }

    func stop() { for connection in self.connections { connection.close() } }
}

@available(*, unavailable)
extension SlowWatchers: Sendable {}
