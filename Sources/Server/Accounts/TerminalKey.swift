internal import BanderaCrypto
package import Flags

/// The hash of the secret with which a command line wants to be signed in.
///
/// A person confirms it in the panel. The secret never leaves the terminal, except as its bearer token.
package struct TerminalKey: Equatable, Sendable {
    /// The path of the panel's page, below its root.
    package static let path = ["sign-in", "terminal"]

    /// SHA-256 in lower-case hexadecimal.
    package let text: String

    package init(secret: String) { self.text = SHA256.hex(Array(secret.utf8)) }

    /// Reads `text`; `nil` if it has another form.
    package init?(text: String) {
        guard text.utf8.count == 64, text.utf8.allSatisfy("0123456789abcdef".utf8.contains) else {
            return nil
        }
        self.text = text
    }

    /// The code that the terminal shows and the person types, such as `4821-0937`: a link alone signs nobody in.
    package var code: String {
        let number = UInt64(SHA256.hex(Array(self.text.utf8)).prefix(12), radix: 16) ?? 0
        let digits = String(100_000_000 + number % 100_000_000).dropFirst()
        return "\(digits.prefix(4))-\(digits.suffix(4))"
    }

    /// Whether a typed text has the digits of the code.
    package func accepts(_ typed: String) -> Bool {
        typed.filter(\.isNumber) == self.code.filter(\.isNumber)
    }

    /// The `sha256` of its session.
    package var sessionHash: String { SignIn.terminalPrefix + self.text }

    /// Its session, which ends with the credential of the browser's.
    package func session(like browser: SignIn, now: Timestamp) -> SignIn {
        var session = browser
        session.sha256 = self.sessionHash
        session.expiresAt = now.advanced(by: SignIn.sessionMilliseconds)
        return session
    }
}
