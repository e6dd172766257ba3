/// An HTTP proxy that tunnels connections to nodes with `CONNECT`.
///
/// TLS runs inside the tunnel, so the proxy sees the node's address but not the traffic.
public struct HTTPProxy: Hashable, Sendable, CustomStringConvertible, CustomReflectable {
    /// The proxy's host and port.
    public let endpoint: Endpoint
    /// `user:password`; empty when the proxy asks for none.
    let credentials: String
    /// The hosts that bypass the proxy, as in the `NO_PROXY` environment variable.
    ///
    /// Each entry is a domain name (which includes its subdomains), an IP address, or `*`.
    public var exceptions: [String] = []

    /// Creates a proxy configuration.
    ///
    /// The client sends `user` and `password` unencrypted, with Basic authentication.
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

    /// Parses a proxy URL of the form `http://user:password@host:port`, as in `HTTPS_PROXY`.
    ///
    /// The scheme and the credentials are optional. Returns `nil` for any other form.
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

    /// The proxy's address, without the password.
    public var description: String { self.endpoint.address }

    /// A mirror that omits the credentials.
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
