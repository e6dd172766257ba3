internal import CBanderaZlib
package import NIOCore

/// A gzip stream (RFC 1952) of segments that are compressed once for any number of streams.
///
/// A segment refers to nothing before it, so a stream keeps only a checksum and a length. All segments
/// form one member, because browsers and proxies stop after the first.
package struct GzipStream {
    /// The start of a stream: deflate, without a name or a time.
    package static let header = ByteBuffer(bytes: [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 0, 0xFF])

    private var checksum: UInt32 = 0
    private var length: UInt32 = 0

    package init() {}

    /// The CRC-32 and the length of a text, followed by its deflate blocks.
    ///
    /// The last block is empty, which makes every decoder hand over what it has.
    package static func segment(of text: [UInt8]) -> [UInt8] {
        let count = UInt32(text.count)
        var segment = ByteBuffer()
        segment.reserveCapacity(text.count + 32)
        segment.writeInteger(UInt32(unsafe crc32(0, text, count)))
        segment.writeInteger(count)
        if text.count >= GatewayLimits.compressedBytesMin {
            var blocks = [UInt8](repeating: 0, count: text.count)
            let length = Int(unsafe bandera_deflate_blocks(text, count, &blocks, count))
            if length > 0 { return Array(buffer: segment) + blocks[..<length] }
        }
        for start in stride(from: 0, to: text.count, by: Int(UInt16.max)) {
            segment.writeStoredBlock(text[start...].prefix(Int(UInt16.max)))
        }
        segment.writeStoredBlock([])
        return Array(buffer: segment)
    }

    /// Adds a result of ``segment(of:)``, and returns the bytes to send.
    package mutating func append(_ segment: ByteBuffer) -> ByteBuffer {
        var blocks = segment
        guard let (checksum, length) = blocks.readMultipleIntegers(as: (UInt32, UInt32).self) else {
            preconditionFailure("a segment has only \(segment.readableBytes) bytes")
        }
        self.checksum = bandera_crc32_combine(self.checksum, checksum, length)
        self.length &+= length
        return blocks
    }

    /// The end of the stream.
    package var trailer: ByteBuffer {
        var trailer = ByteBuffer()
        trailer.writeStoredBlock([], isFinal: true)
        trailer.writeMultipleIntegers(self.checksum, self.length, endianness: .little)
        return trailer
    }
}

extension ByteBuffer {
    /// Writes a deflate block without compression (RFC 1951, section 3.2.4).
    fileprivate mutating func writeStoredBlock(_ text: ArraySlice<UInt8>, isFinal: Bool = false) {
        let count = UInt16(text.count)
        self.writeMultipleIntegers(UInt8(isFinal ? 1 : 0), count, ~count, endianness: .little)
        self.writeBytes(text)
    }
}
