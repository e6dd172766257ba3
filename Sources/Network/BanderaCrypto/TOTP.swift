/// The codes of an authenticator app (RFC 6238): HMAC-SHA1, 6 digits, 30 seconds.
package struct TOTP: Sendable {
    private static let seedBytes = 20
    private static let stepMilliseconds: Int64 = 30_000
    private static let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")

    package let seed: [UInt8]

    /// A new random seed.
    package init() { self.seed = (0..<Self.seedBytes).map { _ in UInt8.random(in: 0...255) } }

    /// `nil` unless the seed has 160 bits.
    package init?(seed: [UInt8]) {
        guard seed.count == Self.seedBytes else { return nil }
        self.seed = seed
    }

    /// The seed in Base32 (RFC 4648), as apps take it.
    package var key: String {
        let bits = self.seed.flatMap { byte in (0..<8).map { Int(byte >> (7 - $0) & 1) } }
        let letters = stride(from: 0, to: bits.count, by: 5).map { start -> Character in
            Self.alphabet[bits[start..<start + 5].reduce(0) { $0 * 2 + $1 }]
        }
        return String(letters)
    }

    /// The code of a time step.
    package func code(at step: Int64) -> String {
        let counter = (0..<8).map { UInt8(truncatingIfNeeded: step >> (56 - 8 * $0)) }
        let digest = authenticationCode(of: counter, key: self.seed, digest: "SHA1", count: 20)
        let offset = Int(digest[19] & 15)
        let number = digest[offset..<offset + 4].reduce(0) { $0 << 8 | Int($1) } & 0x7FFF_FFFF
        return String(String(1_000_000 + number % 1_000_000).dropFirst())
    }

    /// The time step of a typed code, at most one step from now; `nil` if the code is wrong.
    package func step(of typed: String, atMilliseconds now: Int64) -> Int64? {
        let digits = typed.utf8.filter { $0 != UInt8(ascii: " ") }
        let current = now / Self.stepMilliseconds
        return (current - 1...current + 1).last { step in
            let difference = zip(self.code(at: step).utf8, digits).reduce(UInt8(0)) {
                $0 | ($1.0 ^ $1.1)
            }
            return digits.count == 6 && difference == 0
        }
    }
}
