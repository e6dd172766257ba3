internal import BanderaValues

/// What the API says of itself, to everybody.
enum APIPages {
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
        var text = text.description
        if !request.prefix.isEmpty { text.replace("\"/api/v1", with: "\"\(request.prefix)/api/v1") }
        let body = Array(text.utf8)
        let tag = EntityTag.text(of: body)
        let headers: [WebResponse.Field] = [
            ("etag", "\"\(tag)\""), ("cache-control", "public, max-age=300"),
            ("x-content-type-options", "nosniff"),
            ("content-security-policy", "default-src 'none'; style-src 'unsafe-inline'"),
        ]
        if request.hasTag(tag) { return WebResponse(status: 304, headers: headers) }
        return WebResponse(status: 200, headers: headers + [("content-type", type)], body: body)
    }
}
