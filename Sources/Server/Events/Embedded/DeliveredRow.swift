package import Flags
internal import SQLite

/// A row that an engine has taken; if it lacks it later, its database was replaced or restored.
package struct DeliveredRow: Sendable {
    fileprivate let stream: UInt64
    fileprivate let time: Int64
    fileprivate let userHash: Int64
    fileprivate let condition: String

    /// Whether no setting, retention or erasure can have deleted it.
    package func isKept(by policies: EventPolicies, now: Timestamp) -> Bool {
        guard let kept = policies.streams[self.stream],
            self.time >= kept.oldest(at: now).milliseconds
        else { return false }
        return policies.erasures[self.stream]?.contains { $0.hashes.contains(self.userHash) }
            != true
    }
}

extension EventEngine {
    /// Whether the engine lacks a row; without one, it only shows that the table can be read.
    package func lacks(_ row: DeliveredRow?) throws(EventError) -> Bool {
        var isFound = false
        try self.select(
            "SELECT seq FROM \(self.table) WHERE \(row?.condition ?? "stream = 0") LIMIT 1"
        ) { _ in
            isFound = true
        }
        return row != nil && !isFound
    }
}

extension EventFile {
    /// The newest delivered row that the file still has.
    package func lastDeliveredRow() throws -> DeliveredRow? {
        let row = try self.database.prepare(
            sql:
                "SELECT stream, time_ms, origin, seq, user_hash FROM feature_usage WHERE seq <= \(self.delivered) ORDER BY seq DESC LIMIT 1"
        )
        var found: DeliveredRow?
        while try row.step() {
            found = DeliveredRow(
                stream: UInt64(row.integer(0)),
                time: row.integer(1),
                userHash: row.integer(4),
                condition:
                    "stream = \(row.integer(0)) AND time_ms = \(row.integer(1)) AND origin = \(row.integer(2)) AND seq = \(row.integer(3))"
            )
        }
        return found
    }

    /// Makes all rows that the file still has due for delivery again.
    package func repeatDeliveries(now: Timestamp) throws {
        let first = try self.database.number(
            "SELECT coalesce(min(seq), \(self.last + 1)) FROM feature_usage"
        )
        try self.transaction { self.delivered = min(self.delivered, first - 1) }
        self.upkeep.delivered = (self.delivered, now)
    }

    /// Makes all erasures due in the engine again: a restored backup brings erased users back.
    package func repeatErasures() {
        for stream in self.accounts.keys { self.accounts[stream]?.erasedInEngine = 0 }
    }
}
