package import Flags
internal import SQLite

/// A row that an engine has taken; if it lacks it later, its database was replaced or restored.
package struct DeliveredRow: Sendable {
    fileprivate let stream: UInt64
    fileprivate let position: EventPosition
    fileprivate let userHash: Int64
    fileprivate let company: String
}

extension EventEngine {
    /// The rows that it lacks; without any, it only shows that the table can be read.
    package func lacking(_ rows: [DeliveredRow]) throws(EventError) -> [DeliveredRow] {
        let keys = rows.map {
            "stream = \($0.stream) AND time_ms = \($0.position.time) AND origin = \($0.position.origin) AND seq = \($0.position.sequence)"
        }
        let condition = keys.isEmpty ? "stream = 0" : keys.joined(separator: " OR ")
        var lacking = rows
        func found(_ row: [String]) { lacking.removeAll { row == ["\($0.position.sequence)"] } }
        try self.glance(at: "seq", where: condition).forEach(found)
        guard !lacking.isEmpty else { return [] }
        // Only a complete answer shows a loss.
        try self.select("SELECT seq FROM \(self.table) WHERE \(condition)", found)
        return lacking
    }
}

extension EventFile {
    /// The newest delivered rows that the engine must still have.
    package func witnesses(_ policies: EventPolicies, now: Timestamp) throws -> [DeliveredRow] {
        let found = try self.database.prepare(
            sql: """
                SELECT stream, time_ms, seq, user_hash, company FROM feature_usage
                WHERE seq <= \(self.delivered) ORDER BY seq DESC LIMIT \(EventLimits.witnessesMax)
                """
        )
        var rows: [DeliveredRow] = []
        while try found.step() {
            let position = EventPosition(
                time: found.integer(1),
                origin: self.origin,
                sequence: found.integer(2)
            )
            rows.append(
                DeliveredRow(
                    stream: UInt64(found.integer(0)),
                    position: position,
                    userHash: found.integer(3),
                    company: found.text(4)
                )
            )
        }
        self.upkeep.witnesses = self.kept(
            rows.isEmpty ? self.upkeep.witnesses : rows,
            policies,
            now: now
        )
        return self.upkeep.witnesses
    }

    /// The rows that no setting, retention or erasure can have deleted.
    package func kept(
        _ rows: [DeliveredRow],
        _ policies: EventPolicies,
        now: Timestamp
    ) -> [DeliveredRow] {
        rows.filter { row in
            row.position.time >= policies.streams[row.stream]?.oldest(at: now).milliseconds ?? .max
                && !self.erasedEvents(of: row.stream, policies).contains(
                    user: row.userHash,
                    company: row.company,
                    at: row.position.time
                )
        }
    }
}
