/// Texts that only who has the key can read or make: AES-256-GCM with a random nonce.
package enum SealedText {
    private static let label = Array("bandera sealed text\n".utf8)

    /// Seals a text for an address: letters, digits, `-` and `_`.
    ///
    /// - Parameter secret: what the key is made from; it needs 128 bits that nobody can guess.
    package static func seal(_ text: [UInt8], with secret: String) throws(CipherError) -> String {
        let nonce = try GCMKey.randomNonce()
        return Base64Address.encode(nonce + (try self.key(secret).seal(text, nonce: nonce)))
    }

    /// The text that was sealed; `nil` if it was sealed with another secret, or changed.
    package static func open(_ sealed: String, with secret: String) -> [UInt8]? {
        guard let bytes = Base64Address.decode(sealed) else { return nil }
        let nonce = Array(bytes.prefix(GCMKey.nonceBytes))
        return self.key(secret).open(Array(bytes[nonce.count...]), nonce: nonce)
    }

    private static func key(_ secret: String) -> GCMKey {
        let text = self.label + secret.utf8
        let digest = SHA256.digest(text.span)
        return GCMKey(digest.indices.map { digest[$0] })
    }
}
