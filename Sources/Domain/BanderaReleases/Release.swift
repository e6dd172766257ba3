extension Release {
    /// Where it stands.
    package enum State: String, Hashable, Sendable, CaseIterable {
        /// Can become any other.
        case running
        /// Can become `running`, `aborted` or `rolledBack`.
        case paused
        /// The last step's gate opened. Final.
        case completed
        /// Somebody ended it; the flag stayed as it was. Final.
        case aborted
        /// The flag was rolled back under it. Final.
        case rolledBack = "rolled_back"
    }
}
