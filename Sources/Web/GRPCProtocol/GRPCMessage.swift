internal import BanderaCompression
package import BanderaWire

/// A message of a request, as it arrived.
package struct GRPCMessage: Equatable {
    package let isCompressed: Bool
    package let bytes: [UInt8]
    let bytesMax: Int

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
                detail: ErrorDetail(reason: .unsupportedEncoding)
            )
        }
    }

    private func inflated() throws(Status) -> [UInt8] {
        do throws(Gzip.Failure) {
            return try Gzip.decompress(self.bytes, bytesMax: self.bytesMax)
        } catch {
            switch error {
            case .tooLarge: throw .tooLarge(limit: self.bytesMax)
            case .malformed:
                throw .malformed("a message is marked as compressed, but is not complete gzip data")
            case .outOfMemory:
                throw Status(code: .unavailable, message: "this node is out of memory; ask another")
            }
        }
    }
}
