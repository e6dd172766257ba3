/// A GET or POST request.
package struct OutgoingRequest: Sendable {
    package let url: RemoteURL
    /// A URL-encoded form, unless a header names another type; `nil` for GET.
    package var body: String?
    /// They must not contain line breaks.
    package var headers: [(name: String, value: String)] = []
    /// Otherwise the body of the response is discarded, and can have any length.
    package var needsResponseBody = true
    /// For HTTP Basic authentication.
    package var credentials: (user: String, password: String)?
    /// Set for a receiver that is not trusted: limits its addresses, and omits the body of the response.
    package var destinations: DestinationPolicy?

    package init(_ url: RemoteURL) { self.url = url }
}

/// The response to an ``OutgoingRequest``.
package struct IncomingResponse: Sendable {
    package let status: Int
    package let body: [UInt8]
    /// How long the server asks to wait before the next request; 0 if it does not.
    package let retryAfterSeconds: Int

    package init(status: Int, body: [UInt8] = [], retryAfterSeconds: Int = 0) {
        self.status = status
        self.body = body
        self.retryAfterSeconds = retryAfterSeconds
    }
}

/// Why a request got no response.
package struct WebClientError: Error {
    /// The message if a ``DestinationPolicy`` refuses the receiver.
    package static let notAllowed = "the address is not allowed"

    package let message: String
    /// Whether a mail server has read the message and rejected it permanently.
    package let isContentRejected: Bool

    package init(_ message: String, isContentRejected: Bool = false) {
        self.message = message
        self.isContentRejected = isContentRejected
    }
}

/// A URL that may receive secrets: HTTPS, or plain HTTP to this machine.
package struct RemoteURL: Hashable, Sendable {
    private static let bytesMax = 2_048

    package let text: String
    /// Whether it uses HTTP without TLS.
    package let isPlain: Bool
    /// Whether it has only a scheme, a host and a port.
    package let isOrigin: Bool

    /// `nil` for any other URL, and for one with a user, a fragment, a blank or a non-ASCII character.
    ///
    /// With `allowsPlaintext`, plain HTTP may go to any machine.
    package init?(_ text: String, allowsPlaintext: Bool = false) {
        self.text = text
        self.isPlain = text.hasPrefix("http://")
        guard self.isPlain || text.hasPrefix("https://"), text.utf8.count <= Self.bytesMax,
            text.utf8.allSatisfy({ (0x21...0x7E).contains($0) && !"#\\".utf8.contains($0) })
        else { return nil }
        let rest = text.dropFirst(self.isPlain ? "http://".count : "https://".count)
        let authority = rest.prefix { $0 != "/" && $0 != "?" }
        self.isOrigin = authority == rest
        let isLoopback = ["127.0.0.1", "localhost", "[::1]"].contains {
            authority == $0 || authority.hasPrefix($0 + ":")
        }
        guard !authority.isEmpty, !authority.contains("@"),
            isLoopback || allowsPlaintext || !self.isPlain
        else {
            return nil
        }
    }
}
