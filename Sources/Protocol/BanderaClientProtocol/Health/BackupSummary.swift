package import Flags

/// The scheduled backups of all nodes together.
///
/// Followers rarely list the destination, and a folder may not be shared, so no single node knows them.
package struct BackupSummary: Hashable, Sendable {
    /// Time for writing a large backup and for retries, before one counts as overdue.
    private static let graceMilliseconds: Int64 = 900_000

    /// The nodes that have a schedule.
    package let scheduled: [UInt64]
    /// The reachable nodes whose last attempt failed.
    package let failing: [UInt64]
    /// The longest interval; 0 if no node has a schedule.
    package let intervalMilliseconds: Int64
    /// The start of the newest backup that any node has seen.
    package let newest: Timestamp?

    /// `nil` if the nodes do not say: to tenants, and in earlier releases.
    package init?(_ nodes: [NodeStatus]) {
        let scheduled = nodes.filter { ($0.backups?.intervalMilliseconds ?? 0) > 0 }
        let reachable = nodes.filter { $0.health != .unreachable }
        let isKnown = !reachable.isEmpty && reachable.allSatisfy { $0.backups != nil }
        guard isKnown || !scheduled.isEmpty else { return nil }
        self.scheduled = scheduled.map(\.id)
        self.failing = reachable.filter { $0.backups?.isFailing == true }.map(\.id)
        self.intervalMilliseconds = scheduled.compactMap(\.backups?.intervalMilliseconds).max() ?? 0
        self.newest = scheduled.compactMap(\.backups?.newestAt).max()
    }

    /// The milliseconds since the start of the newest backup.
    package func age(at now: Timestamp) -> Int64? {
        self.newest.map { max(0, now.milliseconds(since: $0)) }
    }

    /// Whether the newest backup is older than two intervals and a period of grace.
    package func isOverdue(at now: Timestamp) -> Bool {
        ((self.age(at: now) ?? 0) - Self.graceMilliseconds) / 2 > self.intervalMilliseconds
    }

    /// The age of the newest backup, or why there is none.
    package func state(at now: Timestamp) -> Phrase {
        guard !self.scheduled.isEmpty else { return .backupsNotConfigured }
        guard let age = self.age(at: now) else { return .noBackupYet }
        let shown = age - age % (age < 60_000 ? 1_000 : 60_000)
        return .newestBackup(
            HoldText.text(milliseconds: shown) ?? "0s",
            HoldText.text(milliseconds: self.intervalMilliseconds) ?? "0s"
        )
    }
}
