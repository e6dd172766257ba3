internal import BanderaClientProtocol
internal import Glibc
internal import RaftStorage

extension DiskUseResponse {
    /// Measures a data folder, which can block.
    init(measuring folder: String) {
        self.init(
            logBytes: Self.size(of: "\(folder)/log", prefix: ""),
            recordsBytes: Self.size(of: folder, prefix: "ledger."),
            freeBytes: Self.freeBytes(in: folder)
        )
    }

    /// The space that a folder's disk has left.
    package static func freeBytes(in folder: String) -> UInt64 {
        var disk = statvfs()
        let blocks = unsafe statvfs(folder, &disk) == 0 ? UInt64(disk.f_bavail) : 0
        return blocks &* UInt64(disk.f_frsize)
    }

    /// Files that disappear meanwhile count as empty.
    private static func size(of folder: String, prefix: String) -> UInt64 {
        let names = (try? PosixFileSystem().list(folder)) ?? []
        return names.filter { $0.hasPrefix(prefix) }.reduce(0) { sum, name in
            var file = stat()
            let exists = unsafe stat("\(folder)/\(name)", &file) == 0
            return sum &+ (exists ? UInt64(clamping: file.st_size) : 0)
        }
    }
}
