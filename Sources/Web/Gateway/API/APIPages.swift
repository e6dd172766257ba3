internal import BanderaCompression
internal import BanderaValues
internal import Synchronization

/// What the API says of itself, to everybody.
enum APIPages {
    private typealias Prepared = (tag: String, plain: [UInt8], compressed: [UInt8]?)

    /// By media type and prefix: anybody may ask, so a request must not cost a pass over the text.
    private static let prepared = Mutex<[String: Prepared]>([:])

    /// The page or the OpenAPI document that a request asks for; `nil` for everything else.
    static func page(for request: WebRequest) -> WebResponse? {
        guard request.verb == "GET" else { return nil }
        switch request.address.path.dropFirst(APIRouter.root.count) {
        case []:
            return self.response(
                APIDocuments.page,
                "text/html; charset=utf-8",
                of: request
            )
        case ["openapi.json"]:
            return self.response(APIDocuments.openAPI, "application/json", of: request)
        default: return nil
        }
    }

    private static func response(
        _ text: StaticString,
        _ type: String,
        of request: WebRequest
    ) -> WebResponse {
        let page = self.prepared.withLock { known -> Prepared in
            let key = type + request.prefix
            if let page = known[key] { return page }
            let linked = text.description.replacing("\"/api/v1", with: "\"\(request.prefix)/api/v1")
            let body = Array(linked.utf8)
            let page = (EntityTag.text(of: body), body, Gzip.compress(body, level: 6))
            known[key] = page
            return page
        }
        var response = WebResponse(
            status: 304,
            headers: [
                ("etag", "\"\(page.tag)\""), ("cache-control", "public, max-age=300"),
                ("vary", "accept-encoding"), ("x-content-type-options", "nosniff"),
                ("content-security-policy", "default-src 'none'; style-src 'unsafe-inline'"),
            ]
        )
        let compressed =
            Gzip.isAccepted(by: request.header("accept-encoding")) ? page.compressed : nil
        if !request.hasTag(page.tag) {
            (response.status, response.body) = (200, compressed ?? page.plain)
            response.headers.append(("content-type", type))
        }
        if compressed != nil { response.markCompressed() }
        return response
    }
}
