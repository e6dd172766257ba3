internal import BanderaWire
internal import GRPCProtocol

/// The body of a gRPC request, in pieces of any size, and the messages that only gRPC has.
enum GRPCFuzz {
    static func run(_ input: [UInt8]) {
        guard let choice = input.first else { return }
        let bytes = Array(input.dropFirst())
        let bytesMax = choice & 1 == 0 ? 64 : 1 << 16
        let whole = Self.read(bytes, inPiecesOf: bytes.count + 1, bytesMax: bytesMax)
        let cut = Self.read(bytes, inPiecesOf: Int(choice >> 1) + 1, bytesMax: bytesMax)
        precondition(whole == cut, "pieces matter")
        for message in whole.messages {
            guard let content = try? message.content(encoding: "gzip") else { continue }
            precondition(content.count <= bytesMax, "a message has \(content.count) bytes")
            _ = try? WatchStep(content)
            _ = try? ServingStatus.isKnown(askedBy: content)
            _ = try? Reflection.response(to: content)
        }
        let text = String(decoding: bytes, as: UTF8.self)
        _ = try? GRPCTimeout.nanoseconds(text)
        for (name, value) in Status(code: .internal, message: text).trailers(reason: "INTERNAL") {
            precondition(value.utf8.allSatisfy { (0x20...0x7E).contains($0) }, "\(name): \(value)")
        }
    }

    private static func read(
        _ bytes: [UInt8],
        inPiecesOf size: Int,
        bytesMax: Int
    ) -> (messages: [GRPCMessage], failure: Status?) {
        var reader = GRPCMessageReader(bytesMax: bytesMax)
        var messages: [GRPCMessage] = []
        do throws(Status) {
            for start in stride(from: 0, to: bytes.count, by: size) {
                reader.append(Array(bytes[start...].prefix(size)))
                while let message = try reader.next() { messages.append(message) }
                precondition(reader.count < GRPCMessageReader.prefixBytes + bytesMax)
            }
            try reader.checkEnd()
            return (messages, nil)
        } catch {
            return (messages, error)
        }
    }
}
