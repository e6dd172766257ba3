internal import BanderaCrypto

/// Protects the chunks of one file.
///
/// Each tag covers the header, the chunk's number and its data.
struct ChunkCodec {
    static let chunkBytes = 1 << 20
    static let tagBytes = GCMKey.tagBytes

    let header: [UInt8]
    /// `nil` without encryption.
    let key: GCMKey?

    /// The key of a file, and the value that recognizes its passphrase.
    static func derive(from passphrase: String, salt: String) throws -> (key: GCMKey, check: String)
    {
        let bytes = try GCMKey.derive(GCMKey.keyBytes + 16, from: passphrase, salt: salt)
        return (GCMKey(Array(bytes[..<GCMKey.keyBytes])), bytes[GCMKey.keyBytes...].hexadecimal)
    }

    func encode(_ data: [UInt8], number: UInt64) throws -> [UInt8] {
        guard let key = self.key else { return data + self.checksum(of: data, number: number) }
        return try key.seal(data, nonce: Self.nonce(number), context: self.header)
    }

    /// `nil` if the tag does not match.
    func decode(_ chunk: [UInt8], number: UInt64) -> [UInt8]? {
        if let key = self.key {
            return key.open(chunk, nonce: Self.nonce(number), context: self.header)
        }
        let data = Array(chunk.dropLast(Self.tagBytes))
        return chunk[data.count...].elementsEqual(self.checksum(of: data, number: number))
            ? data : nil
    }

    private func checksum(of data: [UInt8], number: UInt64) -> [UInt8] {
        let covered = self.header + Self.nonce(number) + data
        let digest = SHA256.digest(covered.span)
        return (0..<Self.tagBytes).map { digest[$0] }
    }

    private static func nonce(_ number: UInt64) -> [UInt8] {
        (0..<GCMKey.nonceBytes).reversed().map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
    }
}
