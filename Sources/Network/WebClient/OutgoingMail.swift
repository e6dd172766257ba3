/// An e-mail for an SMTP server.
package struct OutgoingMail: Sendable {
    package let server: MailServer
    package let sender: MailAddress
    package let recipients: [MailAddress]
    /// Header and body, with CRLF after each line.
    package let text: String
    /// For SMTP authentication.
    package var credentials: (user: String, password: String)?

    package init(server: MailServer, sender: MailAddress, recipients: [MailAddress], text: String) {
        self.server = server
        self.sender = sender
        self.recipients = recipients
        self.text = text
    }
}

/// `smtp://host:port` for STARTTLS, or `smtps://host:port` for TLS from the start.
package struct MailServer: Hashable, Sendable {
    let url: String
    /// Whether STARTTLS is left out.
    let isPlain: Bool

    /// `nil` for any other URL.
    package init?(_ url: String, allowsPlaintext: Bool) {
        guard let scheme = ["smtp://", "smtps://"].first(where: url.hasPrefix),
            RemoteURL("https://\(url.dropFirst(scheme.count))")?.isOrigin == true
        else { return nil }
        self.url = url
        self.isPlain = allowsPlaintext && scheme == "smtp://"
    }
}

/// An address without a display name, which is safe in a header and in an SMTP command.
package struct MailAddress: Hashable, Sendable {
    private static let bytesMax = 254

    package let text: String
    /// The part after the `@`.
    package let domain: String

    /// `nil` unless the text is like `ops@example.com`.
    package init?(_ text: String) {
        let parts = text.split(separator: "@", omittingEmptySubsequences: false)
        guard parts.count == 2, !parts.contains(""), text.utf8.count <= Self.bytesMax,
            text.utf8.allSatisfy({
                (0x21...0x7E).contains($0) && !"<>()[],;:\\\"".utf8.contains($0)
            })
        else { return nil }
        self.text = text
        self.domain = String(parts[1])
    }
}
