package import VirtualCluster

/// A browser without scripts: it keeps cookies, posts forms and follows redirects.
package final class Visitor {
    package typealias Form = [String: String]

    /// The overview of acme/production.
    package static let home = "/panel/acme/production"
    package static let sessionCookie = "bandera_session"
    private static let redirectsMax = 10

    package let cluster: VirtualCluster
    package var cookies: [String: String] = [:]
    package var headers: [String: String]
    /// The path and query of the last request.
    package private(set) var location = ""
    /// Each node has its own port.
    package let origin: String
    private let node: UInt64

    package init(_ cluster: VirtualCluster, at node: UInt64 = 1, session: String? = nil) {
        let host = "localhost:\(8_079 + node)"
        self.cluster = cluster
        self.node = node
        self.origin = "http://\(host)"
        self.headers = ["host": host]
        self.cookies[Self.sessionCookie] = session
    }

    /// Sends a request without waiting: a POST with a form, otherwise a GET.
    package func open(_ path: String, _ form: Form? = nil) throws -> VirtualConnection {
        var headers = self.headers
        if !self.cookies.isEmpty {
            headers["cookie"] = self.cookies.map { "\($0)=\($1)" }.joined(separator: "; ")
        }
        if form != nil { headers["content-type"] = "application/x-www-form-urlencoded" }
        let fields = (form ?? [:]).map { "\($0)=\($1.percentEncoded)" }
        let body = Array(fields.sorted().joined(separator: "&").utf8)
        self.location = path
        return try self.cluster.open(
            form == nil ? "GET" : "POST",
            path,
            headers: headers,
            body: body,
            at: self.node
        )
    }

    /// Waits for a response, and stores its cookies.
    package func response(of connection: VirtualConnection) throws -> VirtualResponse {
        let response = try self.cluster.response(of: connection)
        for cookie in response.headers("set-cookie") {
            let name = String(cookie.prefix { $0 != "=" })
            let value = String(cookie.dropFirst(name.count + 1).prefix { $0 != ";" })
            self.cookies[name] = cookie.contains("Max-Age=0") ? nil : value
        }
        return response
    }

    /// Sends one request, and follows no redirect.
    @discardableResult
    package func send(_ path: String, _ form: Form? = nil) throws -> VirtualResponse {
        try self.response(of: self.open(path, form))
    }

    /// Sends a request, and follows its redirects.
    @discardableResult
    package func visit(_ path: String, _ form: Form? = nil) throws -> VirtualResponse {
        var response = try self.send(path, form)
        for _ in 0..<Self.redirectsMax {
            guard let next = response.headers("location").first else { return response }
            response = try self.send(next)
        }
        throw UnexpectedResult("\(path) has too many redirects")
    }

    /// Opens a page of acme/production.
    package func page(_ path: String) throws -> VirtualResponse {
        try self.visit(path.isEmpty ? Self.home : "\(Self.home)/\(path)")
    }

    /// Posts a form of acme/production, and confirms its review.
    package func act(
        _ action: String,
        _ form: Form,
        confirming name: String? = nil,
        after reading: () throws -> Void = {}
    ) throws -> VirtualResponse {
        let path = "\(Self.home)/do/\(action)"
        let review = try self.visit(path, form)
        var confirmation = Self.hiddenInputs(of: review)
        let isReview = !confirmation.isEmpty
        confirmation["_typed"] = name
        try reading()
        return isReview ? try self.visit(path, confirmation) : review
    }

    /// Sends the review of an action with further inputs.
    package func send(
        _ action: String,
        _ review: VirtualResponse,
        with inputs: Form
    ) throws -> VirtualResponse {
        try self.visit(
            "\(Self.home)/do/\(action)",
            Self.hiddenInputs(of: review).merging(inputs) { $1 }
        )
    }

    private static func hiddenInputs(of review: VirtualResponse) -> Form {
        let hidden = review.text.matches(of: /type="hidden" name="(_\w+)" value="(.*?)"/).map {
            (String($0.1), String($0.2).unescaped)
        }
        return Form(hidden) { $1 }
    }

    @discardableResult
    package func signIn(token: String) throws -> VirtualResponse {
        try self.visit("/panel/sign-in", ["token": token])
    }

    /// Posts a step of signing in, and follows no redirect.
    package func step(_ name: String, _ form: Form = [:]) throws -> VirtualResponse {
        try self.send("/panel/sign-in/\(name)", form)
    }
}

extension User {
    /// Signs in to the panel with the token.
    package func visitor() throws -> Visitor {
        let visitor = Visitor(self.cluster, at: self.node ?? 1)
        let response = try visitor.send("/panel/sign-in", ["token": self.token])
        guard response.status == 303, visitor.cookies[Visitor.sessionCookie] != nil else {
            throw UnexpectedResult("signing in failed with status \(response.status)")
        }
        return visitor
    }
}

extension String {
    fileprivate var percentEncoded: String {
        self.utf8.map { byte in
            let letter = Character(Unicode.Scalar(byte))
            if letter.isASCII, letter.isLetter || letter.isNumber { return String(letter) }
            return (byte < 16 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
        }.joined()
    }

    /// The text of an HTML attribute.
    fileprivate var unescaped: String {
        [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&amp;", "&")]
            .reduce(self) { $0.replacing($1.0, with: $1.1) }
    }
}
