internal import Accounts
internal import BanderaCrypto
internal import FlagStore
internal import Flags
internal import Gateway
internal import OpenID
internal import Service
internal import Views

/// Single sign-on: sends the browser to an organization's identity provider, and takes it back.
struct ProviderSignIn {
    let route: SignInRoute

    private var backend: any PanelBackend { self.route.backend }

    /// A cookie keeps the seed of the attempt and the return address.
    func begin() async throws -> WebResponse {
        let organization = self.route.parameter("organization").trimmed.lowercased()
        let attempt = self.attempt(at: organization)
        let next = self.route.next
        let age = next == .renewal ? 0 : SignIn.sessionMilliseconds / 1_000
        let url = try await self.ask(organization) { provider, now in
            try await provider.authorizationURL(for: attempt, maxAgeSeconds: age, now: now)
        }
        var response = await self.route.page().leaving(for: url)
        let cookie = "\(attempt.seed).\(Base64Address.encode(Array(next.link.utf8)))"
        response.headers.append(
            self.route.visit.set(.attempt, cookie, seconds: PanelLimits.signInAttemptSeconds)
        )
        return response
    }

    /// The provider only authenticates: the person must already be a member.
    func finish(_ organization: String) async throws -> WebResponse {
        let cookie = self.route.visit[.attempt].split(separator: ".").map(String.init)
        let attempt = self.attempt(at: organization, seed: cookie.first)
        guard cookie.count == 2, self.route.parameter("state") == attempt.state else {
            throw self.route.parameter("error").isEmpty ? SignInProblem.staleAttempt : .declined
        }
        let code = self.route.parameter("code")
        guard !code.isEmpty else { throw SignInProblem.declined }
        let identity = try await self.ask(organization) { provider, now in
            try await provider.identity(code: code, of: attempt, now: now)
        }
        let state = await self.backend.state().view
        guard
            let caller = state.caller(
                providerMember: identity.name,
                isAddress: identity.isLoginAddress,
                of: organization
            )
        else {
            self.backend.countDenied("anonymous", in: organization)
            throw SignInProblem.noMember(identity.name)
        }
        let next = ReturnAddress(
            Base64Address.decode(cookie[1]).map { String(decoding: $0, as: UTF8.self) }
        )
        guard next != .renewal || identity.authenticatedAt != nil else {
            let error = OpenIDError("the ID token has no auth_time; see assume_recent_sign_in")
            self.backend.log(error, of: organization)
            throw SignInProblem.providerFailed
        }
        // A member who needs no other credential must not leave a valid link behind.
        if var account = state.account(of: caller.actor), account.credentials.isEmpty,
            account.invitation?.state(at: state.now) == .open
        {
            let event = account.accept()
            try await self.backend.commit(account.change(event), as: caller)
        }
        var response = try await self.route.open(next: next) { secret in
            var session = SignIn(secret, of: caller, tokenHash: identity.provider, now: state.now)
            session.authenticatedAt = identity.authenticatedAt ?? Timestamp(milliseconds: 0)
            return session
        }
        response.headers += [
            self.route.visit.set(.attempt, ""), self.route.visit.set(.provider, organization),
        ]
        return response
    }

    private func attempt(at organization: String, seed: String? = nil) -> AuthorizationAttempt {
        let origin = RequestOrigin(self.route.request, self.backend.settings).text
        return AuthorizationAttempt(
            seed: seed,
            redirectURI: origin + PanelAddress.link(["sign-in", "sso", organization])
        )
    }

    private func ask<Answer>(
        _ organization: String,
        _ question: (IdentityProvider, Timestamp) async throws -> Answer
    ) async throws -> Answer {
        guard let provider = self.backend.settings.providers[organization] else {
            throw SignInProblem.noProvider
        }
        do {
            return try await question(provider, await self.backend.state().view.now)
        } catch let error as OpenIDError {
            self.backend.log(error, of: organization)
            throw SignInProblem.providerFailed
        }
    }
}
