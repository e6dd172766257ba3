package import Flags
internal import WebClient

extension NotificationDelivery {
    /// The `error` of an attempt that needs a mail server on a node without one.
    static let noMailServer = "no mail server is configured"

    /// Parts of the texts of libcurl and of the planner; the first match counts.
    private static let causes: [(part: String, phrase: Phrase)] = [
        (WebClientError.notAllowed, .causeNotAllowed), (noMailServer, .causeNoMailServer),
        ("expired", .causeExpired), ("resolve", .causeUnknownHost), ("timeout", .causeTimeout),
        ("ssl", .causeTLS), ("connect", .causeNoConnection), ("login", .causeMailLogin),
    ]

    /// The `error` in words; `nil` after a success.
    package var cause: Phrase? {
        guard !self.error.isEmpty else { return nil }
        if self.error.hasPrefix("SMTP ") { return .causeMailRefused(self.error) }
        if self.error.hasPrefix("HTTP "), let status = Int(self.error.dropFirst("HTTP ".count)) {
            let phrase: Phrase =
                switch status {
                case 300..<400: .causeRedirect
                case 401, 403: .causeUnauthorized
                case 404, 410: .causeNotFound
                case 429: .causeThrottled
                case 500...: .causeServerError
                default: .causeRejected
                }
            return phrase(status)
        }
        let text = self.error.lowercased()
        return Self.causes.first { text.contains($0.part) }?.phrase ?? .causeBroken
    }
}
