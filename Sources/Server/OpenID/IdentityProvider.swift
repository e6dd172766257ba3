package import BanderaValues
internal import Synchronization
internal import WebClient

/// The client of one OpenID Connect provider: the authorization code flow with PKCE.
package final class IdentityProvider: Sendable {
    /// How long the discovery document is cached.
    private static let cacheMilliseconds: Int64 = 10 * 60_000

    private let settings: ProviderSettings
    private let client: WebClient
    private let cache = Mutex<(discovery: ProviderDocument, until: Timestamp)?>(nil)

    package init(_ settings: ProviderSettings) {
        self.settings = settings
        self.client = WebClient(authorityPath: settings.authorityPath)
    }

    /// The provider's page where the person signs in.
    ///
    /// - Parameter maxAgeSeconds: the provider asks for credentials if its own session is older.
    package func authorizationURL(
        for attempt: AuthorizationAttempt,
        maxAgeSeconds: Int64,
        now: Timestamp
    ) async throws(OpenIDError) -> String {
        let url = try self.endpoint("authorization_endpoint", in: await self.discovery(now: now))
            .text
        var fields = [
            ("response_type", "code"), ("scope", "openid email profile"),
            ("client_id", self.settings.clientID), ("redirect_uri", attempt.redirectURI),
            ("state", attempt.state), ("nonce", attempt.nonce),
            ("code_challenge", attempt.challenge), ("code_challenge_method", "S256"),
            ("max_age", String(maxAgeSeconds)),
        ]
        if maxAgeSeconds == 0 { fields.append(("prompt", "login")) }
        return url + (url.contains("?") ? "&" : "?") + Self.form(fields)
    }

    /// Exchanges the code for an ID token, and validates it.
    ///
    /// Fetches the provider's keys each time, so a key rotation takes effect at once.
    package func identity(
        code: String,
        of attempt: AuthorizationAttempt,
        now: Timestamp
    ) async throws(OpenIDError) -> ProviderIdentity {
        let discovery = try await self.discovery(now: now)
        let tokens = try await self.fetch(self.exchange(code, attempt, discovery))
        let token = try IDToken(tokens.text("id_token") ?? "")
        let keys = try await self.fetch(OutgoingRequest(self.endpoint("jwks_uri", in: discovery)))
        guard token.isSigned(by: keys) else {
            throw OpenIDError("the ID token has no valid RS256 or ES256 signature")
        }
        try token.validate(for: self.settings, nonce: attempt.nonce, now: now)
        var userInfo: ProviderDocument?
        if !token.hasName(for: self.settings), discovery.text("userinfo_endpoint") != nil {
            userInfo = try await self.fetch(self.userInfoRequest(tokens, discovery))
        }
        return try token.identity(for: self.settings, userInfo: userInfo, now: now)
    }

    private func userInfoRequest(
        _ tokens: ProviderDocument,
        _ discovery: ProviderDocument
    ) throws(OpenIDError) -> OutgoingRequest {
        guard let token = tokens.text("access_token"),
            token.utf8.allSatisfy({ (0x20...0x7E).contains($0) })
        else { throw OpenIDError("the access token for UserInfo is missing or malformed") }
        var request = OutgoingRequest(try self.endpoint("userinfo_endpoint", in: discovery))
        request.headers = [("Authorization", "Bearer \(token)"), ("Accept", "application/json")]
        return request
    }

    private func exchange(
        _ code: String,
        _ attempt: AuthorizationAttempt,
        _ discovery: ProviderDocument
    ) throws(OpenIDError) -> OutgoingRequest {
        var request = OutgoingRequest(try self.endpoint("token_endpoint", in: discovery))
        var fields = [
            ("grant_type", "authorization_code"), ("code", code),
            ("redirect_uri", attempt.redirectURI), ("code_verifier", attempt.verifier),
        ]
        let methods = discovery.list("token_endpoint_auth_methods_supported")
        let id = self.settings.clientID
        switch self.settings.clientSecret {
        case let secret? where methods.isEmpty || methods.contains(.string("client_secret_basic")):
            request.credentials = (WebAddress.encode(id), WebAddress.encode(secret))
        case let secret?: fields += [("client_id", id), ("client_secret", secret)]
        case nil: fields.append(("client_id", id))
        }
        request.body = Self.form(fields)
        return request
    }

    private func discovery(now: Timestamp) async throws(OpenIDError) -> ProviderDocument {
        if let cached = self.cache.withLock({ $0 }), now < cached.until { return cached.discovery }
        let issuer = self.settings.issuer.text
        let base = issuer.hasSuffix("/") ? issuer : issuer + "/"
        guard let url = RemoteURL(base + ".well-known/openid-configuration") else {
            throw OpenIDError("the issuer's URL is too long")
        }
        let discovery = try await self.fetch(OutgoingRequest(url))
        guard discovery["issuer"] == .string(issuer) else {
            throw OpenIDError(
                "\(url.text) does not name the issuer \(issuer); compare them exactly"
            )
        }
        self.cache.withLock { $0 = (discovery, now.advanced(by: Self.cacheMilliseconds)) }
        return discovery
    }

    private func endpoint(
        _ name: String,
        in discovery: ProviderDocument
    ) throws(OpenIDError) -> RemoteURL {
        guard let url = discovery.text(name).flatMap({ RemoteURL($0) }),
            !url.isPlain || self.settings.issuer.isPlain
        else { throw OpenIDError("the provider's \(name) is not an HTTPS URL") }
        return url
    }

    private func fetch(_ request: OutgoingRequest) async throws(OpenIDError) -> ProviderDocument {
        let response: IncomingResponse
        do {
            response = try await self.client.send(request)
        } catch {
            throw OpenIDError("\(request.url.text): \(error.message)")
        }
        let document = ProviderDocument(response.body)
        guard response.status == 200 else {
            let code = WebAddress.encode(String((document.text("error") ?? "").prefix(64)))
            throw OpenIDError("\(request.url.text) answered \(response.status) \(code)")
        }
        return document
    }

    private static func form(_ fields: [(String, String)]) -> String {
        fields.map { "\($0)=\(WebAddress.encode($1))" }.joined(separator: "&")
    }
}
