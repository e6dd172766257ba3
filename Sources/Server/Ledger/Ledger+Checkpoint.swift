internal import SQLite
internal import Synchronization

/// Checkpoints move pages from the write-ahead log into the ledger's file.
///
/// SQLite can do it by itself after a commit, but then drops every error: a failed sync would go
/// unnoticed, and the Raft log would be compacted although the disk has lost the pages. So these run
/// explicitly. A disk error ends the node; a checkpoint that another connection holds up is repeated
/// after a later batch.
extension Ledger {
    /// Runs a checkpoint if the log is long enough, on the connection that records.
    ///
    /// It never waits for reads, except when they overlap for so long that the log cannot start over
    /// and has grown by another `logPagesMax`. Reads never wait for it.
    func checkpointIfDue() throws(LedgerError) {
        guard self.log.pages >= self.limits.checkpointPages else { return }
        self.pinned.withLock { $0?.limit(logPages: self.log.pages) }
        let mustWait = self.log.hasPassed(step: self.limits.logPagesMax)
        try self.useWriter { database in
            if mustWait { try self.restartLog(database) } else { try database.checkpoint(.passive) }
        }
    }

    /// Waits for the reads that keep the log from starting over, for at most `busyTimeoutSeconds`.
    ///
    /// SQLite waits for a reader's slot, which new reads can take over and keep busy although they hold nothing up.
    /// Only a new attempt notices that, so the wait is divided.
    private func restartLog(_ database: Database) throws {
        let attempts = 40
        try database.setBusyTimeout(seconds: self.limits.busyTimeoutSeconds / Double(attempts))
        defer { try? database.setBusyTimeout(seconds: self.limits.busyTimeoutSeconds) }
        for _ in 0..<attempts where try database.checkpoint(.restart) { return }
    }

    /// Moves everything into the file and closes it; nothing may be called afterwards.
    ///
    /// The file is then complete without its write-ahead log, unless the disk is full or another
    /// process reads the file. Throws when the disk fails, now or earlier: what is in the files is
    /// only known at the next `open`.
    package func close() throws(LedgerError) {
        self.pinned.withLock { $0?.release() }
        do throws(LedgerError) {
            try self.useWriter { _ = try $0.checkpoint(.truncate) }
        } catch {
            guard error.code == .diskFull else {
                // The last connection that closes runs a checkpoint of its own, which after a failed
                // sync may copy pages that the log has lost. So the connections stay open until the
                // process ends.
                _ = unsafe Unmanaged.passRetained(self)
                throw error
            }
        }
        self.readers.close()
        self.writer.close()
    }
}
