internal import BanderaWire

/// The reason why a node with an empty data folder does not run yet.
package struct WaitingReason: Sendable, Equatable {
    /// The short form, which anybody may read.
    package enum Kind: String, Sendable {
        case members = "waiting for the other members"
        case initialization = "waiting for bandera cluster init"
        case leader = "waiting for a leader"
        case removal = "waiting for the removal of its predecessor"
        case admission = "waiting to be added"
    }

    package let kind: Kind
    /// The cause and the next step, for operators.
    package let detail: String
    /// The number of members in the node's configuration.
    package let memberCount: Int

    /// The answer to calls; clients take `NOT_LEADER` as proof that nothing was written.
    func status(isDetailed: Bool) -> Status {
        let fields = [
            MetadataField(key: "waiting", value: self.kind.rawValue),
            MetadataField(key: "members", value: "\(self.memberCount)"),
        ]
        return Status(
            code: .unavailable,
            message: isDetailed ? self.detail : "this node is \(self.kind.rawValue)",
            detail: ErrorDetail(reason: .notLeader, metadata: fields)
        )
    }
}

extension WaitingReason {
    /// Reads the answer of a waiting node; `nil` for any other.
    init?(_ status: Status) {
        func field(_ key: String) -> String {
            status.detail?.metadata.first { $0.key == key }?.value ?? ""
        }
        guard let kind = Kind(rawValue: field("waiting")), let count = Int(field("members")) else {
            return nil
        }
        self.init(kind: kind, detail: status.message, memberCount: count)
    }
}
