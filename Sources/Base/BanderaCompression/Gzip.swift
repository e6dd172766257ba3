internal import CBanderaZlib

/// The gzip format (RFC 1952).
package enum Gzip {
    /// Why bytes cannot be decompressed.
    package enum Failure: Error, Equatable {
        case tooLarge
        case malformed
        case outOfMemory
    }

    private static let stepBytes = 32 << 10

    /// Whether bytes start as gzip does, and as no protobuf message can: there is no wire type 7.
    package static func marks(_ bytes: [UInt8]) -> Bool { bytes.first == 0x1F }

    /// The compressed bytes; `nil` if they would not be fewer.
    ///
    /// - Parameter level: from 1 (fastest) to 9 (smallest).
    package static func compress(_ bytes: [UInt8], level: Int32) -> [UInt8]? {
        guard let count = UInt32(exactly: bytes.count) else { return nil }
        var output = [UInt8](repeating: 0, count: bytes.count)
        let length = bandera_gzip(bytes, count, &output, count, level)
        return length == 0 ? nil : Array(output.prefix(Int(length)))
    }

    /// Decompresses step by step, and stops at the limit whatever the bytes claim.
    package static func decompress(_ bytes: [UInt8], bytesMax: Int) throws(Failure) -> [UInt8] {
        // zlib remembers the address of its stream.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        defer { stream.deallocate() }
        stream.initialize(to: z_stream())
        // 16 more than the window's bits selects the gzip header.
        let size = Int32(MemoryLayout<z_stream>.size)
        guard inflateInit2_(stream, MAX_WBITS + 16, ZLIB_VERSION, size) == Z_OK else {
            throw .outOfMemory
        }
        defer { inflateEnd(stream) }
        var content: [UInt8] = []
        var result = Z_OK
        bytes.withUnsafeBufferPointer { input in
            stream.pointee.next_in = input.baseAddress
            stream.pointee.avail_in = UInt32(input.count)
            while result == Z_OK, content.count <= bytesMax {
                content += [UInt8](unsafeUninitializedCapacity: Self.stepBytes) { output, count in
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = UInt32(Self.stepBytes)
                    result = inflate(stream, Z_NO_FLUSH)
                    count = Self.stepBytes - Int(stream.pointee.avail_out)
                }
            }
        }
        guard content.count <= bytesMax else { throw .tooLarge }
        guard result == Z_STREAM_END, stream.pointee.avail_in == 0 else { throw .malformed }
        return content
    }
}
