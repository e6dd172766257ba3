internal import BanderaClientProtocol
internal import Flags

/// How fast an urgent change reached the clients, according to the nodes.
struct DeliverySummary: Equatable, Sendable {
    /// The sum of the measurements of a region's nodes.
    struct Region: Equatable, Sendable {
        let region: String
        var watchers: UInt64 = 0
        var acknowledged: UInt64 = 0
        /// The time until the last acknowledgement in the region.
        var milliseconds: UInt32 = 0
    }

    let revision: Revision
    /// Sorted by region and node.
    let deliveries: [Alert.Delivery]
    /// The members of the cluster that have not confirmed the change, sorted by id.
    let missing: [TopologyNode]
    /// Whether every member has reported, so that waiting changes nothing.
    let isFinal: Bool
    /// The relays of the environment, whose subscribers count as clients of the node that feeds them.
    var relays: [RelayStatus] = []

    /// Creates a summary; `members` is `nil` if no node reported them.
    init(revision: Revision, deliveries: [Alert.Delivery], members: [TopologyNode]?) {
        self.revision = revision
        self.deliveries = deliveries
        self.missing = (members ?? [])
            .filter { member in !deliveries.contains { $0.node == member.id } }
            .sorted { $0.id < $1.id }
        self.isFinal = members != nil && self.missing.isEmpty
    }

    /// Whether every member has confirmed the change, and every client that stayed connected.
    var isComplete: Bool { self.isFinal && !self.deliveries.contains(where: \.isTimedOut) }

    /// In the order of the deliveries.
    var regions: [Region] {
        var regions: [Region] = []
        for delivery in self.deliveries {
            if regions.last?.region != delivery.region {
                regions.append(Region(region: delivery.region))
            }
            let last = regions.count - 1
            regions[last].watchers += UInt64(delivery.watchers)
            regions[last].acknowledged += UInt64(delivery.acknowledged)
            regions[last].milliseconds = max(regions[last].milliseconds, delivery.milliseconds)
        }
        return regions
    }

    /// Says how many clients disconnected before they acknowledged; `nil` if none did.
    var warning: String? {
        let left = self.deliveries.filter { $0.acknowledged < $0.watchers && !$0.isTimedOut }
        guard !left.isEmpty else { return nil }
        return "\(Self.clients(missingFrom: left)) disconnected, and may use the old value until "
            + "they connect again\(self.suspects(behind: left.map(\.node)))"
    }

    /// The error of a command that waited; `nil` if the delivery is complete.
    var failure: CommandFailure? {
        guard !self.isComplete else { return nil }
        let timedOut = self.deliveries.filter(\.isTimedOut)
        guard timedOut.isEmpty || !self.missing.isEmpty else {
            return CommandFailure(
                .unavailable,
                "the flag was rolled back, but \(Self.clients(missingFrom: timedOut)) did not "
                    + "acknowledge the change within \(Self.wait)",
                next: "they may still use the old value: look for frozen or overloaded programs"
                    + self.suspects(behind: timedOut.map(\.node))
            )
        }
        return CommandFailure(
            .unavailable,
            self.missing.isEmpty
                ? "the flag was rolled back, but no node reported the cluster's members"
                : "the flag was rolled back, but \(Texts.nodes(self.missing.map(\.id))) did not "
                    + "confirm the change in time",
            next:
                "a node waits up to \(Self.wait) for its clients to acknowledge the change, and "
                + "clients of an unconfirmed node may still use the old value: check the nodes "
                + "with 'bandera cluster status', and later confirmations with 'bandera alert list'"
                + self.suspects(behind: self.missing.map(\.id))
        )
    }

    /// Names some of the relays that these nodes feed, the longest silent first; empty if there are none.
    private func suspects(behind nodes: [UInt64]) -> String {
        let names = self.relays.filter { nodes.contains($0.node) }.sorted { $0.seenAt < $1.seenAt }
            .map { Table.printable($0.region.isEmpty ? $0.name : "\($0.name) (\($0.region))") }
        guard !names.isEmpty else { return "" }
        let more = names.count > 5 ? " and \(names.count - 5) more" : ""
        return "; a node's clients include those behind its relays, so also check "
            + "\(names.prefix(5).joined(separator: ", "))\(more) with 'bandera cluster relays'"
    }

    private static let wait = "\(Alert.Delivery.waitMilliseconds / 1_000) s"

    private static func clients(missingFrom deliveries: [Alert.Delivery]) -> String {
        let count = deliveries.reduce(0) { $0 + UInt64($1.watchers - $1.acknowledged) }
        return "\(count) of the clients of \(Texts.nodes(deliveries.map(\.node)))"
    }
}
