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
