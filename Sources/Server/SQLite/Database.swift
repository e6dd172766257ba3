internal import CSQLite

/// A connection to SQLite, for one thread at a time.
package final class Database {
    /// The ways to open a file.
    package enum Mode {
        case readOnly, readWrite
        /// Like `readWrite`, and creates a missing file.
        case create
    }

    /// The run-time limits that can be set.
    package enum Limit {
        case rowBytes, attachedDatabases, triggerDepth
    }

    private var raw: OpaquePointer?
    private var statements: [String: Statement] = [:]
    var commitObserver: ((_ logPages: Int) -> Void)?

    /// Opens a file, or with the path `:memory:` a new database in memory.
    package init(path: String, mode: Mode = .readWrite) throws(DatabaseError) {
        let flags =
            switch mode {
            case .readOnly: SQLITE_OPEN_READONLY
            case .readWrite: SQLITE_OPEN_READWRITE
            case .create: SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE
            }
        try self.check(sqlite3_open_v2(path, &self.raw, flags | SQLITE_OPEN_NOMUTEX, nil))
        sqlite3_extended_result_codes(self.raw, 1)
    }

    deinit { self.close() }

    /// Closes the connection, and rolls an open transaction back; later calls throw.
    package func close() {
        guard let raw = self.raw else { return }
        // A statement that somebody still holds keeps the connection alive, but not this object.
        sqlite3_wal_hook(raw, nil, nil)
        self.statements = [:]
        sqlite3_close_v2(raw)
        self.raw = nil
    }

    var connection: OpaquePointer {
        get throws(DatabaseError) {
            guard let raw = self.raw else { throw .closed }
            return raw
        }
    }

    func check(_ code: Int32) throws(DatabaseError) {
        guard code == SQLITE_OK else { throw DatabaseError(code, of: self.raw) }
    }

    // MARK: Settings

    /// Sets how long to wait for another connection's lock; at first, not at all.
    package func setBusyTimeout(seconds: Double) throws(DatabaseError) {
        sqlite3_busy_timeout(try self.connection, Int32(seconds * 1_000))
    }

    package func setLimit(_ limit: Limit, to value: Int) throws(DatabaseError) {
        let id =
            switch limit {
            case .rowBytes: SQLITE_LIMIT_LENGTH
            case .attachedDatabases: SQLITE_LIMIT_ATTACHED
            case .triggerDepth: SQLITE_LIMIT_TRIGGER_DEPTH
            }
        sqlite3_limit(try self.connection, id, Int32(clamping: value))
    }

    // MARK: Statements

    /// Runs one or more statements without parameters.
    package func execute(sql: String) throws(DatabaseError) {
        try self.check(sqlite3_exec(self.connection, sql, nil, nil, nil))
    }

    /// Prepares one statement.
    package func prepare(sql: String) throws(DatabaseError) -> Statement {
        try Statement(sql: sql, connection: self.connection)
    }

    /// Prepares a statement once for the life of the connection; it has one run at a time.
    package func cachedStatement(sql: String) throws(DatabaseError) -> Statement {
        if let statement = self.statements[sql] { return statement }
        let statement = try self.prepare(sql: sql)
        self.statements[sql] = statement
        return statement
    }

    /// The number of rows that the last statement inserted, updated or deleted.
    package var changesCount: Int { self.raw.map { Int(sqlite3_changes($0)) } ?? 0 }

    // MARK: Transactions

    /// Runs `body` on the database as it is at its first read.
    package func read<Answer>(_ body: (Database) throws -> Answer) throws -> Answer {
        try self.transaction("BEGIN DEFERRED", body)
    }

    /// Commits all changes of `body`, or none.
    package func write<Answer>(_ body: (Database) throws -> Answer) throws -> Answer {
        try self.transaction("BEGIN IMMEDIATE", body)
    }

    private func transaction<Answer>(
        _ begin: String,
        _ body: (Database) throws -> Answer
    ) throws -> Answer {
        try self.execute(sql: begin)
        do {
            let answer = try body(self)
            try self.execute(sql: "COMMIT")
            return answer
        } catch {
            // After some errors, such as a full disk, SQLite has rolled back already.
            try? self.execute(sql: "ROLLBACK")
            throw error
        }
    }
}
