package import BanderaWire

/// Cuts the body of a gRPC request into its messages, however its bytes arrive.
///
/// A message is one byte that says whether it is compressed, four bytes of length, and its content.
package struct GRPCMessageReader {
    package static let prefixBytes = 5

    private let bytesMax: Int
    private var bytes: [UInt8] = []
    /// Where the next message starts in `bytes`.
    private var start = 0

    /// - Parameter bytesMax: the limit of one message, before and after decompression.
    package init(bytesMax: Int) { self.bytesMax = bytesMax }

    /// The bytes that belong to no returned message yet.
    package var count: Int { self.bytes.count - self.start }

    package mutating func append(_ more: [UInt8]) {
        guard !self.bytes.isEmpty else {
            self.bytes = more
            return
        }
        self.bytes.removeFirst(self.start)
        self.start = 0
        self.bytes += more
    }

    /// The next message; `nil` until it is complete.
    ///
    /// A message that is too large is refused by its prefix, so its content is never stored.
    package mutating func next() throws(Status) -> GRPCMessage? {
        guard self.count >= Self.prefixBytes else { return nil }
        let (flag, first) = (self.bytes[self.start], self.start + Self.prefixBytes)
        guard flag <= 1 else {
            throw .malformed("a message starts with the byte \(flag) instead of 0 or 1")
        }
        let length = self.bytes[(self.start + 1)..<first].reduce(0) { $0 << 8 | Int($1) }
        guard length <= self.bytesMax else { throw .tooLarge(limit: self.bytesMax) }
        guard self.bytes.count - first >= length else { return nil }
        let content = Array(self.bytes[first..<(first + length)])
        self.start = first + length
        // A stream that lasts for days must not keep the memory of its largest message.
        if self.count == 0 { (self.bytes, self.start) = ([], 0) }
        return GRPCMessage(isCompressed: flag == 1, bytes: content, bytesMax: self.bytesMax)
    }

    /// Throws if the request has ended inside a message.
    package func checkEnd() throws(Status) {
        guard self.count == 0 else {
            throw .malformed("the request ends after \(self.count) bytes of an incomplete message")
        }
    }
}

extension Status {
    /// The bytes break gRPC's framing, for which gRPC prescribes this code.
    static func malformed(_ message: String) -> Status {
        Status(code: .internal, message: message, detail: ErrorDetail(reason: .malformedMessage))
    }

    static func tooLarge(limit: Int) -> Status {
        Status(
            code: .resourceExhausted,
            message: "a request of this method may have at most \(limit) bytes; send less at once",
            detail: ErrorDetail(reason: .bodyTooLarge)
        )
    }
}
