internal import Flags

/// The measurements of scheduled backups.
struct BackupMetrics: Sendable {
    let intervalMilliseconds: Int64
    var newest: Timestamp?
    var failures = 0
    /// Whether the last attempt failed.
    var isFailing = false
}

extension PrometheusText {
    /// The metrics have no samples on a node without a schedule.
    mutating func addBackups(_ backups: BackupMetrics?) {
        self.add(
            "bandera_backup_interval_seconds",
            "Configured time between scheduled backups.",
            backups.map { Double($0.intervalMilliseconds) / 1e3 }
        )
        self.add(
            "bandera_backup_last_success_timestamp_seconds",
            "Start of the newest backup in the destination, in Unix time; 0 if none is known.",
            backups.map { Double(($0.newest?.milliseconds ?? 0) / 1_000) }
        )
        self.add(
            "bandera_backup_failures_total",
            "Failed attempts to list, write or delete scheduled backups.",
            backups.map { Double($0.failures) }
        )
    }
}
