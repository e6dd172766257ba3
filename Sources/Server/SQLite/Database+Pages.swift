internal import CSQLite

/// Checkpoints and copies, which work on pages instead of rows.
extension Database {
    /// The modes of `sqlite3_wal_checkpoint_v2`, with its numbers.
    package enum CheckpointMode: Int32 {
        case passive, full, restart, truncate
    }

    /// Moves pages from the write-ahead log into the file, and returns whether all are there.
    ///
    /// Does nothing, or only a part, when another connection is in the way.
    @discardableResult
    package func checkpoint(_ mode: CheckpointMode) throws(DatabaseError) -> Bool {
        var (logged, moved): (Int32, Int32) = (0, 0)
        let code = sqlite3_wal_checkpoint_v2(
            try self.connection,
            "main",
            mode.rawValue,
            &logged,
            &moved
        )
        guard code & 0xFF != SQLITE_BUSY else { return false }
        try self.check(code)
        return logged == moved
    }

    /// Reports the length of the write-ahead log after each commit, instead of automatic checkpoints.
    package func observeCommits(
        _ observer: @escaping (_ logPages: Int) -> Void
    ) throws(DatabaseError) {
        self.commitObserver = observer
        sqlite3_wal_hook(
            try self.connection,
            { context, _, _, pages in
                let database = context.map {
                    Unmanaged<Database>.fromOpaque($0).takeUnretainedValue()
                }
                database?.commitObserver?(Int(pages))
                return SQLITE_OK
            },
            Unmanaged.passUnretained(self).toOpaque()
        )
    }

    /// Copies all pages to another database; `between` runs between two steps, and can throw to cancel.
    package func backup(
        to target: Database,
        pagesPerStep: Int,
        between: (_ copiedPages: Int, _ totalPages: Int) throws -> Void
    ) throws {
        let destination = try target.connection
        guard let backup = sqlite3_backup_init(destination, "main", try self.connection, "main")
        else {
            throw DatabaseError(sqlite3_extended_errcode(destination), of: destination)
        }
        // It only repeats the result of the last step.
        defer { sqlite3_backup_finish(backup) }
        while case let code = sqlite3_backup_step(backup, Int32(clamping: pagesPerStep)),
            code != SQLITE_DONE
        {
            guard code == SQLITE_OK else {
                throw DatabaseError(code, String(cString: sqlite3_errstr(code)))
            }
            let total = Int(sqlite3_backup_pagecount(backup))
            try between(total - Int(sqlite3_backup_remaining(backup)), total)
        }
    }
}
