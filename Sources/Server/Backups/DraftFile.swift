internal import Glibc
internal import RaftStorage

/// A file that gets its final name only when it is complete and durable.
package final class DraftFile: BackupOutput {
    private static let marker = ".partial-"
    /// One large sync would delay the log of a node on the same disk.
    private static let unsynchronizedBytesMax = 16 << 20

    private let destination: String
    private let file: OpenFile
    private let verify: (String) throws -> Void
    private var unsynchronizedBytes = 0

    init(for destination: String, verify: @escaping (String) throws -> Void = { _ in }) throws {
        var status = stat()
        guard lstat(destination, &status) != 0 || status.st_mode & S_IFMT == S_IFREG else {
            throw BackupError("\(destination) is not a regular file; choose another name")
        }
        self.destination = destination
        self.verify = verify
        self.file = try OpenFile(
            creating: destination + Self.marker + String(UInt32.random(in: 0 ... .max))
        )
    }

    /// Starts a backup file, which `commit` reads back before it renames it.
    ///
    /// It replaces only a backup, which may be damaged, or an empty file.
    package convenience init(backup destination: String, passphrase: String?) throws {
        let name =
            destination.lastIndex(of: "/").map(destination.index(after:)) ?? destination.startIndex
        // A folder that cannot be listed may still take the backup.
        try? Self.removeAbandoned(in: destination[..<name] + ".") { $0 == destination[name...] }
        try self.init(for: destination) { try BackupReader(path: $0).read(passphrase: passphrase) }
        guard access(destination, F_OK) == 0 else { return }
        let magic = Array(BackupHeader.magic.utf8)
        let start = try? OpenFile(reading: destination).read(magic.count)
        guard start != magic, start != [] else { return }
        self.discard()
        throw BackupError(
            "\(destination) is not a readable Bandera backup, so it is not replaced; choose another name"
        )
    }

    var path: String { self.file.path }

    /// Removes the drafts that killed processes left for the final names that `isOwn` accepts.
    static func removeAbandoned(in folder: String, isOwn: (String) -> Bool) throws {
        for name in try PosixFileSystem().list(folder) {
            guard let marker = name.ranges(of: self.marker).last,
                UInt32(name[marker.upperBound...]) != nil,
                isOwn(String(name[..<marker.lowerBound])),
                (try? OpenFile(reading: "\(folder)/\(name)"))?.isBeingWritten != true
            else { continue }
            unlink("\(folder)/\(name)")
        }
    }

    package func write(_ bytes: [UInt8]) throws {
        try self.file.write(bytes)
        self.unsynchronizedBytes += bytes.count
        guard self.unsynchronizedBytes >= Self.unsynchronizedBytesMax else { return }
        self.unsynchronizedBytes = 0
        try self.file.synchronize()
    }

    package func commit() throws {
        try self.file.synchronize()
        try self.verify(self.path)
        let files = PosixFileSystem()
        try files.rename(self.path, to: self.destination)
        let folder = self.path.lastIndex(of: "/").map { String(self.path[...$0]) }
        try files.synchronizeDirectory(folder ?? ".")
    }

    package func discard() { unlink(self.path) }
}
