/// Identifies a row in an engine.
package struct RowKey: Sendable {
    let stream: UInt64
    let position: EventPosition

    /// The row, in SQL.
    var condition: String {
        "stream = \(self.stream) AND time_ms = \(self.position.time) AND origin = \(self.position.origin) AND seq = \(self.position.sequence)"
    }
}

extension EventEngine {
    /// Fails unless the table can be read.
    package func checkTable() throws(EventError) {
        _ = try self.glance(at: "seq", where: "stream = 0")
    }

    /// The rows that it lacks.
    package func lacking<Row>(_ rows: [Row], key: (Row) -> RowKey) throws(EventError) -> [Row] {
        guard !rows.isEmpty else { return [] }
        let condition = rows.map { key($0).condition }.joined(separator: " OR ")
        var found = Set(try self.glance(at: "origin, seq", where: condition))
        func isLacking(_ row: Row) -> Bool {
            !found.contains(["\(key(row).position.origin)", "\(key(row).position.sequence)"])
        }
        guard rows.contains(where: isLacking) else { return [] }
        // Only a complete answer shows a loss.
        try self.select("SELECT origin, seq FROM \(self.table) WHERE \(condition)") {
            found.insert($0)
        }
        return rows.filter(isLacking)
    }
}
