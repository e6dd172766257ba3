internal import BanderaCrypto
package import BanderaValues
internal import WebClient

/// A person whom a provider has authenticated.
package struct ProviderIdentity: Equatable, Sendable {
    /// The value of the configured claim, in ASCII.
    package let name: String
    /// When the person last presented a credential to the provider; `nil` if unknown.
    package let authenticatedAt: Timestamp?
    /// The fingerprint of the provider.
    package let provider: String
}

/// An ID token, validated as in OpenID Connect Core 1.0, section 3.1.3.7.
struct IDToken {
    /// How far the provider's clock may differ from the cluster's.
    private static let skewMilliseconds: Int64 = 60_000
    /// Keys that are tried for one token.
    private static let keysMax = 8

    private let header: ProviderDocument
    private let claims: ProviderDocument
    private let signed: [UInt8]
    private let signature: [UInt8]

    init(_ text: String) throws(OpenIDError) {
        let texts = text.split(separator: ".", omittingEmptySubsequences: false)
        let parts = texts.compactMap { Base64Address.decode(String($0)) }
        guard texts.count == 3, parts.count == 3 else {
            throw OpenIDError("the ID token is missing or malformed")
        }
        self.header = ProviderDocument(parts[0])
        self.claims = ProviderDocument(parts[1])
        self.signed = Array("\(texts[0]).\(texts[1])".utf8)
        self.signature = parts[2]
    }

    /// Whether a key of a JSON Web Key Set has signed the token, with RS256 or ES256.
    func isSigned(by keys: ProviderDocument) -> Bool {
        guard let algorithm = self.header.text("alg"), self.header["crit"] == .null else {
            return false
        }
        let id = self.header.text("kid")
        return keys.list("keys").map { ProviderDocument(value: $0) }
            .filter { id == nil || $0.text("kid") == id }
            .compactMap { $0.key(for: algorithm) }
            .prefix(Self.keysMax)
            .contains { $0.verifies(self.signature, of: self.signed) }
    }

    /// Validates the claims; the caller has checked the signature.
    func identity(
        for settings: ProviderSettings,
        nonce: String,
        now: Timestamp
    ) throws(OpenIDError) -> ProviderIdentity {
        func require(_ claim: String, _ holds: Bool) throws(OpenIDError) {
            guard holds else {
                throw OpenIDError("the ID token's claim \(claim) is missing or wrong")
            }
        }
        let claims = self.claims
        let audience = claims.list("aud")
        let client = Value.string(settings.clientID)
        let latest = now.advanced(by: Self.skewMilliseconds)
        let earliest = now.advanced(by: -Self.skewMilliseconds)
        try require("iss", claims["iss"] == .string(settings.issuer.text))
        try require("aud", audience.contains(client))
        try require("azp", claims["azp"] == .null ? audience.count == 1 : claims["azp"] == client)
        try require("nonce", claims["nonce"] == .string(nonce))
        try require("exp", claims.moment("exp").map { $0 > earliest } ?? false)
        try require("iat", claims.moment("iat").map { $0 <= latest } ?? false)
        try require("nbf", claims.moment("nbf").map { $0 <= latest } ?? true)
        let name = claims.text(settings.claim) ?? ""
        // Some other characters compare as equal to ASCII letters.
        try require(settings.claim, !name.isEmpty && name.utf8.allSatisfy { $0 < 0x80 })
        let isEmail = settings.claim == "email"
        let isVerified = [.bool(true), .string("true")].contains(claims["email_verified"])
        try require("email_verified", isVerified || !isEmail)
        return ProviderIdentity(
            name: isEmail ? name.lowercased() : name,
            authenticatedAt: claims.moment("auth_time").map { min(now, $0) }
                ?? (settings.assumesRecentSignIn ? now : nil),
            provider: settings.fingerprint
        )
    }
}
