internal import BanderaCrypto
package import BanderaWire
internal import CGRPCMessages

extension Status {
    /// Clients take 8 KiB of trailers, in which the message appears twice, and escaped.
    private static let messageBytesMax = 1_024
    private static let metadataBytesMax = 1_024

    /// The trailers that end a gRPC call with this failure.
    ///
    /// - Parameter reason: the word for programs, in upper case.
    package func trailers(reason: String) -> [(name: String, value: String)] {
        let message = self.shortMessage
        let details = Base64.encode(self.details(message, reason: reason))
        var fields = [
            ("grpc-status", String(self.code.rawValue)),
            ("grpc-message", Self.escaped(message)),
            ("grpc-status-details-bin", String(details.prefix { $0 != "=" })),
        ]
        if let delay = self.detail?.retryAfterMilliseconds, delay > 0 {
            fields.append(("grpc-retry-pushback-ms", String(delay)))
        }
        return fields
    }

    private var shortMessage: String {
        guard self.message.utf8.count > Self.messageBytesMax else { return self.message }
        return String(decoding: self.message.utf8.prefix(Self.messageBytesMax), as: UTF8.self) + "…"
    }

    /// Percent-encodes all but printable ASCII, and the outer blanks that HTTP/2 forbids.
    private static func escaped(_ text: String) -> String {
        let digits = Array("0123456789ABCDEF".utf8)
        var bytes: [UInt8] = []
        for (index, byte) in text.utf8.enumerated() {
            let isInner = index > 0 && index < text.utf8.count - 1
            if (0x21...0x7E).contains(byte) && byte != 0x25 || byte == 0x20 && isInner {
                bytes.append(byte)
            } else {
                bytes += [0x25, digits[Int(byte >> 4)], digits[Int(byte & 15)]]
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// A `google.rpc.Status`.
    private func details(_ text: String, reason: String) -> [UInt8] {
        var details = [("ErrorInfo", self.errorInfo(reason: reason))]
        if let delay = self.detail?.retryAfterMilliseconds, delay > 0 {
            details.append(("RetryInfo", Self.retryInfo(milliseconds: delay)))
        }
        return packed(google__rpc__status__init) { message, arena in
            message.code = Int32(self.code.rawValue)
            message.message = arena.bytes(text)
            message.n_details = details.count
            message.details = arena.messages(details, google__rpc__detail__init) { detail, entry in
                entry.type_url = arena.bytes("type.googleapis.com/google.rpc.\(detail.0)")
                entry.value = arena.bytes(detail.1)
            }
        }
    }

    private func errorInfo(reason: String) -> [UInt8] {
        var fields = self.detail?.metadata ?? []
        if let detail = self.detail, detail.leaderID != 0 {
            fields.append(MetadataField(key: "leader_id", value: String(detail.leaderID)))
        }
        var room = Self.metadataBytesMax
        let kept = fields.filter { field in
            room -= field.key.utf8.count + field.value.utf8.count + 8
            return room >= 0
        }
        return packed(google__rpc__error_info__init) { message, arena in
            message.reason = arena.bytes(reason)
            message.domain = arena.bytes("bandera")
            message.n_metadata = kept.count
            message.metadata = arena.messages(kept, google__rpc__error_info__metadata_entry__init) {
                field,
                entry in
                entry.key = arena.bytes(field.key)
                entry.value = arena.bytes(field.value)
            }
        }
    }

    private static func retryInfo(milliseconds: UInt32) -> [UInt8] {
        packed(google__rpc__retry_info__init) { message, arena in
            message.retry_delay = arena.message(google__rpc__delay__init) { delay in
                delay.seconds = Int64(milliseconds / 1_000)
                delay.nanos = Int32(milliseconds % 1_000) * 1_000_000
            }
        }
    }
}
