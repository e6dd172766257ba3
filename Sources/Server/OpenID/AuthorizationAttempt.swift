internal import BanderaCrypto

/// One run of the authorization code flow.
///
/// The state, the nonce and the PKCE verifier derive from one seed, which the browser keeps in a cookie.
/// Any node can therefore finish an attempt, and anonymous visitors store nothing in the cluster.
package struct AuthorizationAttempt: Sendable {
    package let seed: String
    /// Where the provider sends the browser back.
    ///
    /// Each provider has its own, so that a code never goes to another one (RFC 9700, section 4.4.2).
    let redirectURI: String

    /// - Parameter seed: `nil` begins a new attempt.
    package init(seed: String? = nil, redirectURI: String) {
        self.seed = seed ?? Base64Address.random()
        self.redirectURI = redirectURI
    }

    package var state: String { self.derive("state") }
    var nonce: String { self.derive("nonce") }
    var verifier: String { self.derive("verifier") }
    var challenge: String { Self.digest(self.verifier) }

    private func derive(_ purpose: String) -> String {
        Self.digest("\(purpose) \(self.redirectURI) \(self.seed)")
    }

    /// The method S256 of RFC 7636.
    static func digest(_ text: String) -> String {
        let digest = SHA256.digest(Array(text.utf8).span)
        return Base64Address.encode(digest.indices.map { digest[$0] })
    }
}
