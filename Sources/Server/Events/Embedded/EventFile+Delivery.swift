package import Flags
internal import SQLite

/// Rows on their way out of a node's file; repeating a delivery does no harm.
package struct Delivery: Sendable {
    struct Row {
        let key: RowKey
        let bytes: Range<Int>
    }

    /// Tab-separated values.
    package let text: [UInt8]
    let rows: [Row]
    let through: Int64
    /// Whether no others were settled.
    package let isLast: Bool
}

extension EventFile {
    private static let firstSuspects =
        "(SELECT seq FROM suspects ORDER BY seq LIMIT \(EventLimits.retriedRowsMax))"

    /// The next delivery; `nil` if the engine has all settled events.
    package func nextDelivery(_ policies: EventPolicies) throws -> Delivery? {
        try self.erase(policies)
        let delivery = try self.rows(after: self.delivered, bytesMax: EventLimits.deliveryBytesMax)
        let streams = Set(delivery.rows.map(\.key.stream))
        self.upkeep.delivering = self.accounts.filter { streams.contains($0.key) }.mapValues(
            \.erased
        )
        return delivery.through > self.delivered || self.suspects > 0 ? delivery : nil
    }

    /// The first suspects up to a row, and the settled rows after it.
    func rows(after start: Int64, bytesMax: Int) throws -> Delivery {
        let settled = try self.database.lastSettledRow()
        var (text, rows) = (TabSeparatedText(), [Delivery.Row]())
        for condition in [
            "seq <= \(start) AND seq IN \(Self.firstSuspects)",
            "seq > \(start) AND seq <= \(settled)",
        ] {
            let found = try self.database.prepare(
                sql: """
                    SELECT \(SQLDialect.deliveredColumns) FROM feature_usage CROSS JOIN streams USING (stream)
                    WHERE \(condition) ORDER BY seq
                    """
            )
            while try found.step() {
                let (first, sequence) = (text.bytes.count, found.integer(5))
                let position = EventPosition(
                    time: found.integer(6),
                    origin: self.origin,
                    sequence: sequence
                )
                let key = RowKey(stream: UInt64(found.integer(0)), position: position)
                for column in found.columns { text.add(found.bytes(column)) }
                text.endRow()
                rows.append(Delivery.Row(key: key, bytes: first..<text.bytes.count))
                if sequence > start,
                    text.bytes.count >= bytesMax || rows.count == EventLimits.deliveryRowsMax
                {
                    return Delivery(text: text.bytes, rows: rows, through: sequence, isLast: false)
                }
            }
        }
        return Delivery(text: text.bytes, rows: rows, through: settled, isLast: self.suspects == 0)
    }

    /// Names a row for the log, without personal data.
    package func describe(_ row: RejectedRow) -> String {
        let (position, environment) = (row.key.position, self.accounts[row.key.stream]?.environment)
        return
            "\(environment?.description ?? "") \(position.origin)-\(position.sequence) at \(Timestamp(milliseconds: position.time).rfc3339), code \(row.code)"
    }

    /// Records a delivery, and counts the rows that the engine has rejected as lost.
    package func finish(_ delivery: Delivery, without rejected: Rejections = Rejections()) throws {
        try self.transaction {
            for row in rejected.rows {
                try self.delete("seq = \(row.key.position.sequence)", loss: .rejected)
            }
            let untried = "SELECT value FROM json_each('\(rejected.suspects)')"
            if self.suspects > 0 {
                try self.watchLateRows(
                    where: "seq IN \(Self.firstSuspects) AND seq NOT IN (\(untried))"
                )
            }
            try self.database.execute(
                sql: """
                    DELETE FROM suspects WHERE seq IN \(Self.firstSuspects);
                    INSERT INTO suspects \(untried)
                    """
            )
            self.delivered = delivery.through
        }
        self.suspects = try self.database.number("SELECT count(*) FROM suspects")
        self.upkeep.delivering = [:]
    }

    /// Makes all rows that the file still has due for delivery again.
    package func repeatDeliveries(now: Timestamp) throws {
        let first = try self.database.number(
            "SELECT coalesce(min(seq), \(self.last + 1)) FROM feature_usage"
        )
        for stream in self.accounts.keys { self.accounts[stream]?.erasedInEngine = 0 }
        try self.transaction {
            try self.database.execute(sql: "DELETE FROM suspects; DELETE FROM inherited")
            (self.delivered, self.suspects) = (min(self.delivered, first - 1), 0)
        }
        self.upkeep.delivered = (self.delivered, now)
    }
}
