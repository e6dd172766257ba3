package import BanderaWire
package import Flags
package import Service

/// How the API tells what came of a call: JSON, and problem details (RFC 9457) for what failed.
package struct ProblemDialect: WebDialect {
    package init() {}

    package func response(to answer: PackedAnswer, of request: WebRequest) -> WebResponse {
        let isRead = request.verb == "GET"
        // The tag of a thing is its revision, by which it is changed; that of others is of their text.
        let tag = answer.tag.isEmpty && isRead ? EntityTag.text(of: answer.body) : answer.tag
        var headers: [WebResponse.Field] = []
        if !tag.isEmpty { headers.append(("etag", "\"\(tag)\"")) }
        if isRead { headers.append(("cache-control", "private, no-cache")) }
        if !answer.gaps.isEmpty { headers.append(("bandera-gaps", answer.gaps)) }
        if let next = answer.next {
            headers.append(
                (
                    "link",
                    "<\(request.prefix)\(request.address.setting(next.name, to: next.value))>; rel=\"next\""
                )
            )
        }
        if !answer.location.isEmpty {
            let path = (APIRouter.root + answer.location).map(WebAddress.encode)
            headers.append(("location", ([request.prefix] + path).joined(separator: "/")))
        }
        if isRead, !tag.isEmpty, request.hasTag(tag) {
            return WebResponse(status: 304, headers: headers)
        }
        headers.append(("content-type", answer.type))
        return WebResponse(status: 200, headers: headers, body: answer.body)
    }

    package func response(
        to status: Status,
        of request: WebRequest,
        requestID: String
    ) -> WebResponse {
        var json = JSONWriter()
        json.beginObject()
        status.writeProblem(to: &json)
        json.member("request_id", requestID)
        json.endObject()
        var response = WebResponse.json(
            status.httpStatus,
            json.bytes,
            type: "application/problem+json"
        )
        response.headers += status.headers
        return response
    }
}

extension Status {
    /// Writes the members that the problem documents of the API and of the command line share.
    package func writeProblem(to json: inout JSONWriter) {
        json.member("type", "about:blank")
        json.member("title", HTTPStatusText.text(self.httpStatus))
        json.member("status", UInt32(self.httpStatus))
        json.member("detail", self.message)
        json.member("code", self.word)
        if self.cause == .needsApproval {
            json.member("needs_approval", true)
        }
    }

    /// What kind of failure it is, for programs: in lower case with underscores.
    var word: String {
        if let reason = self.detail?.reason.rawValue, !reason.isEmpty { return reason.lowercased() }
        var word = ""
        for letter in "\(self.code)" {
            if letter.isUppercase { word += "_" }
            word += letter.lowercased()
        }
        return word
    }

    /// What HTTP says of a failure in headers.
    package var headers: [WebResponse.Field] {
        var headers: [WebResponse.Field] = []
        if let seconds = self.retryAfterSeconds { headers.append(("retry-after", "\(seconds)")) }
        if self.httpStatus == 401 { headers.append(("www-authenticate", "Bearer")) }
        if let allow = self.detail?.metadata.first(where: { $0.key == "allow" }) {
            headers.append(("allow", allow.value))
        }
        return headers
    }
}

extension WebRequest {
    /// Whether the client has the answer with this tag already.
    package func hasTag(_ tag: String) -> Bool {
        guard let known = self.header("if-none-match") else { return false }
        return known == "*"
            || known.split(separator: ",").contains { one in
                one.filter { $0 != " " && $0 != "\"" }.drop { $0 == "W" || $0 == "/" } == tag
            }
    }
}

extension WebAddress {
    /// The same address with another value of a parameter.
    func setting(_ name: String, to value: String) -> String {
        let rest = self.query.filter { $0.name != name }.map { ($0.name, $0.value) }
        return "/" + self.path.map(Self.encode).joined(separator: "/") + "?"
            + Self.encode(query: rest + [(name, value)])
    }
}
