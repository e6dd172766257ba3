/// Texts that only who has the key can read or make: AES-256-GCM with a random nonce.
package enum SealedText {
    /// Seals a text for an address: letters, digits, `-` and `_`.
    ///
    /// - Parameter secret: what the key is made from; it needs 128 bits that nobody can guess.
    package static func seal(_ text: [UInt8], with secret: String) throws(TLSError) -> String {
        var generator = SystemRandomNumberGenerator()
        let nonce = (0..<GCMKey.nonceBytes).map { _ in UInt8.random(in: 0...255, using: &generator)
        }
        return Base64Address.encode(nonce + (try self.key(secret).seal(text, nonce: nonce)))
    }

    /// The text that was sealed; `nil` if it was sealed with another secret, or changed.
    package static func open(_ sealed: String, with secret: String) -> [UInt8]? {
        guard let bytes = Base64Address.decode(sealed) else { return nil }
        let nonce = Array(bytes.prefix(GCMKey.nonceBytes))
        return self.key(secret).open(Array(bytes[nonce.count...]), nonce: nonce)
    }

    private static func key(_ secret: String) -> GCMKey {
        let digest = SHA256.digest(Array("bandera sealed text\n\(secret)".utf8).span)
        return GCMKey(digest.indices.map { digest[$0] })
    }
}

/// Base 64 for addresses (RFC 4648, section 5), without padding.
package enum Base64Address {
    private static let alphabet = Array(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8
    )
    private static let values: [UInt8: UInt32] = Dictionary(
        uniqueKeysWithValues: alphabet.enumerated().map { ($1, UInt32($0)) }
    )

    /// 256 bits from the system's random source.
    package static func random() -> String {
        self.encode((0..<32).map { _ in UInt8.random(in: 0...255) })
    }

    package static func encode(_ bytes: [UInt8]) -> String {
        var text: [UInt8] = []
        text.reserveCapacity(bytes.count * 4 / 3 + 2)
        var (held, count) = (UInt32(0), 0)
        for byte in bytes {
            held = held << 8 | UInt32(byte)
            count += 8
            while count >= 6 {
                count -= 6
                text.append(self.alphabet[Int(held >> UInt32(count) & 63)])
            }
        }
        if count > 0 { text.append(self.alphabet[Int(held << UInt32(6 - count) & 63)]) }
        return String(decoding: text, as: UTF8.self)
    }

    /// `nil` if a character is none of the alphabet.
    package static func decode(_ text: String) -> [UInt8]? {
        var bytes: [UInt8] = []
        var (held, count) = (UInt32(0), 0)
        for letter in text.utf8 {
            guard let value = self.values[letter] else { return nil }
            held = held << 6 | value
            count += 6
            guard count >= 8 else { continue }
            count -= 8
            bytes.append(UInt8(held >> UInt32(count) & 255))
        }
        return bytes
    }
}
