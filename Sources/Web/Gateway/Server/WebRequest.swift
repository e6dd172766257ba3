package import BanderaValues

/// One HTTP request with its whole body.
package struct WebRequest: Sendable {
    /// In upper case, such as `GET`; `HEAD` is answered as `GET`, without a body.
    package let verb: String
    /// Without the prefix.
    package internal(set) var address: WebAddress
    package internal(set) var headers: HeaderFields
    package var body: [UInt8]
    /// What links to this node start with, such as `/flags`; mostly empty.
    package internal(set) var prefix = ""
    /// The IP address of the client, if a trusted proxy named it.
    var forwardedFor: String?

    package init(
        verb: String,
        address: WebAddress,
        headers: HeaderFields = HeaderFields(),
        body: [UInt8] = []
    ) {
        self.verb = verb
        self.address = address
        self.headers = headers
        self.body = body
    }

    /// The first value of a header; `nil` when there is none.
    @inline(__always) package func header(_ name: String) -> String? { self.headers[name] }

    /// All values of a header.
    package func headers(_ name: String) -> [String] { self.headers.values(of: name) }

    /// The same request for another host.
    package func sent(to host: String) -> WebRequest {
        var request = self
        request.headers["host"] = host
        return request
    }

    /// In lower case, with the blank behind it, which has that bit anyway.
    private static let scheme = Array("bearer ".utf8)

    /// The secret of `Authorization: Bearer` or `X-API-Key`; empty when there is neither.
    package var token: String {
        guard let authorization = self.header("authorization") else {
            return self.header("x-api-key") ?? ""
        }
        let bytes = authorization.utf8
        guard bytes.count > Self.scheme.count,
            zip(bytes, Self.scheme).allSatisfy({ $0 | 0x20 == $1 })
        else { return "" }
        return String(authorization[bytes.index(bytes.startIndex, offsetBy: Self.scheme.count)...])
    }
}
