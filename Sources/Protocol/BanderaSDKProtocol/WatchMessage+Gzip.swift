internal import BanderaCompression
package import BanderaWire

extension WatchMessage {
    /// Decodes a message of the binary protocol, which may be compressed.
    package static func decode(received bytes: [UInt8]) throws(WireError) -> WatchMessage {
        guard Gzip.marks(bytes) else { return try Self.decode(bytes) }
        let bytesMax = WireLimits.sdk.frameBytesMax
        guard let content = try? Gzip.decompress(bytes, bytesMax: bytesMax) else {
            throw WireError(
                code: .malformed,
                message: "the message is not gzip data of at most \(bytesMax) bytes"
            )
        }
        return try Self.decode(content)
    }
}
