internal import CSQLite

/// SQLite's own handles of a database's files.
///
/// Closing another descriptor of the same file would drop the locks of every connection in this process.
extension Database {
    /// The longest read that a handle expects: the largest page.
    private static let handleReadBytesMax = 65_536

    /// Syncs the write-ahead log; SQLite then also syncs the folder, if it made the log.
    package func syncLog() throws {
        let log = try self.handle(SQLITE_FCNTL_JOURNAL_POINTER)
        let outcome = log.pointee.pMethods.pointee.xSync(log, SQLITE_SYNC_NORMAL)
        try Self.check(outcome, "the write-ahead log cannot be synced")
    }

    /// Bytes of the database's file as it is on the disk, without what the write-ahead log holds.
    package func readFile(_ count: Int, at offset: Int) throws -> [UInt8] {
        let file = try self.handle(SQLITE_FCNTL_FILE_POINTER)
        return try [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
            while filled < count {
                let part = min(count - filled, Self.handleReadBytesMax)
                let outcome = file.pointee.pMethods.pointee.xRead(
                    file,
                    buffer.baseAddress?.advanced(by: filled),
                    Int32(part),
                    Int64(offset + filled)
                )
                try Self.check(outcome, "the file cannot be read")
                filled += part
            }
        }
    }

    /// Unsafe: the handle is the connection's, and may be used only while the connection is ours.
    private func handle(_ request: Int32) throws -> UnsafeMutablePointer<sqlite3_file> {
        var file: UnsafeMutablePointer<sqlite3_file>?
        let found = sqlite3_file_control(try self.connection, "main", request, &file)
        guard found == SQLITE_OK, let file, file.pointee.pMethods != nil else {
            throw DatabaseError(SQLITE_ERROR, "the file is not open")
        }
        return file
    }

    private static func check(_ outcome: Int32, _ message: String) throws {
        guard outcome != SQLITE_OK else { return }
        throw DatabaseError(outcome, message)
    }
}
