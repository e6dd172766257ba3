internal import BanderaChecksum
internal import BanderaCrypto

/// Receives the bytes of a backup file, which becomes visible only with `commit`.
package protocol BackupOutput: AnyObject {
    func write(_ bytes: [UInt8]) throws
    func commit() throws
    /// Removes what was written; does nothing after `commit`.
    func discard()
}

/// Turns the bytes of a record store into a backup file.
package struct BackupWriter {
    /// Appending this many bytes at a time needs no buffering.
    package static let chunkBytes = ChunkCodec.chunkBytes

    package let header: BackupHeader
    private let codec: ChunkCodec
    private let output: any BackupOutput
    private var checksum = XXH64()
    private var pending: [UInt8] = []
    private var chunks: UInt64 = 0

    /// Writes the header.
    ///
    /// With a passphrase, the chunks are encrypted.
    package init(_ header: BackupHeader, passphrase: String?, to output: any BackupOutput) throws {
        var header = header
        header.salt = Base64Address.random()
        let derived = try passphrase.map { try ChunkCodec.derive(from: $0, salt: header.salt) }
        header.keyCheck = derived?.check ?? ""
        self.header = header
        self.codec = ChunkCodec(header: header.encoded, key: derived?.key)
        self.output = output
        try output.write(self.codec.header)
    }

    /// How many bytes were appended.
    package var offset: UInt64 { self.checksum.count }

    /// Adds the next bytes of the record store.
    package mutating func append(_ bytes: [UInt8]) throws {
        self.checksum.update(bytes.span)
        var rest = bytes[...]
        while !rest.isEmpty {
            let part = rest.prefix(Self.chunkBytes - self.pending.count)
            self.pending += part
            rest = rest.dropFirst(part.count)
            if self.pending.count == Self.chunkBytes { try self.flush() }
        }
    }

    /// Commits the output if the appended bytes have the header's size and this XXH64.
    package mutating func finish(checksum: UInt64) throws {
        guard self.offset == self.header.bytes, self.checksum.digest == checksum else {
            throw BackupError("the copy does not match its checksum; check the disk of the node")
        }
        if !self.pending.isEmpty { try self.flush() }
        try self.output.commit()
    }

    private mutating func flush() throws {
        try self.output.write(self.codec.encode(self.pending, number: self.chunks))
        self.pending.removeAll(keepingCapacity: true)
        self.chunks += 1
    }
}
