package import BanderaWire
internal import CZlib

/// A message of a request, as it arrived.
package struct GRPCMessage: Equatable {
    package let isCompressed: Bool
    package let bytes: [UInt8]
    let bytesMax: Int

    private static let inflationStepBytes = 32 << 10

    /// The packed protobuf message.
    ///
    /// - Parameter encoding: the request's header `grpc-encoding`.
    package func content(encoding: String?) throws(Status) -> [UInt8] {
        guard self.isCompressed else { return self.bytes }
        switch encoding {
        case "gzip": return try self.inflated()
        case nil, "identity":
            throw .malformed("a message is compressed, but grpc-encoding names no compression")
        default:
            throw Status(
                code: .unimplemented,
                message: "this node does not read the compression in grpc-encoding; use gzip",
                detail: ErrorDetail(reason: "UNSUPPORTED_ENCODING")
            )
        }
    }

    /// Decompresses step by step, and stops at the limit whatever the bytes claim.
    private func inflated() throws(Status) -> [UInt8] {
        // zlib remembers the address of its stream.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        defer { stream.deallocate() }
        stream.initialize(to: z_stream())
        // 16 more than the window's bits selects the gzip header.
        let size = Int32(MemoryLayout<z_stream>.size)
        guard inflateInit2_(stream, MAX_WBITS + 16, ZLIB_VERSION, size) == Z_OK else {
            throw Status(code: .unavailable, message: "this node is out of memory; ask another")
        }
        defer { inflateEnd(stream) }
        var content: [UInt8] = []
        var result = Z_OK
        self.bytes.withUnsafeBufferPointer { input in
            stream.pointee.next_in = input.baseAddress
            stream.pointee.avail_in = UInt32(input.count)
            while result == Z_OK, content.count <= self.bytesMax {
                content += [UInt8](unsafeUninitializedCapacity: Self.inflationStepBytes) {
                    output,
                    count in
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = UInt32(Self.inflationStepBytes)
                    result = inflate(stream, Z_NO_FLUSH)
                    count = Self.inflationStepBytes - Int(stream.pointee.avail_out)
                }
            }
        }
        guard content.count <= self.bytesMax else { throw .tooLarge(limit: self.bytesMax) }
        guard result == Z_STREAM_END, stream.pointee.avail_in == 0 else {
            throw .malformed("a message is marked as compressed, but is not complete gzip data")
        }
        return content
    }
}
