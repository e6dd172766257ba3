extension Alert {
    /// The cause of an alert.
    public enum Kind: String, Hashable, Sendable, CaseIterable {
        case emergencyRollback = "emergency_rollback"
        /// A flag was restored to an earlier revision.
        case rollback
        /// A release stopped because its flag was changed or archived.
        case releaseStopped = "release_stopped"

        /// Whether the alert is about a rollback.
        ///
        /// Rollbacks are pushed ahead of other changes, and their delivery to clients is measured.
        public var isRollback: Bool { self != .releaseStopped }
    }
}

extension Alert.Delivery {
    /// How long a node waits for its clients to acknowledge a rollback.
    package static let waitMilliseconds: UInt32 = 10_000

    /// Whether the node stopped waiting for clients that were still connected.
    package var isTimedOut: Bool {
        self.acknowledged < self.watchers && self.milliseconds >= Self.waitMilliseconds
    }
}
