internal import GRDB
internal import GRDBSQLite
internal import Synchronization

/// The length of a ledger's write-ahead log, as SQLite reports it after every commit.
final class LogLength: Sendable {
    private let count = Atomic<Int>(0)
    private let countAtLastLook = Atomic<Int>(0)

    /// Pages that the log holds, those that were already moved into the file included.
    var pages: Int { self.count.load(ordering: .relaxed) }

    /// Follows the commits of `database`, whose configuration must keep this object.
    ///
    /// A connection has one such hook: this one replaces SQLite's automatic checkpoint.
    func follow(_ database: Database) {
        // Unsafe: the connection ends before its configuration, which holds `self`, does.
        unsafe sqlite3_wal_hook(
            database.sqliteConnection,
            { context, _, _, pages in
                guard let context = unsafe context else { return SQLITE_OK }
                let length = unsafe Unmanaged<LogLength>.fromOpaque(context).takeUnretainedValue()
                length.count.store(Int(pages), ordering: .relaxed)
                return SQLITE_OK
            },
            Unmanaged.passUnretained(self).toOpaque()
        )
    }

    /// Whether the log has passed another multiple of `step` pages since this was last asked.
    func hasPassed(step: Int) -> Bool {
        let pages = self.pages
        let before = self.countAtLastLook.exchange(pages, ordering: .relaxed)
        return pages / step > before / step
    }
}
