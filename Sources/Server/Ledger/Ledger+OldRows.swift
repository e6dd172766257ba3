package import Flags
internal import SQLite

/// Reads what pruning would delete. May be called from any thread.
extension Ledger {
    /// Counts an organization's rows before `time`; `through` is the revision of the last history row.
    ///
    /// Rows before that one count even if a wrong clock gave them a later time.
    package func oldRows(
        of organization: String,
        before time: Timestamp
    ) throws(LedgerError) -> (through: Revision, history: Int, usage: Int) {
        try self.read { database in
            let rows = "FROM release_history WHERE organization = ?"
            let last = try database.row(
                sql: "SELECT revision \(rows) AND time_ms < ? ORDER BY id DESC LIMIT 1",
                arguments: [organization, time.milliseconds]
            )
            let through = try last?.revision("revision") ?? .zero
            let history = try database.value(
                Int.self,
                sql: "SELECT count(*) \(rows) AND id < ?",
                arguments: [organization, Self.historyEnd(through)]
            )
            let usage = OldUsage(of: organization, before: time, clock: try Self.time(database))
            return (through, history ?? 0, try usage.count(database))
        }
    }

    /// The revision of an organization's last change before `time`; `nil` if its history has none left.
    ///
    /// The rows about pruning do not count, or an idle organization would be pruned for ever.
    package func lastChange(
        of organization: String,
        before time: Timestamp
    ) throws(LedgerError) -> Revision? {
        try self.read { database in
            try database.row(
                sql: """
                    SELECT revision FROM release_history
                    WHERE organization = ? AND time_ms < ? AND kind <> 'history' ORDER BY id DESC LIMIT 1
                    """,
                arguments: [organization, time.milliseconds]
            )?.revision("revision")
        }
    }

    /// The rows of usage that the next step deletes, as lines of JSON.
    package func oldUsage(
        of organization: String,
        before time: Timestamp
    ) throws(LedgerError) -> String {
        try self.read { database in
            try OldUsage(of: organization, before: time, clock: try Self.time(database))
                .step(database).lines
        }
    }
}
