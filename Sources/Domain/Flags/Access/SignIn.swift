/// A session of the panel, or a one-time link that opens one.
///
/// It has no permissions of its own. It names the credential that the person presented: a token, a
/// certificate, or an identity provider. Nodes check that credential at each request.
package struct SignIn: Hashable, Sendable {
    /// What the history names as the token of a member who signed in through an identity provider.
    ///
    /// No token can have this id.
    package static let providerToken = "@sso"
    /// The same for a passkey.
    package static let passkeyToken = "@passkey"
    /// The same for a password with its second factor.
    package static let passwordToken = "@password"
    /// The names of all credentials that members make themselves, and that are no tokens.
    package static let ownCredentials = [Self.providerToken, Self.passkeyToken, Self.passwordToken]
    /// Precedes the hash of an identity provider in `tokenHash`.
    package static let providerPrefix = "sso-"
    /// Precedes `sha256` in the session of a command line, so that a cookie is no bearer token, nor the reverse.
    package static let terminalPrefix = "terminal-"

    /// SHA-256 of the secret in the cookie or link, in lower-case hexadecimal.
    package var sha256: String
    /// Empty for operators and super admins.
    package var organization: String
    /// The person, as the history names them.
    package var actor: String
    /// SHA-256 of the token that was presented, or the provider's fingerprint; empty for a certificate.
    package var tokenHash: String
    /// The certificate that was presented.
    package var certificate: SignInCertificate?
    /// Whether it is a link that nobody has used yet.
    package var isLink: Bool
    /// When the person presented the credential; zero if the provider did not say.
    package var authenticatedAt: Timestamp
    package var expiresAt: Timestamp

    package init(
        sha256: String,
        organization: String,
        actor: String,
        tokenHash: String = "",
        certificate: SignInCertificate? = nil,
        isLink: Bool = false,
        authenticatedAt: Timestamp,
        expiresAt: Timestamp
    ) {
        self.sha256 = sha256
        self.organization = organization
        self.actor = actor
        self.tokenHash = tokenHash
        self.certificate = certificate
        self.isLink = isLink
        self.authenticatedAt = authenticatedAt
        self.expiresAt = expiresAt
    }

    /// Whether an identity provider authenticated the person.
    package var isByProvider: Bool { self.tokenHash.hasPrefix(Self.providerPrefix) }
}

/// What nodes need to end a session together with an operator's certificate.
package struct SignInCertificate: Hashable, Sendable {
    /// As in ``CertificateSelection``.
    package var serial: String
    package var issuedAt: Timestamp
    package var expiresAt: Timestamp

    package init(serial: String, issuedAt: Timestamp, expiresAt: Timestamp) {
        self.serial = serial
        self.issuedAt = issuedAt
        self.expiresAt = expiresAt
    }
}

/// Ends one sign-in and begins another, atomically.
package struct SignInChange: Hashable, Sendable {
    /// The hash of the sign-in that ends; empty for none.
    ///
    /// The change fails if it does not exist, so a link opens at most one session.
    package var ends: String
    package var begins: SignIn?

    package init(ends: String = "", begins: SignIn? = nil) {
        self.ends = ends
        self.begins = begins
    }
}
