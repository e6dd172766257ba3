/// Reads a backup file once, from its start to its end.
package struct BackupReader {
    /// Returns so many of the next bytes; fewer only at the end.
    package typealias Source = (Int) throws -> [UInt8]

    /// Only `read` authenticates it.
    package let header: BackupHeader
    private let headerBytes: [UInt8]
    private let source: Source

    /// Reads the header.
    package init(from source: @escaping Source) throws {
        (self.header, self.headerBytes) = try BackupHeader.read(from: source)
        self.source = source
    }

    /// Reads the header of a file or a pipe.
    package init(path: String) throws { try self.init(from: OpenFile(reading: path).read) }

    /// Reads the header of a backup in memory.
    package init(bytes: [UInt8]) throws {
        var rest = bytes[...]
        try self.init { count in
            defer { rest = rest.dropFirst(count) }
            return Array(rest.prefix(count))
        }
    }

    /// Verifies each chunk and passes its data on.
    ///
    /// The backup is intact only if this returns.
    package func read(passphrase: String?, into consume: ([UInt8]) throws -> Void = { _ in }) throws
    {
        let codec = try self.codec(passphrase)
        var remaining = self.header.bytes
        var number: UInt64 = 0
        while remaining > 0 {
            let count = Int(min(remaining, UInt64(ChunkCodec.chunkBytes))) + ChunkCodec.tagBytes
            let chunk = try self.source(count)
            guard chunk.count == count else { throw BackupError.damaged("it is truncated") }
            guard let data = codec.decode(chunk, number: number) else {
                throw BackupError.damaged("chunk \(number) does not match its checksum")
            }
            try consume(data)
            remaining -= UInt64(data.count)
            number += 1
        }
        guard try self.source(1).isEmpty else { throw BackupError.damaged("it has extra bytes") }
    }

    /// Writes the record store to a new file in `folder`, and removes that after `body`.
    package func extract<Result>(
        passphrase: String?,
        in folder: String,
        _ body: (_ path: String) throws -> Result
    ) throws -> Result {
        let name = "restored.sqlite"
        try DraftFile.removeAbandoned(in: folder) { $0 == name }
        let draft = try DraftFile(for: "\(folder)/\(name)")
        defer { draft.discard() }
        try self.read(passphrase: passphrase, into: draft.write)
        return try body(draft.path)
    }

    private func codec(_ passphrase: String?) throws -> ChunkCodec {
        switch (passphrase, self.header.isEncrypted) {
        case (nil, false): return ChunkCodec(header: self.headerBytes, key: nil)
        case (nil, true): throw BackupError("the backup is encrypted; add --passphrase-file")
        case (_, false):
            // Otherwise anybody could replace an encrypted backup with a plain one of their own.
            throw BackupError(
                "the backup is not encrypted; if you trust it, omit --passphrase-file"
            )
        case (let passphrase?, true):
            let (key, check) = try ChunkCodec.derive(from: passphrase, salt: self.header.salt)
            guard check == self.header.keyCheck else {
                throw BackupError("the passphrase is wrong; use the one that encrypted this backup")
            }
            return ChunkCodec(header: self.headerBytes, key: key)
        }
    }
}
