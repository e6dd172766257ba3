package import Flags
internal import SQLite

/// A row that an engine has taken; if it lacks it later, its database was replaced or restored.
package struct DeliveredRow: Sendable {
    fileprivate static let names = "stream, time_ms, origin, seq, user_hash, company"

    package let key: RowKey
    fileprivate let userHash: Int64
    fileprivate let company: String

    init(columns: [String]) throws(EventError) {
        let numbers = columns.dropLast().compactMap { Int64($0) }
        guard numbers.count == 5, columns.count == 6 else {
            throw EventError("a witness has other columns")
        }
        self.key = RowKey(
            stream: UInt64(bitPattern: numbers[0]),
            position: EventPosition(time: numbers[1], origin: numbers[2], sequence: numbers[3])
        )
        (self.userHash, self.company) = (numbers[4], columns[5])
    }

    var columns: [String] {
        let position = self.key.position
        return ["\(self.key.stream)"]
            + [position.time, position.origin, position.sequence, self.userHash].map(String.init)
            + [self.company]
    }
}

extension EventFile {
    /// The rows up to a number that the engine has got, for a `FROM` clause.
    func deliveredRows(through last: Int64) -> String {
        "feature_usage WHERE seq <= \(min(last, self.delivered)) AND seq NOT IN suspects"
    }

    /// The newest delivered rows that the engine must still have, those that it got late, and those of removed nodes.
    ///
    /// Their users differ, so that they lie in all shards.
    package func witnesses(_ policies: EventPolicies, now: Timestamp) throws -> [DeliveredRow] {
        let found = try self.database.prepare(
            sql: """
                SELECT \(DeliveredRow.names) FROM \(self.deliveredRows(through: .max))
                ORDER BY seq DESC LIMIT \(self.quotas.sparedRows)
                """
        )
        var rows: [Int64: DeliveredRow] = [:]
        while rows.count < EventLimits.witnessesMax, try found.step() {
            guard rows[found.integer(4)] == nil else { continue }
            let row = try DeliveredRow(columns: found.columns.map(found.text))
            if self.isKept(row, policies, now: now) { rows[row.userHash] = row }
        }
        return try rows.values + self.inherited().filter { self.isKept($0, policies, now: now) }
    }

    /// Whether no setting, retention or erasure can have deleted a row.
    package func isKept(_ row: DeliveredRow, _ policies: EventPolicies, now: Timestamp) -> Bool {
        let (stream, time) = (row.key.stream, row.key.position.time)
        return time >= policies.streams[stream]?.oldest(at: now).milliseconds ?? .max
            && !self.erasedEvents(of: stream, policies).contains(
                user: row.userHash,
                company: row.company,
                at: time
            )
    }

    /// Takes the witnesses of a node that is being removed; the newest ones replace the oldest.
    func inherit(_ rows: [DeliveredRow]) throws {
        for row in rows.sorted(by: { $0.key.position < $1.key.position }) {
            let insert = try self.database.cachedStatement(
                sql: "REPLACE INTO inherited VALUES (?,?,?,?,?,?)"
            )
            for column in row.columns { insert.bind(column) }
            try insert.step()
        }
        try self.database.execute(
            sql:
                "DELETE FROM inherited WHERE rowid NOT IN (SELECT rowid FROM inherited ORDER BY rowid DESC LIMIT \(EventLimits.inheritedWitnessesMax))"
        )
    }

    /// Makes witnesses of rows that were delivered after newer ones, which cannot show their loss.
    func watchLateRows(where condition: String) throws {
        let (own, limit) = (
            "FROM inherited WHERE origin = \(self.origin)", EventLimits.witnessesMax
        )
        try self.database.execute(
            sql: """
                REPLACE INTO inherited SELECT \(DeliveredRow.names) FROM feature_usage
                    WHERE \(condition) GROUP BY user_hash LIMIT \(limit);
                DELETE \(own) AND rowid NOT IN (SELECT rowid \(own) ORDER BY rowid DESC LIMIT \(limit))
                """
        )
    }

    /// Deletes the inherited witnesses that are erased or expired.
    func pruneInherited(_ policies: EventPolicies, now: Timestamp) throws {
        for row in try self.inherited() where !self.isKept(row, policies, now: now) {
            // A node that is catching up may not know the stream yet.
            guard try policies.streams[row.key.stream] != nil || self.hasEnded(row.key.stream)
            else { continue }
            try self.database.execute(sql: "DELETE FROM inherited WHERE \(row.key.condition)")
        }
    }

    private func inherited() throws -> [DeliveredRow] {
        let found = try self.database.prepare(sql: "SELECT \(DeliveredRow.names) FROM inherited")
        var rows: [DeliveredRow] = []
        while try found.step() {
            rows.append(try DeliveredRow(columns: found.columns.map(found.text)))
        }
        return rows
    }
}
