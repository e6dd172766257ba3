internal import Ledger
internal import RaftStorage

/// A checked copy of the record store, in an open file without a name.
///
/// Its disk space is freed with the last reference, or with the process.
final class BackupCopy: Sendable {
    let summary: LedgerCopy
    private let file: PosixFileSystem.File

    init(_ summary: LedgerCopy, file: PosixFileSystem.File) {
        self.summary = summary
        self.file = file
    }

    deinit { PosixFileSystem().close(self.file) }

    /// Reads at most `count` bytes; none at or after the end.
    func read(_ count: Int, at offset: UInt64) throws(StorageError) -> [UInt8] {
        guard offset < self.summary.bytes else { return [] }
        var bytes = [UInt8](repeating: 0, count: count)
        var span = bytes.mutableSpan
        let filled = try PosixFileSystem().read(into: &span, from: self.file, at: Int(offset))
        bytes.removeLast(count - filled)
        return bytes
    }
}
