internal import GRDBSQLite

/// A connection to SQLite for one thread at a time.
///
/// It uses the C interface directly, because boxing each value would take most of the time of an insert.
final class SQLiteConnection {
    /// A prepared statement, and its current row.
    final class Statement {
        private var raw: OpaquePointer?
        private let connection: SQLiteConnection
        private var bound: Int32 = 0
        /// The bytes of the bound texts; SQLite would allocate a copy of each.
        private let texts = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 32 << 10)
        private var used = 0

        fileprivate init(_ sql: String, _ connection: SQLiteConnection) throws(EventError) {
            self.connection = connection
            try connection.check(sqlite3_prepare_v2(connection.raw, sql, -1, &self.raw, nil))
        }

        deinit {
            sqlite3_finalize(self.raw)
            self.texts.deallocate()
        }

        /// Sets the next parameter.
        func bind(_ number: some BinaryInteger) {
            self.bound += 1
            sqlite3_bind_int64(self.raw, self.bound, Int64(truncatingIfNeeded: number))
        }

        func bind(_ text: String) {
            self.bound += 1
            var text = text
            text.withUTF8 { bytes in
                // The limits of events keep a row within a half of the room.
                precondition(self.used + bytes.count < self.texts.count, "a row has too much text")
                let room = UnsafeMutableBufferPointer(rebasing: self.texts[self.used...])
                self.used += room.initialize(fromContentsOf: bytes)
                let start = UnsafeRawPointer(room.baseAddress)?.assumingMemoryBound(to: CChar.self)
                sqlite3_bind_text(self.raw, self.bound, start, Int32(bytes.count), nil)
            }
        }

        /// Moves to the next row; after the last one, the statement takes new parameters.
        @discardableResult
        func step() throws(EventError) -> Bool {
            let code = sqlite3_step(self.raw)
            if code == SQLITE_ROW { return true }
            (self.bound, self.used) = (0, 0)
            try self.connection.check(sqlite3_reset(self.raw))
            return false
        }

        var columns: Range<Int32> { 0..<sqlite3_column_count(self.raw) }

        subscript(column: Int32) -> Int64 { sqlite3_column_int64(self.raw, column) }

        /// Valid until the next step.
        func bytes(_ column: Int32) -> UnsafeBufferPointer<UInt8> {
            let start = sqlite3_column_text(self.raw, column)
            return UnsafeBufferPointer(
                start: start,
                count: Int(sqlite3_column_bytes(self.raw, column))
            )
        }

        func text(_ column: Int32) -> String { String(decoding: self.bytes(column), as: UTF8.self) }
    }

    private var raw: OpaquePointer?

    /// Opens a file that exists.
    init(path: String) throws(EventError) {
        try self.check(
            sqlite3_open_v2(path, &self.raw, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nil)
        )
        sqlite3_busy_timeout(self.raw, 2_000)
    }

    deinit { sqlite3_close_v2(self.raw) }

    func execute(_ sql: String) throws(EventError) {
        try self.check(sqlite3_exec(self.raw, sql, nil, nil, nil))
    }

    func prepare(_ sql: String) throws(EventError) -> Statement { try Statement(sql, self) }

    /// The first value of a query; 0 if there is none.
    func number(_ sql: String) throws(EventError) -> Int64 {
        let statement = try self.prepare(sql)
        return try statement.step() ? statement[0] : 0
    }

    private func check(_ code: Int32) throws(EventError) {
        guard code != SQLITE_OK else { return }
        if code == SQLITE_CORRUPT || code == SQLITE_NOTADB { throw .damaged }
        throw EventError("events.sqlite: " + String(cString: sqlite3_errmsg(self.raw)))
    }
}
