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
    /// Whether every member has confirmed it.
    let isComplete: Bool

    /// Creates a summary; `members` is `nil` if no node reported them.
    init(revision: Revision, deliveries: [Alert.Delivery], members: [TopologyNode]?) {
        self.revision = revision
        self.deliveries = deliveries
        self.missing = (members ?? [])
            .filter { member in !deliveries.contains { $0.node == member.id } }
            .sorted { $0.id < $1.id }
        self.isComplete = members != nil && self.missing.isEmpty
    }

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

    /// Says how many clients their nodes have stopped waiting for; `nil` if all acknowledged.
    var warning: String? {
        let silent = self.deliveries.filter { $0.acknowledged < $0.watchers }
        guard !silent.isEmpty else { return nil }
        let count = silent.reduce(0) { $0 + UInt64($1.watchers - $1.acknowledged) }
        return
            "\(count) of the clients of \(Texts.nodes(silent.map(\.node))) disconnected, or did not "
            + "acknowledge the change within 10 s, and may still use the old value"
    }

    /// The error of a command that waited; `nil` if every node confirmed the change.
    var failure: CommandFailure? {
        guard !self.isComplete else { return nil }
        return CommandFailure(
            .unavailable,
            self.missing.isEmpty
                ? "the flag was rolled back, but no node reported the cluster's members"
                : "the flag was rolled back, but \(Texts.nodes(self.missing.map(\.id))) did not "
                    + "confirm the change in time",
            next:
                "a node that runs waits up to 10 s for its clients to acknowledge the change, and "
                + "clients of an unconfirmed node may still use the old value: check the nodes "
                + "with 'bandera cluster status', and later confirmations with 'bandera alert list'"
        )
    }
}
