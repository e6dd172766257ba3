internal import BanderaCrypto
package import Flags

/// A password as it was typed, in Unicode normalization form C (NIST SP 800-63B).
package struct Password: Sendable {
    /// In code points.
    ///
    /// The minimum is that for a single factor, because only the password protects the seed in a backup.
    package static let lengths = 15...256

    private let text: String

    package init(_ typed: String) {
        var bytes: [UInt8] = []
        // The only normalization without Foundation.
        typed._withNFCCodeUnits { bytes.append($0) }
        self.text = String(decoding: bytes, as: UTF8.self)
    }

    /// Whether it has a permitted length, and is no repetition, no row of keys and not the person's name.
    package func isAcceptable(name: String) -> Bool {
        let folded = self.text.lowercased()
        let rows =
            "01234567890123456789 abcdefghijklmnopqrstuvwxyz 1234567890qwertyuiopasdfghjklzxcvbnm"
        let known = [rows, name.lowercased(), "passwordpassword123456789", "contraseña123456789"]
        let letters = Array(folded)
        return Self.lengths.contains(self.text.unicodeScalars.count) && Set(letters).count > 4
            && !(1...letters.count / 2).contains { letters.starts(with: letters[$0...]) }
            && !known.contains { text in text.indices.contains { text[$0...].hasPrefix(folded) } }
    }

    /// The key that seals the TOTP seed; `nil` without enough memory.
    ///
    /// Takes 32 MiB and about 0.2 seconds: MUST NOT run on an event loop.
    package func key(salt: String) -> String? {
        (try? GCMKey.derive(GCMKey.keyBytes, from: self.text, salt: salt))?.hexadecimal
    }
}

/// There is no hash of the password: it is right if its key opens the seed.
extension AccountCredential {
    /// Stores a seed under the key of a password.
    ///
    /// - Parameter step: the time step of the last code that was used.
    package mutating func seal(_ seed: [UInt8], with key: String, step: Int64) throws {
        self.material = try SealedText.seal(seed, with: key)
        self.counter = step
    }

    /// The seed and the time step of its last code; `nil` if the key is that of another password.
    package func open(with key: String) -> (seed: [UInt8], step: Int64)? {
        SealedText.open(self.material, with: key).map { ($0, self.counter) }
    }

    /// The credential after a sign-in; `nil` if the password or the code is wrong, or the code was used.
    package func using(key: String, code: String, now: Timestamp) -> AccountCredential? {
        let totp = self.open(with: key).flatMap { TOTP(seed: $0.seed) }
        // A wrong password must take as long as a wrong code.
        let step = (totp ?? TOTP()).step(of: code, atMilliseconds: now.milliseconds)
        guard totp != nil, let step, step > self.counter else { return nil }
        var used = self
        used.counter = step
        used.usedAt = now
        return used
    }

    /// The cookie of browsers in which this password has worked.
    package var browserMark: String { SHA256.hex(Array("browser \(self.material)".utf8)) }
}
