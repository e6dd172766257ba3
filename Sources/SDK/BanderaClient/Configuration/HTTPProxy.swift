/// An HTTP proxy that opens tunnels to nodes (`CONNECT`).
///
/// TLS runs through the tunnel: the proxy sees which node is asked for, and nothing else.
public struct HTTPProxy: Hashable, Sendable, CustomStringConvertible, CustomReflectable {
    /// Where the proxy listens.
    public let endpoint: Endpoint
    /// `user:password`; empty when the proxy asks for none.
    let credentials: String
    /// Hosts that are reached without the proxy, as in the variable `NO_PROXY`: names, which include what ends
    /// with them, addresses, or `*`.
    public var exceptions: [String] = []

    /// A proxy; `user` and `password` are sent as they are (Basic authentication).
    public init(_ endpoint: Endpoint, user: String = "", password: String = "") {
        self.endpoint = endpoint
        self.credentials = user.isEmpty ? "" : "\(user):\(password)"
    }

    /// Whether `host` is one of the exceptions.
    package func passesOver(_ host: String) -> Bool {
        let host = host.lowercased()
        return self.exceptions.contains { exception in
            let name = exception.lowercased().drop { $0 == "." }
            return name == "*" || !name.isEmpty && (host == name || host.hasSuffix(".\(name)"))
        }
    }

    /// Reads `http://user:password@host:port`, as in the variable `HTTPS_PROXY`; `nil` for anything else.
    public init?(url: String) {
        var rest = url[...]
        if rest.lowercased().hasPrefix("http://") { rest = rest.dropFirst("http://".count) }
        while rest.hasSuffix("/") { rest.removeLast() }
        var credentials = ""
        if let at = rest.lastIndex(of: "@") {
            guard let decoded = String(percentEncoded: rest[..<at]) else { return nil }
            credentials = decoded
            rest = rest[rest.index(after: at)...]
        }
        guard let endpoint = Endpoint(String(rest)) else { return nil }
        self.endpoint = endpoint
        self.credentials = credentials
    }

    /// The proxy's address; never its password.
    public var description: String { self.endpoint.address }

    /// What can be shown to anybody.
    public var customMirror: Mirror {
        Mirror(self, children: ["endpoint": self.endpoint], displayStyle: .struct)
    }
}

extension String {
    /// The text that was written for a URL (RFC 3986, section 2.1); `nil` when it was not.
    fileprivate init?(percentEncoded text: Substring) {
        var bytes: [UInt8] = []
        var rest = text.utf8
        while let byte = rest.popFirst() {
            guard byte == UInt8(ascii: "%") else {
                bytes.append(byte)
                continue
            }
            guard let digits = String(rest.prefix(2)), digits.utf8.count == 2,
                let decoded = UInt8(digits, radix: 16)
            else { return nil }
            bytes.append(decoded)
            rest = rest.dropFirst(2)
        }
        self.init(validating: bytes, as: UTF8.self)
    }
}
