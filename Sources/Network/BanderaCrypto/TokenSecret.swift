/// The secret of a token, of which the cluster stores only the hash.
///
/// `bandera_`, the role, `_`, random letters and digits, and a checksum of everything before it. So a
/// program that looks for secrets in files finds them, and takes nothing else for one.
package struct TokenSecret: Equatable, Sendable {
    private static let alphabet =
        Array("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz".utf8)
    /// Enough for 32 bits in base 62.
    private static let checksumLetters = 6

    /// Letters and digits of the random part, of which each is worth almost 6 bits.
    private static let letters = 44

    /// The text that clients send.
    package let text: String

    /// A new secret of more than 256 bits, from the system's random source.
    package static func random(for role: String) -> TokenSecret {
        var generator = SystemRandomNumberGenerator()
        let letters = (0..<Self.letters).map { _ in
            Self.alphabet[Int.random(in: Self.alphabet.indices, using: &generator)]
        }
        let text = "bandera_\(role)_" + String(decoding: letters, as: UTF8.self)
        return TokenSecret(text: text + Self.checksum(of: text))
    }

    /// Whether a text is such a secret, whole and unchanged.
    package static func isSecret(_ text: String) -> Bool {
        text.utf8.count > self.letters && text.hasPrefix("bandera_")
            && text.hasSuffix(self.checksum(of: String(text.dropLast(self.checksumLetters))))
    }

    /// CRC-32 as zip files have it, in base 62 with the digits before the capital letters.
    package static func checksum(of text: String) -> String {
        var crc = UInt32.max
        for byte in text.utf8 {
            crc ^= UInt32(byte)
            for _ in 0..<8 { crc = crc & 1 == 1 ? crc >> 1 ^ 0xEDB8_8320 : crc >> 1 }
        }
        var rest = Int(~crc)
        let letters = (0..<Self.checksumLetters).map { _ in
            defer { rest /= Self.alphabet.count }
            return Self.alphabet[rest % Self.alphabet.count]
        }
        return String(decoding: letters.reversed(), as: UTF8.self)
    }

    /// The hash that the cluster stores.
    package var sha256: String { SHA256.hex(Array(self.text.utf8)) }
}
