package import BanderaWire
package import Service

/// An HTTP response with its whole body.
package struct WebResponse: Sendable {
    package typealias Field = (name: String, value: String)

    package var status: Int
    package var headers: [Field] = []
    package var body: [UInt8] = []

    package init(status: Int, headers: [Field] = [], body: [UInt8] = []) {
        self.status = status
        self.headers = headers
        self.body = body
    }

    /// A response with a JSON document.
    package static func json(
        _ status: Int,
        _ body: [UInt8],
        type: String = "application/json"
    ) -> WebResponse {
        WebResponse(status: status, headers: [("content-type", type)], body: body)
    }
}

/// How an interface tells its clients what came of a call.
package protocol WebDialect: Sendable {
    func response(to answer: PackedAnswer, of request: WebRequest) -> WebResponse
    func response(to status: Status, of request: WebRequest, requestID: String) -> WebResponse
}

extension Status {
    /// The status of HTTP that says the same.
    package var httpStatus: Int {
        switch self.detail?.reason {
        case .requestTimeout, .timedOut: return 408
        case .bodyTooLarge: return 413
        case .headersTooLarge: return 431
        case .methodNotAllowed: return 405
        case .misdirected: return 421
        case .idempotencyKeyReused: return 422
        default: break
        }
        return switch self.code {
        case .ok: 200
        case .invalidArgument, .outOfRange: 400
        case .unauthenticated: 401
        case .permissionDenied: 403
        case .notFound, .unimplemented: 404
        // What `If-Match` names is not what there is.
        case .aborted: 412
        case .alreadyExists, .failedPrecondition: 409
        case .cancelled: 499
        // A rate is used up for a while; a number of things, until some of them go.
        case .resourceExhausted: self.detail?.retryAfterMilliseconds ?? 0 > 0 ? 429 : 409
        case .unavailable, .deadlineExceeded: 503
        case .unknown, .internal, .dataLoss: 500
        }
    }

    /// An address does not take the verb, but others.
    package static func notAllowed(_ verbs: [String]) -> Status {
        let verbs = verbs.joined(separator: ", ")
        return Status(
            code: .unimplemented,
            message: "this address takes only \(verbs)",
            detail: ErrorDetail(
                reason: .methodNotAllowed,
                metadata: [MetadataField(key: "allow", value: verbs)]
            )
        )
    }

    /// In how many seconds to come back; `nil` when that is not said.
    package var retryAfterSeconds: Int? {
        guard let milliseconds = self.detail?.retryAfterMilliseconds, milliseconds > 0 else {
            return self.httpStatus == 503 || self.httpStatus == 429 ? 1 : nil
        }
        return Int((milliseconds + 999) / 1_000)
    }
}
