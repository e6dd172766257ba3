internal import FlagStore
internal import Flags
internal import SQLite

/// Finds the change set that a row of history belongs to.
///
/// A set has consecutive revisions and ends with its own row, so only the next such row can cover a given one.
struct AppliedSets {
    /// `nil` if the file's schema has no change sets.
    private let statement: Statement?
    /// The next set after the last row that was asked for, and the id of the set's row.
    private var next: (set: ChangeSet?, row: UInt64) = (nil, 0)
    /// The ids for which `next` holds.
    private var known: ClosedRange<UInt64>?

    init(_ database: Database) throws {
        let sql = """
            SELECT id, new_value FROM release_history INDEXED BY release_history_change_set
            WHERE kind = 'change_set' AND action = 'complete' AND id >= ? ORDER BY id LIMIT 1
            """
        self.statement =
            try LedgerSchema.has(FormatLevel.events, database)
            ? try database.cachedStatement(sql: sql) : nil
    }

    /// The set of a row; `nil` if it is a single change.
    mutating func set(of id: UInt64) throws -> ChangeSet? {
        if self.known?.contains(id) != true { try self.look(from: id) }
        return self.next.set.flatMap { $0.firstRowID <= id ? $0 : nil }
    }

    private mutating func look(from id: UInt64) throws {
        guard let statement = self.statement,
            let row = try statement.row(arguments: [Int64(clamping: id)])
        else {
            (self.next, self.known) = ((nil, 0), id...UInt64.max)
            return
        }
        let last = UInt64(bitPattern: try row.integer("id"))
        if last != self.next.row {
            // A damaged row fails verification; it must not hide the log.
            let document = try row.text("new_value")
            self.next = (try? ChangeSet(document: JSONReader.value(document)), last)
        }
        self.known = min(id, self.next.set?.firstRowID ?? id)...last
    }
}

extension ChangeSet {
    /// The lowest id that a row of its parts can have.
    var firstRowID: UInt64 { HistoryRowID(firstOf: self.firstRevision).rawValue }
}
