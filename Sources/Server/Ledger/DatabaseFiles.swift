internal import CSQLite
internal import CSQLiteFiles
internal import Synchronization

/// Steps that SQLite takes on the files of ledgers, told to whoever asked for it.
///
/// SQLite asks by its own file system interface, which is for the whole process. It is installed with
/// the first folder that is watched, so that other programs use SQLite as it is.
enum DatabaseFiles {
    typealias Before = @Sendable (DiskStep) throws(LedgerError) -> Void

    private static let folders = Mutex<[String: Before]>([:])

    /// 0, or SQLite's error.
    private static let installation = unsafe csqlitefiles_install { path, step in
        guard let path = unsafe path else { return SQLITE_OK }
        return DatabaseFiles.ask(step, unsafe String(cString: path))
    }

    /// Has `before` told of each step on databases in `folder`, which it may delay or refuse.
    ///
    /// MUST come before such a database is opened.
    static func watch(_ folder: String, before: @escaping Before) throws(LedgerError) {
        guard Self.installation == SQLITE_OK else {
            throw LedgerError(.failed, "\(folder): SQLite takes no file system of ours")
        }
        self.folders.withLock { $0[folder] = before }
    }

    /// Sets the folder of temporary files, for all databases of the process.
    static func setTemporaryFolder(_ folder: String) {
        unsafe csqlitefiles_set_temporary_folder(folder)
    }

    private static func ask(_ step: csqlitefiles_step, _ path: String) -> Int32 {
        let slash = path.utf8.lastIndex(of: UInt8(ascii: "/"))
        let folder = slash.map { String(path[..<$0]) } ?? "."
        guard let before = self.folders.withLock({ $0[folder] }) else { return SQLITE_OK }
        do throws(LedgerError) {
            switch step {
            case CSQLITEFILES_WRITE: try before(.write(path))
            case CSQLITEFILES_TRUNCATE: try before(.truncate(path))
            default: try before(.sync(path))
            }
            return SQLITE_OK
        } catch {
            return error.code == .diskFull ? SQLITE_FULL : SQLITE_IOERR
        }
    }
}
