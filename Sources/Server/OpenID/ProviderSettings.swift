internal import BanderaCrypto
internal import Flags
package import WebClient

/// The identity provider of one organization, as the node's configuration names it.
package struct ProviderSettings: Hashable, Sendable {
    package let organization: String
    package let issuer: RemoteURL
    package let clientID: String
    /// `nil` for a public client.
    package var clientSecret: String?
    /// The claim that holds the member's name.
    package var claim = "email"
    /// A PEM file with the provider's certificate authority; `nil` uses the system's.
    package var authorityPath: String?
    /// Whether an ID token without `auth_time` counts as a new authentication.
    package var assumesRecentSignIn = false
    /// Whether an email address counts as verified if the provider does not say whether it is.
    package var assumesVerifiedEmail = false

    package init(organization: String, issuer: RemoteURL, clientID: String) {
        self.organization = organization
        self.issuer = issuer
        self.clientID = clientID
    }

    /// Binds a session to the issuer and the client ID.
    package var fingerprint: String {
        SignIn.providerPrefix + SHA256.hex(Array("\(self.issuer.text)\n\(self.clientID)".utf8))
    }
}

/// Why a sign-in through a provider failed; the message is for the node's log.
package struct OpenIDError: Error, Equatable {
    package let message: String

    package init(_ message: String) { self.message = message }
}
