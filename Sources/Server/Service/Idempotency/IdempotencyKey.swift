internal import BanderaCrypto
package import BanderaWire

/// The idempotency key of a call, in the hashed forms that are stored.
package struct IdempotencyKey: Sendable {
    /// The hash of the caller and their key, which names the receipt.
    let name: String
    /// The hash of the key and the request.
    ///
    /// The key is not stored, so that nobody can test guesses of a request.
    let request: String

    /// Claims the key for a write, with the answer as far as it is known before the commit.
    package func claim(answer: any WireMessage) -> KeyClaim {
        guard let answer = answer as? any KeptAnswer else {
            preconditionFailure("a write with a key is answered with \(type(of: answer))")
        }
        return KeyClaim(
            key: self.name,
            note: self.request + Base64Address.encode(answer.kept.encode())
        )
    }
}

/// The fields of a `LogCommand` that belong to its idempotency key.
package struct KeyClaim: Sendable {
    package let key: String
    package let note: String
}
