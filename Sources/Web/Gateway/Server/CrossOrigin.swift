internal import Flags

/// Which pages of other origins may read answers (Fetch standard, section 3.3).
enum CrossOrigin {
    /// The headers of a response, which allow the page's origin if the environment lists it.
    static func headers(
        of request: WebRequest,
        for environment: @autoclosure () -> Environment?
    ) -> [WebResponse.Field] {
        guard let origin = request.header("origin"), let environment = environment(),
            environment.origins.contains(where: { WebOrigin.matches($0, origin) })
        else {
            // A cache must not give a page what it keeps for a program.
            return self.unshared
        }
        return self.allow(origin) + [self.exposed]
    }

    /// The response to a CORS preflight, or to another `OPTIONS` request.
    static func preflight(_ request: WebRequest, isAllowed: Bool) -> WebResponse {
        guard let origin = request.header("origin") else {
            let verbs = APIRouter.verbs(at: request.address)
            return WebResponse(
                status: 204,
                headers: verbs.isEmpty ? [] : [("allow", verbs.joined(separator: ", "))]
            )
        }
        guard isAllowed else { return WebResponse(status: 403) }
        return WebResponse(
            status: 204,
            headers: self.allow(origin) + [
                ("access-control-allow-methods", "GET, POST, PUT, PATCH, DELETE"),
                // Tracing libraries add their headers to every request of a page. The origin decides.
                (
                    "access-control-allow-headers",
                    request.header("access-control-request-headers")
                        ?? "authorization, content-type"
                ),
                ("vary", "access-control-request-headers"),
                ("access-control-max-age", "600"),
            ]
        )
    }

    /// Lets every page read a failure, which shows nothing of a tenant.
    static let failure: [WebResponse.Field] = [(Self.allowed, "*"), Self.exposed]

    /// Whether headers say who may read an answer.
    static func isAllowed(by headers: [WebResponse.Field]) -> Bool {
        headers.contains { $0.name == self.allowed }
    }

    private static let unshared: [WebResponse.Field] = [("vary", "origin")]
    private static let allowed = "access-control-allow-origin"
    private static let exposed: WebResponse.Field = (
        "access-control-expose-headers",
        "etag, idempotent-replayed, link, location, retry-after, x-request-id, " + NodeHeaders.names
    )

    private static func allow(_ origin: String) -> [WebResponse.Field] {
        [(self.allowed, origin), ("vary", "origin")]
    }
}

extension WebCall {
    /// Lets a browser hand the response to a page, if the environment lists its origin.
    func allowPages(of environment: @autoclosure () -> Environment?) {
        let more = CrossOrigin.headers(of: self.request, for: environment())
        self.headers = self.headers.isEmpty ? more : self.headers + more
    }
}
