extension StartBackupRequest {
    /// A backup contains every write that was acknowledged before it, on any node.
    package var freshness: Freshness { Freshness(isLinearizable: true) }
}
