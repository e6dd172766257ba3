internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Service
internal import Synchronization

/// The open streams of SDKs on all event loops of a node, for acknowledgements, which arrive on any of them.
package final class SDKStreams: Sendable {
    /// The token and the environment that a stream was opened with.
    struct Owner: Equatable {
        private let tokenHash: String?
        private let environment: EnvironmentID

        init(_ call: WebCall, _ environment: EnvironmentID) {
            self.tokenHash = call.credentials.tokenHash
            self.environment = environment
        }
    }

    private struct Entry {
        let owner: Owner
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
        of owner: Owner,
        acknowledge: @escaping @Sendable (WatchAcknowledgement) -> Void
    ) {
        self.entries.withLock { $0[number] = Entry(owner: owner, acknowledge: acknowledge) }
    }

    func remove(_ number: UInt64) {
        self.entries.withLock { $0[number] = nil }
    }

    /// Whether this node has the stream with this id.
    func isOpen(_ id: String) -> Bool {
        guard let (node, number) = Self.parts(of: id), node == self.node else { return false }
        return self.entries.withLock { $0[number] != nil }
    }

    /// Hands an acknowledgement to its stream.
    ///
    /// The streams of other owners do not exist for the sender.
    func deliver(_ acknowledgement: StreamAcknowledgement, from sender: Owner) throws(Status) {
        guard let (node, number) = Self.parts(of: acknowledgement.stream) else { throw .noStream }
        guard node == self.node else {
            throw Status(
                code: .failedPrecondition,
                message: "node \(node) has this stream; repeat the request on a new connection",
                detail: ErrorDetail(reason: .misdirected)
            )
        }
        guard let entry = self.entries.withLock({ $0[number] }), entry.owner == sender else {
            throw .noStream
        }
        entry.acknowledge(acknowledgement.progress)
    }

    private static func parts(of id: String) -> (node: UInt64, number: UInt64)? {
        let parts = id.split(separator: "-")
        guard parts.count == 2, let node = UInt64(parts[0]),
            let number = UInt64(parts[1], radix: 16)
        else { return nil }
        return (node, number)
    }
}

/// The progress of a stream, as an SDK posts it.
struct StreamAcknowledgement {
    let stream: String
    let progress: WatchAcknowledgement
}

extension Status {
    fileprivate static let noStream = Status(
        code: .notFound,
        message: "the stream has ended, or was opened with another token"
    )
}
