/// Sends HTTPS requests and e-mail: a ``WebClient``, or the stand-in of a test.
package protocol WebSender: Sendable {
    /// Sends a request, and does not follow redirects.
    func send(_ request: OutgoingRequest) async throws(WebClientError) -> IncomingResponse
    /// Sends an e-mail; fails unless the server accepts it for all recipients.
    func send(_ mail: OutgoingMail) async throws(WebClientError)
}

/// Makes a sender with the arguments of ``WebClient``.
package typealias WebSenderFactory =
    @Sendable (_ authorityPath: String?, _ timeoutMilliseconds: Int) -> any WebSender
