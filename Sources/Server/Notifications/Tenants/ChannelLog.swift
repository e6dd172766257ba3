package import FlagStore
package import Flags

/// The cursor and the latest deliveries of an organization's channel.
///
/// It is a resource of its own, so that a delivery never conflicts with an edit of the channel.
package struct ChannelLog: Sendable {
    package static let resourceKind = "notification_log"

    private let channel: TenantChannel
    private let revision: Revision
    private var state = NotificationState()

    package init(of channel: TenantChannel, in store: FlagStore) {
        let stored = store.resource(Self.resourceKind, channel.name, of: channel.organization)
        self.channel = channel
        self.revision = stored?.revision ?? .zero
        if let stored, stored.content == .revision(channel.created),
            let state = try? NotificationState(document: stored.unrecorded)
        {
            self.state = state
        } else {
            try? self.state.declare(
                NotificationSender(node: 0, channels: [channel.name]),
                at: .zero
            )
        }
    }

    /// The id of the last history row that needs no more work.
    package var cursor: UInt64 {
        max(self.state.channels.first?.cursor ?? 0, self.channel.firstCursor)
    }

    /// Oldest first.
    var deliveries: [NotificationDelivery] { self.state.deliveries }

    /// The time of the last message that the receiver accepted, not counting tests.
    package var lastDelivery: Timestamp? {
        self.deliveries.last { $0.row > 0 && $0.result == .delivered }?.attemptedAt
    }

    /// Whether an event waits for a retry.
    package var isFailing: Bool {
        self.deliveries.last { $0.row > self.channel.firstCursor }?.result == .failed
    }

    /// The write that adds progress; it fails if the log was changed meanwhile.
    package func recording(_ progress: NotificationProgress) -> ResourceChange {
        var state = self.state
        state.record(progress)
        let kept = Array(state.deliveries.suffix(NotificationLimits.tenantDeliveriesMax))
        let resource = Resource(
            kind: Self.resourceKind,
            name: self.channel.name,
            content: .revision(self.channel.created),
            unrecorded: .document([
                "channels": .documents(state.channels), "deliveries": .documents(kept),
            ]),
            revision: self.revision
        )
        return ResourceChange(
            organization: self.channel.organization,
            edits: [ResourceEdit(resource: resource)]
        )
    }

    /// The write that removes the logs of an organization's removed channels; `nil` if there are none.
    package static func cleanup(of organization: String, in store: FlagStore) -> ResourceChange? {
        let edits = store.resources(self.resourceKind, of: organization)
            .filter { store.resource(TenantChannel.resourceKind, $0.name, of: organization) == nil }
            .map {
                let log = Resource(kind: $0.kind, name: $0.name, revision: $0.revision)
                return ResourceEdit(resource: log, isRemoval: true)
            }
        return edits.isEmpty ? nil : ResourceChange(organization: organization, edits: edits)
    }
}
