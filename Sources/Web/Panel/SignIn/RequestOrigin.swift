internal import Gateway

/// The scheme, host and port in the address bar of the browser that sent a request.
struct RequestOrigin {
    let isSecure: Bool
    /// Such as `https://flags.example.com`.
    let text: String
    /// Whether a page of another origin sent the request.
    ///
    /// Browsers send `Sec-Fetch-Site` or `Origin` with every form. A request with neither comes from a
    /// program, which does not have other people's cookies.
    let isForeign: Bool

    init(_ request: WebRequest, _ settings: SignInSettings) {
        let sender = request.header("origin")
        // A proxy may terminate TLS, and may replace the host with the node's address.
        self.isSecure = [settings.origin, request.header("x-forwarded-proto"), sender]
            .contains { $0?.hasPrefix("https") == true }
        let host = request.header("host") ?? settings.address
        let text =
            host == settings.address
            ? settings.origin : "\(self.isSecure ? "https" : "http")://\(host.lowercased())"
        self.text = text
        if let site = request.header("sec-fetch-site") {
            self.isForeign = site != "same-origin" && site != "none"
        } else {
            self.isForeign = sender != nil && sender != text
        }
    }
}
