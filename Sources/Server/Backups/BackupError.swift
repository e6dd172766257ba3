internal import Glibc

/// Why a backup cannot be written or read.
package struct BackupError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }

    static func damaged(_ reason: String) -> BackupError {
        BackupError("the backup is damaged: \(reason); use another copy or an earlier backup")
    }

    /// The error of the last system call.
    static func system(_ action: String, _ path: String) -> BackupError {
        let reason = String(cString: strerror(errno))
        return BackupError("cannot \(action) \(path): \(reason)")
    }
}
