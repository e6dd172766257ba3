package import Flags
internal import SQLite

/// One step that brings an engine up to date with a node's file; repeating it does no harm.
package enum EngineDuty: Sendable {
    /// Insert rows of tab-separated values; `isLast` if no others were settled.
    case insert([UInt8], through: Int64, isLast: Bool)
    /// Delete the rows of erased users.
    case erase(String, stream: UInt64, through: Int64)
    /// Delete the rows before a time.
    case expire(stream: UInt64, before: Int64)
    /// Delete everything of a stream that has ended.
    case remove(stream: UInt64)

    package var isInsert: Bool { if case .insert = self { true } else { false } }

    /// Whether more rows wait after it.
    package var leavesRows: Bool {
        if case .insert(_, _, isLast: false) = self { true } else { false }
    }
}

extension EventFile {
    /// The next delivery; `nil` if the engine has all settled events.
    package func nextInsert() throws -> EngineDuty? {
        let settled = try self.database.lastSettledRow()
        let end = min(settled, self.delivered + Int64(EventLimits.deliveryRowsMax))
        guard end > self.delivered else { return nil }
        let rows = try self.database.prepare(
            sql: """
                SELECT \(SQLDialect.deliveredColumns) FROM feature_usage CROSS JOIN streams USING (stream)
                WHERE seq > \(self.delivered) AND seq <= \(end) ORDER BY seq
                """
        )
        var text = TabSeparatedText()
        while try rows.step() {
            for column in rows.columns { text.add(rows.bytes(column)) }
            text.endRow()
            if text.bytes.count >= EventLimits.deliveryBytesMax {
                return .insert(text.bytes, through: rows.integer(5), isLast: false)
            }
        }
        return .insert(text.bytes, through: end, isLast: end == settled)
    }

    /// The next deletion; `nil` if there is none.
    ///
    /// It follows the same deletion in the file, so that no later delivery undoes it.
    package func nextDeletion(_ policies: EventPolicies, now: Timestamp) -> EngineDuty? {
        for (id, account) in self.accounts {
            if policies.hasEnded(id, account), account.bytes <= 0 { return .remove(stream: id) }
            if let (condition, revision) = policies.erasure(of: id, after: account.erasedInEngine),
                revision <= account.erased
            {
                return .erase(condition, stream: id, through: revision)
            }
            // Once a day, because ClickHouse rewrites parts for it. Queries omit expired rows at once.
            guard let oldest = policies.streams[id]?.oldest(at: now).milliseconds else { continue }
            let start = oldest - oldest % EventLimits.day
            if self.upkeep.expiredInEngine[id] != start {
                return .expire(stream: id, before: start)
            }
        }
        return nil
    }

    /// Records that the engine has done a duty.
    package func finish(_ duty: EngineDuty) throws {
        try self.transaction {
            switch duty {
            case .insert(_, let last, _): self.delivered = last
            case .erase(_, let stream, let revision):
                self.accounts[stream]?.erasedInEngine = revision
                self.changed.insert(stream)
            case .expire(let stream, let start):
                self.upkeep.expiredInEngine[stream] = start
                // A backup may have been restored unnoticed.
                self.accounts[stream]?.erasedInEngine = 0
            case .remove(let stream): self.update(stream, to: nil)
            }
        }
    }
}
