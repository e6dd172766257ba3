internal import BanderaPlatform
internal import Glibc

/// `smtp://host:port` for STARTTLS, or `smtps://host:port` for TLS from the start.
///
/// A path, as in `smtp://host:port/node1.example.com`, is the name that the client gives in EHLO.
package struct MailServer: Hashable, Sendable {
    private let origin: String
    private let clientName: String?
    /// Whether STARTTLS is left out.
    let isPlain: Bool

    /// `nil` for any other URL.
    package init?(_ url: String, allowsPlaintext: Bool) {
        guard let scheme = ["smtp://", "smtps://"].first(where: url.hasPrefix) else { return nil }
        let parts = url.dropFirst(scheme.count)
            .split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
            .map { String($0) }
        guard RemoteURL("https://\(parts[0])")?.isOrigin == true,
            parts.dropFirst().allSatisfy(RemoteURL.isName)
        else { return nil }
        self.origin = scheme + parts[0]
        self.clientName = parts.dropFirst().first
        self.isPlain = allowsPlaintext && scheme == "smtp://"
    }

    /// The URL for libcurl; the first call can wait for a name lookup.
    ///
    /// Without a path, libcurl gives the short host name, which strict servers reject.
    func url(for sender: MailAddress) -> String {
        let name = self.clientName ?? Self.fullHostName ?? sender.domain
        return RemoteURL.isName(name) ? "\(self.origin)/\(name)" : self.origin
    }

    /// The fully qualified name of this machine; `nil` if it has none, as in most containers.
    private static let fullHostName: String? = {
        func qualified(_ name: String) -> String? {
            name.contains(".") && !name.hasPrefix("localhost") && RemoteURL.isName(name)
                ? name : nil
        }
        let host = systemHostName
        if let name = qualified(host) { return name }
        var hints = addrinfo()
        hints.ai_flags = AI_CANONNAME
        var found: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, nil, &hints, &found) == 0, let found else { return nil }
        defer { freeaddrinfo(found) }
        guard let canonical = found.pointee.ai_canonname else { return nil }
        return qualified(String(cString: canonical))
    }()
}
