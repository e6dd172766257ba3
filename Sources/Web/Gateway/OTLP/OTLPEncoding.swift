package import BanderaWire
internal import Flags
package import Service

/// The media type of an OTLP request, and of its response.
package enum OTLPEncoding: String, CaseIterable, WebDialect {
    case protobuf = "application/x-protobuf"
    case json = "application/json"

    /// The encoding of a request; `nil` if its type or its compression is not supported.
    init?(of request: WebRequest) {
        let coding = request.header("content-encoding")?.lowercased() ?? "identity"
        let type = request.header("content-type")?.prefix { $0 != ";" && $0 != " " } ?? ""
        guard ["identity", "gzip"].contains(coding) else { return nil }
        self.init(rawValue: type.lowercased())
    }

    /// An `ExportTraceServiceResponse`, which is a partial success if it has a warning.
    package func success(rejectedSpans: UInt64, warning: String) -> [UInt8] {
        guard self == .protobuf else {
            let partial = Value.document([
                "rejectedSpans": .string("\(rejectedSpans)"), "errorMessage": .string(warning),
            ])
            return Self.bytes(.document(warning.isEmpty ? [:] : ["partialSuccess": partial]))
        }
        return warning.isEmpty ? [] : Self.field(1, Self.bytes(rejectedSpans, warning))
    }

    package func response(to answer: PackedAnswer, of request: WebRequest) -> WebResponse {
        .json(200, answer.body, type: self.rawValue)
    }

    /// A `google.rpc.Status`.
    package func response(
        to status: Status,
        of request: WebRequest,
        requestID: String
    ) -> WebResponse {
        let code = status.code.rawValue
        let document = Value.document([
            "code": .number(Double(code)), "message": .string(status.message),
        ])
        let body = self == .json ? Self.bytes(document) : Self.bytes(UInt64(code), status.message)
        var response = WebResponse.json(status.httpStatus, body, type: self.rawValue)
        response.headers += status.headers
        return response
    }

    private static func bytes(_ document: Value) -> [UInt8] {
        var json = JSONWriter()
        json.value(document)
        return json.bytes
    }

    /// A protobuf message of a number and a text, which both a status and a partial success are.
    private static func bytes(_ number: UInt64, _ text: String) -> [UInt8] {
        [1 << 3] + self.varint(number) + self.field(2, Array(text.utf8))
    }

    private static func field(_ number: UInt8, _ bytes: [UInt8]) -> [UInt8] {
        [number << 3 | 2] + self.varint(UInt64(bytes.count)) + bytes
    }

    private static func varint(_ value: UInt64) -> [UInt8] {
        var bytes: [UInt8] = []
        Varint.write(value) { bytes.append($0) }
        return bytes
    }
}
