internal import BanderaCrypto
internal import NIOCore

/// A connection of HTTP/1.1 or a stream of HTTP/2, as its ``GatewayLoop`` sees it.
protocol Exchange: AnyObject {
    /// The place among those of the loop; negative if it has none.
    var slot: Int { get set }
    /// Gives up what is past its time.
    func tick(_ now: NIODeadline)
    /// The node stops: no more requests, and streams end.
    func drain()
    /// Ends what the grace period did not.
    func cut()
}

/// The last token of a connection, which mostly shows the same one again.
struct KnownToken {
    private var known: (text: String, hash: String)?

    /// The SHA-256 of a request's token in hexadecimal; `nil` without one.
    mutating func hash(of request: WebRequest) -> String? {
        let token = request.token
        guard !token.isEmpty else { return nil }
        if let known = self.known, known.text == token { return known.hash }
        let hash = SHA256.hex(Array(token.utf8))
        self.known = (token, hash)
        return hash
    }
}
