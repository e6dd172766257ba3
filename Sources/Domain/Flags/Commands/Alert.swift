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
