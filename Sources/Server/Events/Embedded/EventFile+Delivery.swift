package import Flags
internal import SQLite

/// Rows on their way out of a node's file; repeating a delivery does no harm.
package struct Delivery: Sendable {
    struct Row {
        let sequence: Int64
        let stream: UInt64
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
    /// The next delivery; `nil` if the engine has all settled events.
    package func nextDelivery(_ policies: EventPolicies) throws -> Delivery? {
        for stream in policies.erasures.keys { try self.erase(in: stream, policies) }
        let delivery = try self.rows(after: self.delivered, bytesMax: EventLimits.deliveryBytesMax)
        let streams = Set(delivery.rows.map(\.stream))
        self.upkeep.delivering = self.accounts.filter { streams.contains($0.key) }.mapValues(
            \.erased
        )
        return delivery.through > self.delivered ? delivery : nil
    }

    func rows(after start: Int64, bytesMax: Int) throws -> Delivery {
        let settled = try self.database.lastSettledRow()
        let found = try self.database.prepare(
            sql: """
                SELECT \(SQLDialect.deliveredColumns) FROM feature_usage CROSS JOIN streams USING (stream)
                WHERE seq > \(start) AND seq <= \(settled) ORDER BY seq
                """
        )
        var (text, rows) = (TabSeparatedText(), [Delivery.Row]())
        while try found.step() {
            let (first, stream, sequence) = (text.bytes.count, found.integer(0), found.integer(5))
            for column in found.columns { text.add(found.bytes(column)) }
            text.endRow()
            rows.append(
                Delivery.Row(
                    sequence: sequence,
                    stream: UInt64(stream),
                    bytes: first..<text.bytes.count
                )
            )
            if text.bytes.count >= bytesMax || rows.count == EventLimits.deliveryRowsMax {
                return Delivery(text: text.bytes, rows: rows, through: sequence, isLast: false)
            }
        }
        return Delivery(text: text.bytes, rows: rows, through: settled, isLast: true)
    }

    /// Names a row for the log, without personal data.
    package func describe(_ row: RejectedRow) throws -> String {
        let time = Timestamp(
            milliseconds: try self.database.number(
                "SELECT time_ms FROM feature_usage WHERE seq = \(row.sequence)"
            )
        )
        return
            "\(self.accounts[row.stream]?.environment.description ?? "") \(self.origin)-\(row.sequence) at \(time.rfc3339), code \(row.code)"
    }

    /// Records a delivery, and counts the rows that the engine has rejected as lost.
    package func finish(_ delivery: Delivery, without rejected: [RejectedRow] = []) throws {
        try self.transaction {
            for row in rejected { try self.delete("seq = \(row.sequence)", loss: .rejected) }
            self.delivered = delivery.through
        }
        self.upkeep.delivering = [:]
    }

    /// Makes all rows that the file still has due for delivery again.
    package func repeatDeliveries(now: Timestamp) throws {
        let first = try self.database.number(
            "SELECT coalesce(min(seq), \(self.last + 1)) FROM feature_usage"
        )
        for stream in self.accounts.keys { self.accounts[stream]?.erasedInEngine = 0 }
        try self.transaction { self.delivered = min(self.delivered, first - 1) }
        (self.upkeep.delivered, self.upkeep.witnesses) = ((self.delivered, now), [])
    }
}
