internal import Accounts
internal import BanderaCrypto
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Service
internal import Views

/// Signs people in and out.
struct SignInRoute {
    let request: WebRequest
    let visit: PanelVisit
    let backend: any PanelBackend

    /// The answer to a request without a valid session.
    static func redirect(from request: WebRequest) -> WebResponse {
        .redirect(
            to: ReturnAddress(address: request.verb == "GET" ? request.address : nil).signIn()
        )
    }

    /// The response at a path below the root; `nil` if the path is another one's.
    func response(at path: [String]) async throws -> WebResponse? {
        guard path.first == "sign-in" || path.first == "sign-out" else {
            try await self.catchUp(with: self.visit[.session])
            return nil
        }
        guard self.request.body.count <= PanelLimits.signInFormBytesMax else {
            return await self.page().form(.wrongToken)
        }
        let form = try PanelForm(self.request)
        do {
            return try await self.step(at: path, form)
        } catch let problem as SignInProblem {
            return await self.page().form(problem)
        } catch let status as Status where status.code == .resourceExhausted {
            return await self.page().form(.tooFrequent)
        } catch let status as Status where status.code == .aborted {
            return await self.page().form(.concurrent)
        } catch let status as Status {
            return await self.page().form(
                status.detail?.reason == .formatLevel ? .upgrading : .unavailable
            )
        }
    }

    private func step(at path: [String], _ form: PanelForm) async throws -> WebResponse? {
        if path.starts(with: ["sign-in", "setup"]) {
            let step = path.dropFirst(2).joined(separator: "/")
            return try await AccountSetup(self, form).response(to: step)
        }
        if path.starts(with: TerminalKey.path) {
            return try await TerminalSignIn(route: self, form: form).response(
                to: Array(path.dropFirst(TerminalKey.path.count))
            )
        }
        let (provider, account) = (
            ProviderSignIn(route: self), AccountSignIn(route: self, form: form)
        )
        return switch (self.request.verb, path) {
        case ("GET", ["sign-in"]): await self.page().form()
        case ("POST", ["sign-in"]): try await self.signIn(token: form["token"])
        case ("POST", ["sign-in", "options"]): try await account.passkeyOptions()
        case ("POST", ["sign-in", "passkey"]): try await account.passkey()
        case ("POST", ["sign-in", "password"]): try await account.password()
        case ("GET", ["sign-in", "passkey"]), ("GET", ["sign-in", "password"]):
            await self.page().form()
        case ("GET", ["sign-in", "link"]): try await self.offer(link: self.parameter("code"))
        case ("POST", ["sign-in", "link"]): try await self.signIn(link: form["code"])
        case ("GET", ["sign-in", "sso"]): try await provider.begin()
        case ("GET", ["sign-in", "sso", path.last ?? ""]): try await provider.finish(path[2])
        case ("GET", ["sign-in", "renewed"]): await self.page().renewed
        case ("POST", ["sign-out"]): await self.signOut()
        default: nil
        }
    }

    func parameter(_ name: String) -> String { self.request.address.parameter(name) ?? "" }

    /// The form of the request, to show its fields again.
    var typed: PanelForm {
        let isSmall = self.request.body.count <= PanelLimits.signInFormBytesMax
        return (isSmall ? try? PanelForm(self.request) : nil) ?? PanelForm([PanelForm.Field]())
    }

    var next: ReturnAddress { ReturnAddress(self.parameter("next")) }

    func page() async -> SignInPage { SignInPage(self, await self.backend.state().view) }

    /// Another node may have issued a secret that this node has not applied yet.
    private func catchUp(with text: String) async throws(Status) {
        guard let secret = SignInSecret(text),
            await self.backend.state().view.applied < secret.revision
        else { return }
        try await self.backend.catchUp()
    }

    // MARK: Tokens and links

    private func signIn(token: String) async throws -> WebResponse {
        let hash = SHA256.hex(Array(token.utf8))
        try await self.backend.catchUp()
        let state = await self.backend.state().view
        let caller = try? state.caller(with: Credentials(tokenHash: hash))
        guard let caller, caller.authority.role.isHuman, caller.authority.scopes.isEmpty else {
            self.backend.countDenied(
                caller?.actor ?? "anonymous",
                in: caller?.authority.organization ?? ""
            )
            throw caller == nil ? SignInProblem.wrongToken : .applicationToken
        }
        return try await self.open(next: self.next) {
            SignIn($0, of: caller, tokenHash: hash, now: state.now)
        }
    }

    /// Only shows a button: previews in chats and mail scanners fetch links, but send no forms.
    private func offer(link code: String) async throws -> WebResponse {
        try await self.page().offer(code, of: self.link(code))
    }

    private func signIn(link code: String) async throws -> WebResponse {
        let link = try await self.link(code)
        let now = await self.backend.state().view.now
        do {
            return try await self.open(using: link.sha256, next: self.next) {
                link.session($0, now: now)
            }
        } catch {
            // Another browser was faster.
            if error.code == .notFound { throw SignInProblem.deadLink }
            throw error
        }
    }

    private func link(_ code: String) async throws -> SignIn {
        try await self.catchUp(with: code)
        guard let link = await self.backend.state().view.link(secret: code)
        else { throw SignInProblem.deadLink }
        return link
    }

    // MARK: Sessions

    /// Stores a session with a new secret, in place of the browser's previous one.
    ///
    /// - Parameter link: the hash of the one-time link that this uses up.
    func open(
        using link: String = "",
        next: ReturnAddress,
        _ session: (SignInSecret) -> SignIn
    ) async throws(Status) -> WebResponse {
        var secret = SignInSecret()
        secret.revision = try await self.backend.commit(
            SignInChange(ends: link, begins: session(secret))
        )
        try? await self.endSession()
        let seconds = SignIn.sessionMilliseconds / 1_000
        return .redirect(to: next.link, [self.visit.set(.session, secret.text, seconds: seconds)])
    }

    private func signOut() async -> WebResponse {
        var response = WebResponse.redirect(to: PanelAddress.signIn)
        do {
            try await self.endSession()
        } catch {
            if error.code != .notFound { response = await self.page().form(.notSignedOut) }
        }
        response.headers.append(self.visit.set(.session, ""))
        return response
    }

    private func endSession() async throws(Status) {
        try await self.catchUp(with: self.visit[.session])
        guard let session = await self.backend.state().view.signIn(secret: self.visit[.session])
        else { return }
        _ = try await self.backend.commit(SignInChange(ends: session.sha256))
    }
}

extension AnonymousView {
    /// The organization whose own host a request names.
    func organization(hosting request: WebRequest) -> Organization? {
        self.organization(atHost: (request.header("host") ?? "").prefix { $0 != ":" }.lowercased())
    }
}
