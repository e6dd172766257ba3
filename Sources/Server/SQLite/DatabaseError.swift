internal import CSQLite
internal import Glibc

/// A failure of SQLite, or a stored value that cannot be read.
package struct DatabaseError: Error {
    /// The failures that callers tell apart.
    package enum Kind: Sendable {
        /// The disk, a quota or the file's page limit is used up.
        case full
        /// The file is damaged, or is not a database.
        case corrupt
        /// Another connection holds a lock.
        case busy
        /// The file cannot be opened for writing.
        case unavailable
        /// A read, write or sync failed.
        case inputOutput
        /// A value or a row exceeds the connection's limit.
        case tooBig
        case outOfMemory
        case other
    }

    /// SQLite's extended result code.
    package let code: Int32
    /// The value of `errno`; `sqlite3_system_errno` of SQLite 3.40 misses the errors of a commit.
    package let systemError: Int32
    package let message: String

    init(_ code: Int32, _ message: @autoclosure () -> String) {
        self.systemError = errno
        self.code = code
        self.message = message()
    }

    /// The result of a call on a connection, with SQLite's message.
    init(_ code: Int32, of connection: OpaquePointer?) {
        self.init(code, String(cString: sqlite3_errmsg(connection)))
    }

    /// Stored data that breaks the caller's rules.
    package static func corrupt(_ message: String) -> Self { Self(SQLITE_CORRUPT, message) }

    static var closed: Self { Self(SQLITE_MISUSE, "the connection is closed") }

    /// The kind of failure.
    package var kind: Kind {
        if self.isOutOfSpace { return .full }
        return switch self.code & 0xFF {
        case SQLITE_FULL: .full
        case SQLITE_CORRUPT, SQLITE_NOTADB: .corrupt
        case SQLITE_BUSY, SQLITE_LOCKED: .busy
        case SQLITE_CANTOPEN, SQLITE_PERM, SQLITE_READONLY: .unavailable
        case SQLITE_IOERR: .inputOutput
        case SQLITE_TOOBIG: .tooBig
        case SQLITE_NOMEM: .outOfMemory
        default: .other
        }
    }

    /// SQLite reports only `ENOSPC` from a write as `SQLITE_FULL`.
    ///
    /// A failed sync is never a full disk: the pages that it did not write are lost.
    private var isOutOfSpace: Bool {
        guard self.systemError == ENOSPC || self.systemError == EDQUOT else { return false }
        // SQLITE_IOERR_WRITE, _TRUNCATE, _SHMOPEN and _SHMSIZE are macros that Swift cannot import.
        let growing = [3, 6, 18, 19].map { SQLITE_IOERR | Int32($0) << 8 }
        return growing.contains(self.code) || self.code & 0xFF == SQLITE_CANTOPEN
    }
}
