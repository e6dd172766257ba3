internal import BanderaCrypto
package import BanderaValues
internal import WebClient

/// A person whom a provider has authenticated.
package struct ProviderIdentity: Equatable, Sendable {
    /// The value of the configured claim, in ASCII.
    package let name: String
    /// Whether the name is an e-mail address, or a login name in that form, whose letter case can vary.
    package let isLoginAddress: Bool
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

    /// Validates the claims about the token itself; the caller has checked the signature.
    func validate(for settings: ProviderSettings, nonce: String, now: Timestamp) throws(OpenIDError)
    {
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
    }

    /// Whether the token has all that names a member; many providers leave that to UserInfo.
    func hasName(for settings: ProviderSettings) -> Bool {
        guard self.claims.text(settings.claim) != nil else { return false }
        return settings.claim != "email" || settings.assumesVerifiedEmail
            || self.claims.isEmailVerified != nil
    }

    /// The person of a valid token.
    ///
    /// - Parameter userInfo: replaces the token as the source of the name and of its verification.
    func identity(
        for settings: ProviderSettings,
        userInfo: ProviderDocument? = nil,
        now: Timestamp
    ) throws(OpenIDError) -> ProviderIdentity {
        if let userInfo, userInfo.text("sub") == nil || userInfo["sub"] != self.claims["sub"] {
            throw OpenIDError("UserInfo must be JSON with the same claim sub as the ID token")
        }
        let name = try (userInfo ?? self.claims).memberName(for: settings)
        return ProviderIdentity(
            name: name,
            isLoginAddress: ["email", "preferred_username", "upn"].contains(settings.claim)
                && name.contains("@"),
            authenticatedAt: self.claims.moment("auth_time").map { min(now, $0) }
                ?? (settings.assumesRecentSignIn ? now : nil),
            provider: settings.fingerprint
        )
    }
}

extension ProviderDocument {
    /// `nil` if the provider does not say; Microsoft Entra ID has only the optional claim `xms_edov`.
    fileprivate var isEmailVerified: Bool? {
        let accepted: [Value] = [.bool(true), .string("true"), .string("1")]
        return [self["email_verified"], self["xms_edov"]].first { $0 != .null }.map {
            accepted.contains($0)
        }
    }

    fileprivate func memberName(for settings: ProviderSettings) throws(OpenIDError) -> String {
        // Some other characters compare as equal to ASCII letters.
        guard let name = self.text(settings.claim), !name.isEmpty,
            name.utf8.allSatisfy({ $0 < 0x80 })
        else {
            throw OpenIDError(
                "the claim \(settings.claim) is missing or not ASCII; add it at the provider, or set another claim"
            )
        }
        guard settings.claim == "email" else { return name }
        if self.isEmailVerified == false {
            throw OpenIDError(
                "the person's email address is not verified; verify it at the provider"
            )
        }
        guard self.isEmailVerified == true || settings.assumesVerifiedEmail else {
            throw OpenIDError(
                "the provider sends neither email_verified nor xms_edov; add one, or set "
                    + "assume_verified_email if users cannot edit their addresses"
            )
        }
        return name.lowercased()
    }
}
