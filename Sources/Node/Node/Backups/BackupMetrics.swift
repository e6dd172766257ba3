internal import Flags
internal import PeerProtocol
internal import Service

/// The measurements of scheduled backups.
struct BackupMetrics: Sendable {
    let intervalMilliseconds: Int64
    var newest: Timestamp?
    var failures = 0
    /// Whether the last attempt failed.
    var isFailing = false

    /// The report for the other nodes.
    var vitals: Vitals.Backups? {
        Vitals.Backups(
            intervalMilliseconds: self.intervalMilliseconds,
            newest: self.newest?.milliseconds ?? 0,
            isFailing: self.isFailing
        )
    }
}

extension PrometheusText {
    /// The metrics of the schedule have no samples on a node without one.
    mutating func addBackups(_ backups: BackupMetrics?, ageMilliseconds: Int64?) {
        self.add(
            "bandera_backup_configured",
            "Whether this node has a schedule of backups.",
            backups == nil ? 0 : 1
        )
        self.add(
            "bandera_backup_age_seconds",
            "Age of the newest scheduled backup that any node has seen.",
            ageMilliseconds.map { Double($0 / 1_000) }
        )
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
