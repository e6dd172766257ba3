internal import Glibc
internal import RaftStorage

/// The destination of scheduled backups.
///
/// Its methods block.
package protocol BackupStore {
    /// The names of the files; it may leave out those without `prefix`.
    func list(prefix: String) throws -> [String]
    /// Starts the file of a backup.
    func create(_ header: BackupHeader) throws -> any BackupOutput
    func remove(_ name: String) throws
}

/// Keeps backups in a folder.
///
/// The folder must exist: creating it would hide a volume that is not mounted.
struct FolderStore: BackupStore {
    let path: String
    let passphrase: String?

    init(path: String, passphrase: String?) throws {
        guard access(path, W_OK | X_OK) == 0 else { throw BackupError.system("write to", path) }
        self.path = path
        self.passphrase = passphrase
    }

    func list(prefix: String) throws -> [String] { try PosixFileSystem().list(self.path) }

    func create(_ header: BackupHeader) throws -> any BackupOutput {
        try DraftFile.removeAbandoned(in: self.path) {
            BackupCatalog.time(of: $0, cluster: header.cluster) != nil
        }
        return try DraftFile(
            backup: "\(self.path)/\(BackupCatalog.name(of: header))",
            passphrase: self.passphrase
        )
    }

    func remove(_ name: String) throws { try PosixFileSystem().remove("\(self.path)/\(name)") }
}
