/// Base64 with the standard alphabet and padding (RFC 4648, section 4).
package enum Base64 {
    /// The text of `bytes`, on one line.
    package static func encode(_ bytes: [UInt8]) -> String {
        let digits = Base64Address.encode(bytes).map { $0 == "-" ? "+" : $0 == "_" ? "/" : $0 }
        return String(digits) + String(repeating: "=", count: (4 - digits.count % 4) % 4)
    }

    /// `nil` if the text is not Base64.
    package static func decode(_ text: Substring) -> [UInt8]? {
        let digits = text.filter { $0 != "=" }.map { $0 == "+" ? "-" : $0 == "/" ? "_" : $0 }
        return Base64Address.decode(String(digits))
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
        let alphabet = self.alphabet
        let text = [UInt8](capacity: bytes.count * 4 / 3 + 2) { text in
            var (held, count) = (UInt32(0), 0)
            for byte in bytes {
                held = held << 8 | UInt32(byte)
                count += 8
                while count >= 6 {
                    count -= 6
                    text.append(alphabet[Int(held >> UInt32(count) & 63)])
                }
            }
            if count > 0 { text.append(alphabet[Int(held << UInt32(6 - count) & 63)]) }
        }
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
