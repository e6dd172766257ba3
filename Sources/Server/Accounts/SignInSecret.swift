internal import BanderaCrypto
package import Flags
package import Service

/// The text of a session cookie or one-time link: a revision, a period, and 256 random bits.
///
/// The cluster stores only the hash of the random part. The revision tells a node that lags behind
/// how far it must catch up to find that hash.
package struct SignInSecret: Sendable {
    /// The revision that stored the hash.
    package var revision = Revision.zero
    private let random: String

    /// A new secret.
    package init() { self.random = Base64Address.random() }

    /// Reads `text`; `nil` if it has another form.
    package init?(_ text: String) {
        let parts = text.split(separator: ".", maxSplits: 1)
        guard parts.count == 2, let revision = UInt64(parts[0]) else { return nil }
        self.revision = Revision(revision)
        self.random = String(parts[1])
    }

    package var text: String { "\(self.revision.rawValue).\(self.random)" }
    package var sha256: String { SHA256.hex(Array(self.random.utf8)) }
}

extension SignIn {
    /// How long a session lasts.
    package static let sessionMilliseconds: Int64 = 12 * 3_600_000
    /// How long a one-time link is valid.
    package static let linkMilliseconds: Int64 = 10 * 60_000
    /// How long after authentication a person may make sensitive changes.
    package static let recentMilliseconds: Int64 = 15 * 60_000

    /// A session of a caller who has just presented a credential.
    package init(_ secret: SignInSecret, of caller: Caller, tokenHash: String, now: Timestamp) {
        self.init(
            sha256: secret.sha256,
            organization: caller.authority.organization,
            actor: caller.actor,
            tokenHash: tokenHash,
            authenticatedAt: now,
            expiresAt: now.advanced(by: Self.sessionMilliseconds)
        )
    }

    /// The session that this link opens.
    package func session(_ secret: SignInSecret, now: Timestamp) -> SignIn {
        var session = self
        session.sha256 = secret.sha256
        session.isLink = false
        session.expiresAt = now.advanced(by: Self.sessionMilliseconds)
        return session
    }

    /// When the session began.
    package var openedAt: Timestamp { self.expiresAt.advanced(by: -Self.sessionMilliseconds) }

    /// Until when the person may make sensitive changes.
    package var recentUntil: Timestamp {
        self.authenticatedAt.advanced(by: Self.recentMilliseconds)
    }
}
