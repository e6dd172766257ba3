internal import FlagStore
internal import Flags
internal import SQLite

/// Returns the space of pruned and expired rows to the file system, with SQLite's incremental vacuum.
///
/// Release 591e845 rejects snapshots in that mode. So a file gets it at format level 2, not when it is
/// created.
extension Ledger {
    /// Call it after `batch` is committed.
    ///
    /// It does not throw, because the caller would record the batch again. The next write reports a
    /// disk failure; after other errors, the next step of pruning tries again.
    func returnSpace(after batch: [LedgerRecord], hasSwept: Bool) {
        if hasSwept { try? self.useWriter(self.shrinkIfSparse) }
        for record in batch {
            switch record.effects.first {
            case .cluster: try? self.useWriter(self.enableShrinking)
            case .pruning: try? self.useWriter(self.shrink)
            default: break
            }
        }
    }

    private func enableShrinking(_ database: Database) throws {
        let setting = database.setting
        let bytes = try (setting("page_count") - setting("freelist_count")) * setting("page_size")
        guard try setting("auto_vacuum") == 0, bytes <= self.limits.rebuiltBytesMax,
            try LedgerSchema.has(FormatLevel.epochs, database)
        else { return }
        // VACUUM attaches a temporary database.
        try database.setLimit(.attachedDatabases, to: 1)
        defer { try? database.setLimit(.attachedDatabases, to: 0) }
        try database.execute(sql: "PRAGMA temp_store = MEMORY")
        defer { try? database.execute(sql: "PRAGMA temp_store = DEFAULT") }
        try database.execute(sql: "PRAGMA auto_vacuum = INCREMENTAL; VACUUM")
    }

    /// New usage reuses the pages of expired usage, so only a shorter retention leaves this many free.
    private func shrinkIfSparse(_ database: Database) throws {
        let spare = try max(self.limits.returnedPagesMax, database.setting("page_count") / 4)
        guard try database.setting("freelist_count") > spare,
            try database.setting("auto_vacuum") != 0
        else { return }
        try self.shrink(database)
    }

    private func shrink(_ database: Database) throws {
        try self.enableShrinking(database)
        try database.execute(sql: "PRAGMA incremental_vacuum(\(self.limits.returnedPagesMax))")
        // The files shrink at a checkpoint.
        try self.emptyLog(database)
    }

    /// Empties the write-ahead log, whose old pages can hold removed data; the next write reports a disk failure.
    package func emptyLog() { try? self.useWriter(self.emptyLog(_:)) }

    /// If a reader is in the way, a later call does it.
    private func emptyLog(_ database: Database) throws {
        try database.setBusyTimeout(seconds: 0)
        defer { try? database.setBusyTimeout(seconds: self.limits.busyTimeoutSeconds) }
        try database.checkpoint(.truncate)
    }
}

extension Database {
    fileprivate func setting(_ name: String) throws -> Int {
        try self.value(Int.self, sql: "PRAGMA \(name)") ?? 0
    }
}
