internal import BanderaValues

/// What a node knows of the proxies in front of it: the path that they give it, and whom to believe.
package struct ReverseProxy: Sendable {
    private static let headers = ["x-forwarded-for", "x-forwarded-host", "x-forwarded-proto"]
    /// The longest text of an IPv6 address.
    private static let addressBytesMax = 45

    private let prefix: String
    private let parts: [String]
    private let trusts: @Sendable (String) -> Bool
    private let ignored: @Sendable (String) -> Void

    /// - Parameters:
    ///   - prefix: the start of all links, such as `/flags`; may be empty.
    ///   - trusts: whether an IP address is that of a proxy.
    ///   - ignored: receives the address of another peer that sent the headers of a proxy.
    package init(
        prefix: String = "",
        trusts: @escaping @Sendable (String) -> Bool = { _ in false },
        ignored: @escaping @Sendable (String) -> Void = { _ in }
    ) {
        self.prefix = prefix
        self.parts = prefix.split(separator: "/").map(String.init)
        self.trusts = trusts
        self.ignored = ignored
    }

    /// Whether a request says that it has passed a proxy, trusted or not.
    static func isForwarded(_ request: WebRequest) -> Bool {
        self.headers.contains { request.header($0) != nil }
    }

    /// Removes the prefix from the path, and applies or removes the headers of a proxy.
    ///
    /// A path without the prefix is served too: some proxies remove it, and probes do not know it.
    func translate(_ request: inout WebRequest, from peer: @autoclosure () -> String) {
        request.prefix = self.prefix
        if !self.parts.isEmpty, request.address.path.starts(with: self.parts) {
            request.address = WebAddress(
                path: Array(request.address.path.dropFirst(self.parts.count)),
                query: request.address.query
            )
        }
        guard Self.isForwarded(request) else { return }
        let peer = peer()
        guard self.trusts(peer) else {
            for name in Self.headers { request.headers[name] = nil }
            return self.ignored(peer)
        }
        if let host = request.headers.list("x-forwarded-host").first {
            request.headers["host"] = host
        }
        // Each proxy appends its peer, so only the entries up to the first stranger are true.
        for entry in request.headers.list("x-forwarded-for").reversed() {
            guard let address = Self.address(in: entry[...]) else { return }
            request.forwardedFor = address
            guard self.trusts(address) else { return }
        }
    }

    /// The IP address without the port that some proxies add; `nil` for other text, such as `unknown`.
    private static func address(in entry: Substring) -> String? {
        var address = entry
        if entry.first == "[" {
            address = entry.dropFirst().prefix { $0 != "]" }
        } else if entry.count(where: { $0 == ":" }) == 1 {
            address = entry.prefix { $0 != ":" }
        }
        let isAddress =
            address.utf8.count <= self.addressBytesMax && address.contains { ".:".contains($0) }
            && address.allSatisfy { $0.isASCII && $0.isHexDigit || ".:".contains($0) }
        return isAddress ? String(address) : nil
    }
}
