internal import SQLite

extension Database {
    /// The rows that no engine has got, in SQL.
    static let undelivered = "(seq > (SELECT delivered FROM progress) OR seq IN suspects)"

    /// Opens the existing file of events in a data folder.
    convenience init(eventsIn folder: String) throws {
        try self.init(path: EventFile.path(in: folder))
        try self.setBusyTimeout(seconds: 2)
    }

    /// The first value of a query; 0 if there is none.
    func number(_ sql: String) throws -> Int64 { try self.value(Int64.self, sql: sql) ?? 0 }

    /// The number of the last row before any hidden one.
    func lastSettledRow() throws -> Int64 {
        try self.number("SELECT coalesce((SELECT min(first) - 1 FROM pending), last) FROM progress")
    }
}

extension EventError {
    /// Words an error of `EventFile` or `EventReader`.
    package init(wrapping error: any Error) {
        guard let failure = error as? DatabaseError else {
            self = error as? EventError ?? EventError("\(error)")
            return
        }
        self = failure.kind == .corrupt ? .damaged : EventError("events.sqlite: \(failure.message)")
    }
}
