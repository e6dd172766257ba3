package import BanderaClientProtocol
internal import BanderaUsage
package import BanderaWire
internal import Flags
internal import Service
internal import Synchronization

/// The open streams of SDKs on all event loops of a node, for acknowledgements, which arrive on any of them.
package final class SDKStreams: Sendable {
    private struct Entry {
        let owner: UInt64
        let environment: EnvironmentID
        let acknowledge: @Sendable (WatchAcknowledgement) -> Void
    }

    let node: UInt64
    let region: String
    private let entries = Mutex<[UInt64: Entry]>([:])

    package init(node: UInt64, region: String) {
        self.node = node
        self.region = region
    }

    /// The id of a stream, which names its node.
    func id(of number: UInt64) -> String { "\(self.node)-\(String(number, radix: 16))" }

    func add(
        _ number: UInt64,
        of owner: UInt64,
        in environment: EnvironmentID,
        acknowledge: @escaping @Sendable (WatchAcknowledgement) -> Void
    ) {
        self.entries.withLock {
            $0[number] = Entry(owner: owner, environment: environment, acknowledge: acknowledge)
        }
    }

    func remove(_ number: UInt64) {
        self.entries.withLock { $0[number] = nil }
    }

    /// Whether this node has the stream with this id.
    func isOpen(_ id: String) -> Bool {
        guard let (node, number) = Self.parts(of: id), node == self.node else { return false }
        return self.entries.withLock { $0[number] != nil }
    }

    /// Hands an acknowledgement to a stream of this server.
    ///
    /// The streams of other owners do not exist for the sender.
    package func deliver(_ acknowledgement: StreamAcknowledgement) -> Status? {
        guard let entry = self.entries.withLock({ $0[acknowledgement.stream] }),
            entry.owner == acknowledgement.owner, entry.environment == acknowledgement.environment
        else { return .noStream }
        entry.acknowledge(acknowledgement.progress)
        return nil
    }

    static func parts(of id: String) -> (server: UInt64, number: UInt64)? {
        let parts = id.split(separator: "-")
        guard parts.count == 2, let node = UInt64(parts[0]),
            let number = UInt64(parts[1], radix: 16)
        else { return nil }
        return (node, number)
    }
}

extension WebCall {
    /// Stands for the token on other servers, which must not learn its hash.
    var streamOwner: UInt64 { HyperLogLog.hash(self.credentials.tokenHash ?? "") }
}

extension Status {
    static let noStream = Status(
        code: .notFound,
        message: "the stream has ended, or was opened with another token"
    )
}
