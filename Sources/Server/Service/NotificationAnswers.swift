package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
internal import Flags
package import Notifications
internal import PeerProtocol
internal import Raft
internal import Replica

/// The notification channels in the configuration of a node.
package protocol ChannelSource: AnyObject, Sendable {
    /// Probable mistakes in the settings of one channel, or of all.
    func warnings(in store: FlagStore, about name: String?) -> [String]
    /// The operator's settings for the channels of organizations.
    var tenants: TenantSettings { get }
}

/// Channels, incidents and the delivery log.
extension NotificationsRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<NotificationsResponse> {
        let state = context.store.cluster.notifications
        return .nodes { report in
            NotificationsResponse(
                revision: context.store.applied,
                channels: state.channels,
                senders: report.nodes.map(\.member.id.rawValue).map {
                    NotificationSender(node: $0, channels: state.channels(of: $0))
                },
                incidents: state.incidents,
                deliveries: state.deliveries.reversed(),
                warnings: context.channels?.warnings(in: context.store, about: nil) ?? []
            )
        }
    }
}

/// A test message.
extension TestNotificationRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<TestNotificationResponse> {
        .node(.testChannel(self.channel))
    }
}
