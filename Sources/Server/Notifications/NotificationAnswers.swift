internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service

/// Channels, incidents and the delivery log.
extension NotificationsRequest {
    func answer(
        in context: ServiceContext,
        _ notifier: NotificationsFeature
    ) async throws(Status) -> NotificationsResponse {
        let state = context.store.cluster.notifications
        let report = try await context.host.nodes()
        return NotificationsResponse(
            revision: context.store.applied,
            channels: state.channels,
            senders: report.nodes.map(\.member.id.rawValue).map {
                NotificationSender(node: $0, channels: state.channels(of: $0))
            },
            incidents: state.incidents,
            deliveries: state.deliveries.reversed(),
            warnings: notifier.warnings(in: context.store, about: nil)
        )
    }
}
