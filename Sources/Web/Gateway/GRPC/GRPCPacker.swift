internal import BanderaCompression
internal import BanderaWire
internal import GRPCProtocol
internal import NIOCore
internal import Service

/// Packs answers for a gRPC client, within the size that it takes.
struct GRPCPacker: AnswerPacker {
    /// Marks a ``PackedAnswer`` whose body is compressed.
    fileprivate static let compressedType = "application/gzip"

    let bytesMax: Int
    let compresses: Bool

    func pack(_ message: some WireMessage) -> PackedAnswer { self.pack(body: message.encode()) }

    func pack(body: [UInt8]) -> PackedAnswer {
        var packed = PackedAnswer(body: body)
        if body.count > self.bytesMax {
            packed.refusal = Status(
                code: .resourceExhausted,
                message: "the response has \(body.count) bytes, but the client takes "
                    + "\(self.bytesMax); ask for less, or raise the client's limit and name it in "
                    + "the metadata bandera-response-bytes",
                detail: ErrorDetail(reason: .responseTooLarge)
            )
        } else if self.compresses, body.count >= GatewayLimits.compressedBytesMin,
            let compressed = Gzip.compress(body, level: 1)
        {
            (packed.body, packed.type) = (compressed, Self.compressedType)
        }
        return packed
    }
}

extension ByteBuffer {
    /// A message of gRPC with its prefix.
    init(message: PackedAnswer) {
        self = ByteBufferAllocator().buffer(
            capacity: GRPCMessageReader.prefixBytes + message.body.count
        )
        let isCompressed = message.type == GRPCPacker.compressedType
        self.writeMultipleIntegers(UInt8(isCompressed ? 1 : 0), UInt32(message.body.count))
        self.writeBytes(message.body)
    }
}
