internal import BanderaValues
internal import Service

/// The last token of a connection, which mostly shows the same one again.
final class KnownToken {
    private var authorization: String?
    private var key: String?
    private var known: KnownCaller?

    /// The caller with a request's token; `nil` without one.
    func caller(of request: borrowing WebRequest) -> KnownCaller? {
        let (authorization, key) = (request.header("authorization"), request.header("x-api-key"))
        if !authorization.isSame(as: self.authorization) || !key.isSame(as: self.key) {
            let token = request.token
            (self.authorization, self.key) = (authorization, key)
            self.known = token.isEmpty ? nil : KnownCaller(token: Array(token.utf8))
        }
        return self.known
    }
}
