internal import Flags
package import Gateway
package import Logging
internal import Synchronization
internal import WebClient

/// The settings of a node behind a proxy.
extension NodeConfiguration.Web {
    private static let prefixBytesMax = 64
    private static let trustedProxiesMax = 64
    /// Paths are served with and without the prefix, so it must not look like one of them.
    private static let roots = [
        "api", "ofrep", "mcp", "published", "panel", "sdk", "shop", "metrics", "livez", "healthz",
        "readyz",
    ]

    /// The path of the public URL, such as `/flags`; mostly empty.
    var prefix: String { (self.url ?? self.nodeURL).map(Self.path(of:)) ?? "" }

    private static func path(of url: String) -> String {
        String(url.drop { $0 != "/" }.dropFirst(2).drop { $0 != "/" && $0 != "?" })
    }

    /// Reads `allow_plaintext`, `trusted_proxies`, `url` and `node_url`.
    mutating func readProxy(_ web: DocumentReader) throws {
        self.allowsPlaintext = try web.bool("allow_plaintext", default: false)
        self.url = try self.publicURL("url", in: web)
        self.nodeURL = try self.publicURL("node_url", in: web)
        try NodeConfiguration.require(
            ["", self.prefix].contains(self.nodeURL.map(Self.path(of:)) ?? ""),
            "\"web.node_url\" must have the same path as \"web.url\", or none"
        )
        guard web.has("trusted_proxies") else { return }
        self.trustedProxies = try web.texts("trusted_proxies")
        try NodeConfiguration.require(
            self.trustedProxies.count <= Self.trustedProxiesMax,
            "\"web.trusted_proxies\" has more than \(Self.trustedProxiesMax) entries; list networks"
        )
        for text in self.trustedProxies {
            try NodeConfiguration.require(
                DestinationPolicy.Rule(text) != nil
                    && IPAddress(String(text.prefix { $0 != "/" })) != nil,
                "\"web.trusted_proxies\": \"\(text)\" is not an IP address or a network such as "
                    + "10.0.0.0/24"
            )
        }
    }

    private func publicURL(_ name: String, in web: DocumentReader) throws -> String? {
        guard var url = try web.textIfAny(name) else { return nil }
        if url.hasSuffix("/") { url.removeLast() }
        try NodeConfiguration.require(
            RemoteURL(url, allowsPlaintext: self.allowsPlaintext) != nil,
            "\"web.\(name)\" must be an HTTPS URL, such as https://flags.example.com; "
                + "http:// needs \"web.allow_plaintext\""
        )
        let path = Self.path(of: url)
        let parts = path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
        try NodeConfiguration.require(
            path.utf8.count <= Self.prefixBytesMax && !parts.contains("")
                && path.allSatisfy { $0.isLetter || $0.isNumber || "/-_".contains($0) },
            "the path of \"web.\(name)\" must be like /flags: at most \(Self.prefixBytesMax) "
                + "letters, digits, - and _, with single slashes"
        )
        try NodeConfiguration.require(
            !Self.roots.contains(String(parts.first ?? "")),
            "the path of \"web.\(name)\" must not start with /\(parts.first ?? ""), which the node "
                + "serves itself; leave the path out, or choose another, such as /flags"
        )
        return url
    }

    /// What the HTTP port needs of these settings.
    package func reverseProxy(logger: Logger) -> ReverseProxy {
        var networks = DestinationPolicy()
        networks.allowed = self.trustedProxies.compactMap { DestinationPolicy.Rule($0) }
        let hasWarned = Atomic(false)
        return ReverseProxy(
            prefix: self.prefix,
            trusts: { [networks] in networks.lists($0) },
            ignored: { peer in
                // Once, because anybody can send such headers.
                guard !hasWarned.exchange(true, ordering: .relaxed) else { return }
                logger.warning(
                    "X-Forwarded headers are ignored; if this peer is your proxy, add it to \"web.trusted_proxies\"",
                    metadata: ["peer": "\(peer)"]
                )
            }
        )
    }

    /// Whether a `Host` header names `node_url`.
    func isOwn(host: String) -> Bool {
        self.nodeURL.flatMap { RemoteURL($0, allowsPlaintext: true) }?.origin.lowercased()
            .hasSuffix("//" + host) == true
    }
}

extension NodeConfiguration {
    /// Checks `probes.address`, which must differ from the other `addresses`.
    func validateProbes(beside addresses: [String]) throws(NodeError) {
        guard let address = self.probesAddress else { return }
        try Self.require(
            SocketEndpoint(address) != nil,
            "\"probes.address\": \"\(address)\" is not an address: write host:port"
        )
        try Self.require(
            !addresses.contains(address) && address != self.web?.address,
            "the address \(address) is used twice: every listener needs its own"
        )
    }

    /// Tokens must not cross a network in the clear, unless the operator has chosen that for a private one.
    static func validatePlaintext(of web: Web, at host: String) throws(NodeError) {
        guard web.certificate == nil else { return }
        try self.require(
            web.allowsPlaintext || host == "localhost" || host == "::1" || host.hasPrefix("127."),
            "\"web\" needs \"certificate\" and \"key\", unless its address is a loopback address behind "
                + "a proxy; for a proxy in a private network, set \"web.allow_plaintext\""
        )
        try self.require(
            IPAddress(host)?.isPublic != true,
            "\"web.allow_plaintext\" is for private networks, but \(host) is a public address; "
                + "listen on a private one, or set \"certificate\" and \"key\""
        )
    }
}
