/// A change of the replicated state of notifications; only nodes write it.
package enum NotificationChange: Hashable, Sendable {
    /// Replaces the list of a node's channels.
    case sender(NotificationSender)
    case progress(NotificationProgress)
    /// Opens, updates or resolves an incident.
    case incident(NodeIncident)
}

extension NotificationDelivery {
    /// The result of an attempt.
    public enum Result: String, Hashable, Sendable, CaseIterable {
        case delivered
        /// Another attempt follows, unless it was a test.
        case failed
        /// No attempt follows.
        case dropped
    }
}

extension NodeIncident {
    /// The type of problem.
    public enum Kind: String, Hashable, Sendable, CaseIterable {
        case nodeUnhealthy = "node_unhealthy"
        case certificateExpiring = "certificate_expiring"
        case noLeader = "no_leader"
        case backupFailing = "backup_failing"
    }

    /// Identifies the problem, such as `certificate_expiring/2/web`.
    package var key: String {
        "\(self.kind.rawValue)/\(self.node)"
            + (self.certificate.isEmpty ? "" : "/\(self.certificate)")
    }
}
