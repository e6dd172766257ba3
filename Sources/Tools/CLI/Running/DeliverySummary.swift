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
    /// The members that still wait for acknowledgements, or are missing.
    let unmeasured: [TopologyNode]
    /// Whether every running member has reported its measurement.
    let isFinal: Bool
    /// The subscribers that lack the change; `nil` from a node of an earlier release, which only has the counts.
    let reach: SubscribersResponse?

    /// Creates a summary; `members` is `nil` if no node reported them.
    init(
        revision: Revision,
        deliveries: [Alert.Delivery],
        members: [TopologyNode]?,
        reach: SubscribersResponse? = nil
    ) {
        self.revision = revision
        self.deliveries = deliveries
        self.reach = reach
        let silent = (members ?? []).filter { member in
            !deliveries.contains { $0.node == member.id }
        }.sorted { $0.id < $1.id }
        self.unmeasured = silent
        self.missing = silent.filter { member in
            reach?.unconfirmed.contains { $0.node == member.id } ?? true
        }
        self.isFinal =
            members != nil && silent.allSatisfy { reach?.downNodes.contains($0.id) ?? false }
    }

    /// Whether every member has confirmed the change, and every client that stayed connected.
    var isComplete: Bool {
        self.reach?.isComplete ?? (self.isFinal && !self.deliveries.contains(where: \.isTimedOut))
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

    /// Names the clients that lack the change and were not awaited, or counts them; `nil` if there are none.
    var warning: String? {
        if let away = self.reach?.subscribers.filter({ !$0.state.isAwaited }), !away.isEmpty {
            return
                "\(Self.count(away.total)) disconnected or fell silent, and may use the old value until they connect again: \(away.names)"
        }
        let left = self.deliveries.filter { $0.acknowledged < $0.watchers && !$0.isTimedOut }
        guard !left.isEmpty else { return nil }
        return "\(Self.clients(missingFrom: left)) disconnected, and may use the old value until "
            + "they connect again"
    }

    /// The error of a command that waited; `nil` if the delivery is complete.
    var failure: CommandFailure? {
        guard !self.isComplete else { return nil }
        if let missed = self.reach?.subscribers.filter(\.state.isAwaited), !missed.isEmpty {
            let servers = Set(missed.map(\.server)).sorted().prefix(5).joined(separator: ", ")
            return CommandFailure(
                .unavailable,
                "the flag was rolled back, but \(Self.count(missed.total)) did not acknowledge the change: \(missed.names)",
                next:
                    "they may still use the old value: check these programs and their servers (\(servers)), and follow them with 'bandera subscriber list --lacking \(self.revision)'"
            )
        }
        let timedOut = self.deliveries.filter(\.isTimedOut)
        guard timedOut.isEmpty || !self.missing.isEmpty else {
            return CommandFailure(
                .unavailable,
                "the flag was rolled back, but \(Self.clients(missingFrom: timedOut)) did not "
                    + "acknowledge the change within \(Self.wait)",
                next: "they may still use the old value: look for frozen or overloaded programs"
            )
        }
        return CommandFailure(
            .unavailable,
            self.missing.isEmpty
                ? "the flag was rolled back, but no node reported who has the change"
                : "the flag was rolled back, but \(Texts.nodes(self.missing.map(\.id))) did not "
                    + "confirm the change in time",
            next:
                "a node waits up to \(Self.wait) for its clients to acknowledge the change, and "
                + "clients of an unconfirmed node may still use the old value: check the nodes "
                + "with 'bandera cluster status', and later confirmations with 'bandera alert list'"
        )
    }

    private static func count(_ count: Int) -> String {
        count == 1 ? "1 subscriber" : "\(count) subscribers"
    }

    private static let wait = "\(Alert.Delivery.waitMilliseconds / 1_000) s"

    private static func clients(missingFrom deliveries: [Alert.Delivery]) -> String {
        let count = deliveries.reduce(0) { $0 + UInt64($1.watchers - $1.acknowledged) }
        return "\(count) of the clients of \(Texts.nodes(deliveries.map(\.node)))"
    }
}

extension SubscribersResponse {
    /// The nodes that a rollback does not wait for.
    var downNodes: [UInt64] { self.unconfirmed.filter(\.isDown).map(\.node) }
}
