internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

extension ClusterSession {
    /// The notification channels; none if the caller or the node cannot list them.
    func notificationChannels() async -> [NotificationChannel] {
        // A denied call would appear in the audit log.
        guard (try? await self.require(.manageCluster)) != nil else { return [] }
        return (try? await self.client.call(NotificationsRequest()).channels) ?? []
    }
}
