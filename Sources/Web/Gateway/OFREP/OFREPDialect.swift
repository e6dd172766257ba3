package import BanderaWire
internal import Flags
package import Service

/// How OFREP tells what came of a call.
package struct OFREPDialect: WebDialect {
    private static let caching: WebResponse.Field = ("cache-control", "private, no-cache")
    private static let headers: [WebResponse.Field] = [
        Self.caching, ("content-type", "application/json"),
    ]

    /// The flag that the address names; `nil` for all.
    private let key: String?

    package init(_ request: WebRequest) {
        let path = request.address.path
        self.key = path.count > OFREPRouter.root.count + 2 ? path.last : nil
    }

    package func response(to answer: PackedAnswer, of request: WebRequest) -> WebResponse {
        var headers = Self.headers
        if !answer.tag.isEmpty {
            let tag = ("etag", "\"\(answer.tag)\"")
            if request.hasTag(answer.tag) {
                return WebResponse(status: 304, headers: [Self.caching, tag])
            }
            headers.append(tag)
        }
        return WebResponse(
            status: Status(code: answer.code).httpStatus,
            headers: headers,
            body: answer.body
        )
    }

    package func response(
        to status: Status,
        of request: WebRequest,
        requestID: String
    ) -> WebResponse {
        var json = JSONWriter()
        json.beginObject()
        if let key { json.member("key", key) }
        let reason = OFREPErrorCode(rawValue: status.detail?.reason.rawValue ?? "") ?? .general
        json.member("errorCode", reason.rawValue)
        json.member("errorDetails", status.message)
        json.endObject()
        var response = WebResponse.json(status.httpStatus, json.bytes)
        response.headers += status.headers
        return response
    }
}
