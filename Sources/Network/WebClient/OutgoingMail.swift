/// An e-mail for an SMTP server.
package struct OutgoingMail: Sendable {
    /// For the connection, the greeting, TLS and the login.
    static let connectSeconds = 30
    /// For each later reply, as in RFC 5321, section 4.5.3.2.6: a server may scan a message before it
    /// replies, and delivers it even if the client has left.
    static let replySeconds = 600
    static let timeoutSeconds = 900

    package let server: MailServer
    package let sender: MailAddress
    package let recipients: [MailAddress]
    /// Header and body, with CRLF after each line.
    package let text: String
    /// For SMTP authentication.
    package var credentials: (user: String, password: String)?
    /// Otherwise the timeout of the client limits the whole dialogue.
    package var waitsForSlowServer = true

    package init(server: MailServer, sender: MailAddress, recipients: [MailAddress], text: String) {
        self.server = server
        self.sender = sender
        self.recipients = recipients
        self.text = text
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
