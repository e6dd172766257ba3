package import Flags

/// A row that an engine does not take, although it takes others.
package struct RejectedRow: Sendable {
    let key: RowKey
    /// The engine's code; its message can quote the row.
    package let code: String
}

/// The rows of a delivery that an engine has not got.
package struct Rejections: Sendable {
    package var rows: [RejectedRow] = []
    /// The numbers of rows that may be bad too; later deliveries find out, so that other tenants do not wait for it.
    var suspects: [Int64] = []

    package init() {}
}

extension EventEngine {
    /// Inserts rows, and divides those that the engine rejects: first by stream, and then by row.
    ///
    /// - Throws: at any other failure, and if the engine rejects even a plain row.
    package func deliver(_ delivery: Delivery, now: Timestamp) throws(EventError) -> Rejections {
        var found = Rejections()
        guard !delivery.rows.isEmpty, let code = try self.rejection(of: delivery.text) else {
            return found
        }
        let streams = Array(Dictionary(grouping: delivery.rows, by: \.key.stream).values)
        let odd = try self.bisect(streams, rejectedWith: code, inserts: .max) {
            $0.flatMap { delivery.text[$0.bytes] }
        }
        guard let first = odd.bad.first else { return found }
        let rows = odd.bad.flatMap(\.item)
        let search = try self.bisect(
            rows,
            rejectedWith: first.code,
            inserts: EventLimits.searchInsertsMax
        ) {
            Array(delivery.text[$0.bytes])
        }
        found.suspects = search.untried.map(\.key.position.sequence)
        // A rule of the table that no row can meet is the operator's mistake, and must not cost all events.
        if search.bad.count + found.suspects.count == delivery.rows.count {
            try self.insertProbe(at: now)
            _ = try? self.delete(from: 0, where: nil)
        }
        // A row that is delivered again can have arrived before the rule that rejects it.
        found.rows = try self.lacking(search.bad, key: \.item.key).map {
            RejectedRow(key: $0.item.key, code: $0.code)
        }
        return found
    }

    /// Inserts rejected items in ever smaller parts, and returns those that are rejected alone.
    private func bisect<Item>(
        _ items: [Item],
        rejectedWith code: String,
        inserts: Int,
        text: (Item) -> [UInt8]
    ) throws(EventError) -> (bad: [(item: Item, code: String)], untried: [Item]) {
        var (parts, bad) = ([ArraySlice<Item>](), [(item: Item, code: String)]())
        func divide(_ part: ArraySlice<Item>, _ code: String) {
            if part.count > 1 {
                parts += [part.dropFirst(part.count / 2), part.prefix(part.count / 2)]
            } else {
                bad += part.map { ($0, code) }
            }
        }
        divide(items[...], code)
        for _ in 0..<inserts {
            guard let part = parts.popLast() else { break }
            if let code = try self.rejection(of: part.flatMap(text)) { divide(part, code) }
        }
        return (bad, Array(parts.joined()))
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
