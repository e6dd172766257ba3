internal import PeerProtocol
package import RaftStorage

/// The random identity of a data folder, in its file `disk`, and how often a node started on it, in
/// its file `starts`.
///
/// The cluster writes them down for each node. A folder that was lost comes back with another
/// identity, and an older copy with a lower count. The others then do not listen to the node: what
/// it had promised is lost.
package enum DiskIdentity {
    private static let name = "disk"
    private static let starts = "starts"
    private static let digits = 16

    /// What a data folder holds.
    enum Contents: Equatable {
        /// Nothing of a node.
        case nothing
        /// A log; the identity may still be missing, after a crash of the first start.
        case log
        /// An identity or records, but no log.
        case withoutLog
    }

    /// Looks whether a node has run in the folder.
    static func contents(
        of folder: String,
        _ files: PosixFileSystem
    ) throws(StorageError) -> Contents {
        let names = try files.list(folder)
        if names.contains("log") { return .log }
        return names.contains(Self.name) || names.contains("ledger.sqlite")
            ? .withoutLog : .nothing
    }

    /// The folder's identity; a folder that has none is given one, durably.
    ///
    /// MUST be called after the log was opened, which locks the folder.
    package static func find(
        in folder: String,
        _ files: PosixFileSystem
    ) throws(StorageError) -> UInt64 {
        if let identity = try Self.read(Self.name, in: folder, files) { return identity }
        let identity = UInt64.random(in: 1...UInt64.max)
        try Self.write(identity, to: Self.name, in: folder, files)
        return identity
    }

    /// Counts a start of the node, durably, and returns its number: from 1, and none twice.
    ///
    /// An older copy of the folder counts numbers again that the other nodes have heard of already.
    /// MUST be called after the log was opened, and before the node says anything to others.
    package static func countStart(
        in folder: String,
        _ files: PosixFileSystem
    ) throws(StorageError) -> UInt64 {
        let number = try Self.read(Self.starts, in: folder, files) ?? 0
        guard number < PeerProtocolLimits.counterMax else {
            throw StorageError(
                code: .corrupt,
                message: "\(folder)/\(Self.starts) counts \(number) starts: the file is damaged"
            )
        }
        try Self.write(number + 1, to: Self.starts, in: folder, files)
        return number + 1
    }

    /// The number that a file holds; `nil` when there is no file.
    private static func read(
        _ name: String,
        in folder: String,
        _ files: PosixFileSystem
    ) throws(StorageError) -> UInt64? {
        let path = "\(folder)/\(name)"
        guard let file = try files.open(path) else { return nil }
        defer { files.close(file) }
        var bytes = [UInt8](repeating: 0, count: Self.digits)
        var span = bytes.mutableSpan
        let count = try files.read(into: &span, from: file, at: 0)
        let text = String(decoding: bytes[..<count], as: UTF8.self)
        guard count == Self.digits, let number = UInt64(text, radix: 16), number != 0 else {
            throw StorageError(
                code: .corrupt,
                message: "\(path) is not what a node wrote there: the file is damaged"
            )
        }
        return number
    }

    /// Writes a file that is there completely or not at all.
    private static func write(
        _ number: UInt64,
        to name: String,
        in folder: String,
        _ files: PosixFileSystem
    ) throws(StorageError) {
        let text = String(number, radix: 16)
        let line = String(repeating: "0", count: Self.digits - text.count) + text + "\n"
        try files.replace(name, in: folder, by: Array(line.utf8))
    }
}
