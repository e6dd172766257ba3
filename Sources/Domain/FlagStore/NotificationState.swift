package import Flags

/// The progress of all notification channels, so that any node can continue the work of another.
///
/// The history is the queue: a channel is only a cursor over it, and a write does no work for it.
package struct NotificationState: Hashable, Sendable {
    /// Entries of the delivery log, for all channels together.
    package static let deliveriesMax = 256
    /// Channels, senders and open incidents, each.
    package static let itemsMax = 1_024

    /// Sorted by name.
    package private(set) var channels: [NotificationChannel] = []
    /// Sorted by node, without nodes that have no channel.
    package private(set) var senders: [NotificationSender] = []
    /// The open incidents.
    package var incidents: [NodeIncident] = []
    /// Oldest first.
    package private(set) var deliveries: [NotificationDelivery] = []

    /// Creates a state without channels.
    package init() {}

    /// The sorted names of the channels that a node has declared.
    package func channels(of node: UInt64) -> [String] {
        self.senders.first { $0.node == node }?.channels ?? []
    }

    /// Starts new channels at `revision`, and removes those that no node has any more.
    package mutating func declare(
        _ sender: NotificationSender,
        at revision: Revision
    ) throws(Refusal) {
        var senders = self.senders.filter { $0.node != sender.node }
        if !sender.channels.isEmpty { senders.append(sender) }
        let names = Set(senders.flatMap(\.channels))
        guard max(names.count, senders.count) <= Self.itemsMax else {
            throw .tooMany(.channelsOrSenders, Self.itemsMax)
        }
        self.senders = senders.sorted { $0.node < $1.node }
        let known = Dictionary(self.channels.map { ($0.name, $0) }) { first, _ in first }
        self.channels = names.sorted().map {
            known[$0]
                ?? NotificationChannel(
                    name: $0,
                    cursor: HistoryRowID(firstOf: revision).rawValue,
                    delivered: 0,
                    dropped: 0
                )
        }
        self.deliveries.removeAll { !names.contains($0.channel) }
        if names.isEmpty { self.incidents = [] }
    }

    /// Ignores deliveries behind the cursor, so that a repeated or late report counts nothing twice.
    package mutating func record(_ progress: NotificationProgress) {
        guard let index = self.channels.firstIndex(where: { $0.name == progress.channel }) else {
            return
        }
        var channel = self.channels[index]
        for delivery in progress.deliveries where delivery.row == 0 || delivery.row > channel.cursor
        {
            guard self.log(delivery) else { continue }
            if delivery.result == .delivered { channel.delivered &+= UInt64(delivery.count) }
            if delivery.result == .dropped { channel.dropped &+= UInt64(delivery.count) }
            channel.error = delivery.error
        }
        channel.cursor = max(channel.cursor, progress.cursor)
        self.channels[index] = channel
    }

    /// Merges the attempts of one delivery into one entry; `false` if the delivery had ended.
    private mutating func log(_ delivery: NotificationDelivery) -> Bool {
        var entry = delivery
        if let index = self.deliveries.lastIndex(where: {
            $0.id == entry.id && $0.channel == entry.channel
        }) {
            guard self.deliveries[index].result == .failed else { return false }
            entry.attempts &+= self.deliveries.remove(at: index).attempts
        }
        self.deliveries.append(entry)
        guard self.deliveries.count > Self.deliveriesMax else { return true }
        // A busy channel must not displace the entries of a quiet one.
        let counts = Dictionary(self.deliveries.lazy.map { ($0.channel, 1) }, uniquingKeysWith: +)
        let most = counts.values.max()
        self.deliveries.remove(at: self.deliveries.firstIndex { counts[$0.channel] == most } ?? 0)
        return true
    }
}

extension NotificationState: Documented {
    /// `channels`, `senders`, `incidents` and `deliveries`.
    package var document: Value {
        .document([
            "channels": .documents(self.channels), "senders": .documents(self.senders),
            "incidents": .documents(self.incidents), "deliveries": .documents(self.deliveries),
        ])
    }

    /// Reads `document`.
    package init(document: Value) throws(FlagsError) {
        let names = ["channels", "senders", "incidents", "deliveries"]
        let reader = try DocumentReader(document, "the state of notifications", names)
        self.channels = try reader.items("channels")
        self.senders = try reader.items("senders")
        self.incidents = try reader.items("incidents")
        self.deliveries = try reader.items("deliveries")
    }
}
