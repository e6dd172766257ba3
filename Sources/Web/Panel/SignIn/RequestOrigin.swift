internal import Gateway

/// The scheme, host and port in the address bar of the browser that sent a request.
struct RequestOrigin {
    let isSecure: Bool
    /// Such as `https://flags.example.com`.
    let text: String
    /// With the prefix of all paths, such as `https://example.com/flags`.
    let base: String
    /// Whether a page of another origin sent the request.
    ///
    /// Browsers send `Sec-Fetch-Site` or `Origin` with every form. A request with neither comes from a
    /// program, which does not have other people's cookies.
    let isForeign: Bool

    init(_ request: WebRequest, _ settings: SignInSettings) {
        let sender = request.header("origin")
        // A proxy may terminate TLS; only a trusted one can say so.
        self.isSecure = [settings.origin, request.header("x-forwarded-proto"), sender]
            .contains { $0?.hasPrefix("https") == true }
        let host = request.header("host") ?? settings.address
        let text =
            host == settings.address
            ? settings.origin : "\(self.isSecure ? "https" : "http")://\(host.lowercased())"
        let site = request.header("sec-fetch-site")
        // The browser knows its address better than a proxy that changes the host or its port.
        self.text =
            sender.flatMap { site == "same-origin" && $0.hasPrefix("http") ? $0 : nil } ?? text
        self.base = self.text + request.prefix
        if let site {
            self.isForeign = site != "same-origin" && site != "none"
        } else {
            self.isForeign = sender != nil && sender != text
        }
    }

    /// The host, without the port.
    var host: String { String(self.text.drop { $0 != "/" }.dropFirst(2).prefix { $0 != ":" }) }

    /// The reason why browsers refuse passkeys here; `nil` if they do not.
    var passkeyObstacle: (english: String, spanish: String)? {
        if self.host.hasPrefix("[") || self.host.allSatisfy({ $0 == "." || $0.isNumber }) {
            return (
                "Passkeys do not work at an IP address. They need a host name with HTTPS, or localhost.",
                "Las passkeys no funcionan con una dirección IP. Requieren un nombre de host con HTTPS, o localhost."
            )
        }
        guard !self.isSecure, !("." + self.host).hasSuffix(".localhost") else { return nil }
        return (
            "Passkeys do not work here, because this address does not use HTTPS.",
            "Las passkeys no funcionan aquí, porque esta dirección no usa HTTPS."
        )
    }
}
