internal import BanderaValues
package import BanderaWire
internal import Gateway

/// Reads the two encodings in which browsers send forms.
package enum FormEncoding {
    package typealias Field = (name: String, bytes: [UInt8])

    /// The fields of a body with this `Content-Type`.
    package static func fields(_ body: [UInt8], type: String) throws(Status) -> [Field] {
        if type.hasPrefix("multipart/form-data") { return try self.parts(body, type: type) }
        guard body.count(where: { $0 == UInt8(ascii: "&") }) < PanelLimits.formFieldsMax else {
            throw .formTooLarge
        }
        guard let fields = WebAddress.parameters(String(decoding: body, as: UTF8.self)[...]) else {
            throw .unreadableForm
        }
        return fields.map { ($0.name, Array($0.value.utf8)) }
    }

    /// The parts of `multipart/form-data` (RFC 7578).
    private static func parts(_ body: [UInt8], type: String) throws(Status) -> [Field] {
        guard let boundary = self.parameter("boundary", of: type),
            (1...70).contains(boundary.utf8.count)
        else { throw .unreadableForm }
        let delimiter = Array("\r\n--\(boundary)".utf8)
        guard body.starts(with: delimiter.dropFirst(2)) else { throw .unreadableForm }
        var rest = body.dropFirst(delimiter.count - 2)
        var fields: [Field] = []
        while !rest.starts(with: "--".utf8) {
            guard fields.count < PanelLimits.formFieldsMax else { throw .formTooLarge }
            guard let head = self.take(upTo: Array("\r\n\r\n".utf8), from: &rest),
                let name = self.parameter("name", of: String(decoding: head, as: UTF8.self)),
                let contents = self.take(upTo: delimiter, from: &rest)
            else { throw .unreadableForm }
            fields.append((name, Array(contents)))
        }
        return fields
    }

    /// Removes the bytes through a mark, and returns those before it.
    private static func take(
        upTo mark: [UInt8],
        from rest: inout ArraySlice<UInt8>
    ) -> ArraySlice<UInt8>? {
        let bytes = rest
        guard
            let end = bytes.indices.first(where: {
                bytes[$0] == mark[0] && bytes[$0...].starts(with: mark)
            })
        else { return nil }
        rest = bytes[(end + mark.count)...]
        return bytes[..<end]
    }

    private static func parameter(_ name: String, of header: String) -> String? {
        header.split { $0 == ";" || $0.isNewline }.map(\.trimmed).first { $0.hasPrefix(name + "=") }
            .map { String($0.dropFirst(name.count + 1).filter { $0 != "\"" }) }
    }
}

extension Status {
    static let unreadableForm = Status(code: .invalidArgument, message: .unreadableForm)

    static let formTooLarge = Status(
        code: .resourceExhausted,
        message: .formTooLarge(PanelLimits.formBytesMax, PanelLimits.formFieldsMax),
        detail: ErrorDetail(reason: .bodyTooLarge)
    )
}
