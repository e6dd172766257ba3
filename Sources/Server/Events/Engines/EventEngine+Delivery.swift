package import Flags

/// A row that an engine does not take, although it takes others.
package struct RejectedRow: Sendable {
    package let sequence: Int64
    package let stream: UInt64
    /// The engine's code; its message can quote the row.
    package let code: String
}

extension EventEngine {
    /// Inserts rows, and divides those that the engine rejects until it knows the bad ones.
    ///
    /// - Throws: at any other failure, and if the engine rejects even a plain row.
    package func deliver(_ delivery: Delivery, now: Timestamp) throws(EventError) -> [RejectedRow] {
        guard !delivery.rows.isEmpty, try self.rejection(of: delivery.text) != nil else {
            return []
        }
        var rejected: [RejectedRow] = []
        // Breadth first, so that the other tenants' rows do not wait for the search.
        var parts = Dictionary(grouping: delivery.rows, by: \.stream).values.map { $0[...] }[...]
        var (takesRows, attempts) = (false, 0)
        while let part = parts.popFirst() {
            guard let code = try self.rejection(of: part.flatMap { delivery.text[$0.bytes] }) else {
                takesRows = true
                continue
            }
            if part.count > 1 {
                parts += [part.prefix(part.count / 2), part.dropFirst(part.count / 2)]
            } else {
                rejected += part.map {
                    RejectedRow(sequence: $0.sequence, stream: $0.stream, code: code)
                }
            }
            attempts += 1
            // A rule of the table that no row can meet is the operator's mistake, and must not cost all events.
            guard !takesRows, parts.isEmpty || attempts == EventLimits.rejectionsBeforeProbe else {
                continue
            }
            try self.insertProbe(at: now)
            _ = try? self.delete(from: 0, where: nil)
            takesRows = true
        }
        return rejected
    }

    /// Inserts a plain row without events into the stream 0, which no environment has.
    func insertProbe(at time: Timestamp) throws(EventError) {
        let head = [
            "0", "", "", "0", "0", "0", "\(time.milliseconds)", "evaluation", "", "", "0", "0",
        ]
        try self.insert(TabSeparatedText([head + ["probe", "", "", "", "", "0", "0", "{}"]]).bytes)
    }

    private func rejection(of rows: [UInt8]) throws(EventError) -> String? {
        do { try self.insert(rows) } catch {
            guard let code = error.rejection else { throw error }
            return code
        }
        return nil
    }
}
