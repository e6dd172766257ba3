internal import Accounts
internal import BanderaCrypto
internal import BanderaWire
internal import Flags
internal import Gateway
internal import Service
internal import Views

/// Makes, changes and removes a person's credentials: with an invitation, or after a recent sign-in.
struct AccountSetup {
    let account: Account
    /// The code of the invitation; empty with a session.
    let code: String
    let view: AnonymousView
    private let route: SignInRoute
    private let form: PanelForm
    private let session: (signIn: SignIn, caller: Caller)?

    private var backend: any PanelBackend { self.route.backend }

    init(_ route: SignInRoute, _ form: PanelForm) async throws {
        let view = try await route.currentView()
        (self.route, self.form, self.view) = (route, form, view)
        self.code = route.request.verb == "GET" ? route.parameter("code") : form["code"]
        guard self.code.isEmpty else {
            let account = view.account(invitedWith: self.code)
            let state = account?.invitation?.state(at: view.now)
            guard let account, state == .open else {
                if account == nil { route.backend.countDenied("anonymous", in: "") }
                throw SignInProblem.deadInvitation(state)
            }
            (self.account, self.session) = (account, nil)
            return
        }
        guard let caller = try? view.caller(with: route.visit.credentials),
            let signIn = view.signIn(secret: route.visit[.session]), view.now < signIn.recentUntil
        else { throw SignInProblem.notRecent }
        guard signIn.managesAccount, let account = view.account(of: caller.actor) else {
            throw SignInProblem.needsInvitation
        }
        (self.account, self.session) = (account, (signIn, caller))
    }

    /// The response to a step below `sign-in/setup`; `nil` if there is no such step.
    ///
    /// `GET` changes nothing: previews in chats and mail scanners fetch links.
    func response(to step: String) async throws -> WebResponse? {
        let page = SignInPage(self.route, self.view)
        // An invitation must not serve to test guesses of the password that it replaces.
        if step == "change", self.session == nil { return nil }
        // A phone can reload the page while its authenticator app is in front.
        let owner = SHA256.hex(Array("\(self.account.actor) \(self.code)".utf8)) + "."
        let cookie = self.route.visit[.enrollment]
        let kept = cookie.hasPrefix(owner) ? String(cookie.dropFirst(owner.count)) : ""
        let totp =
            [self.form["seed"], kept].lazy.compactMap(Base64Address.decode).compactMap {
                TOTP(seed: $0)
            }.first ?? TOTP()
        do {
            switch (self.route.request.verb, step) {
            case ("GET", ""):
                var response = page.setup(self, totp)
                let value = owner + Base64Address.encode(totp.seed)
                response.headers.append(
                    self.route.visit.set(.enrollment, value, seconds: PanelLimits.enrollmentSeconds)
                )
                return response
            case ("GET", "change"): return page.passwordChange(self)
            case ("POST", "options"): return try await self.passkeyOptions()
            case ("POST", "passkey"): return try await self.addPasskey()
            case ("POST", "password"):
                var response = try await self.setPassword(totp)
                response.headers.append(self.route.visit.set(.enrollment, ""))
                return response
            case ("POST", "change"): return try await self.changePassword()
            case ("POST", "remove"): return try await self.remove()
            default: return nil
            }
        } catch let problem as SignInProblem {
            return step == "change"
                ? page.passwordChange(self, problem) : page.setup(self, totp, problem)
        }
    }

    /// The passkeys that stay beside a new one; those of an operator's ended identities do not.
    private var keptPasskeys: [AccountCredential] {
        self.session == nil
            ? []
            : self.account.passkeys.filter { self.view.caller(of: $0, of: self.account) != nil }
    }

    /// The options of `navigator.credentials.create`.
    private func passkeyOptions() async throws -> WebResponse {
        let party = try await self.route.relyingParty()
        let name = self.account.qualifiedName
        let algorithms = [-7, -257].map {
            Value.document(["type": "public-key", "alg": .whole($0)])
        }
        // An operator with a new certificate must be able to use the same device again.
        let known = self.keptPasskeys.filter { passkey in
            self.session.map { passkey.isBound(to: $0.signIn, of: self.account) } == true
        }.map {
            Value.document(["type": "public-key", "id": .string($0.passkeyID)])
        }
        return .json([
            "challenge": .string(try party.challenge(for: self.account)),
            "rp": .document(["id": .string(party.host), "name": "Bandera"]),
            "user": .document([
                "id": .string(Base64Address.encode(Array(party.handle(of: self.account).utf8))),
                "name": .string(name), "displayName": .string(name),
            ]),
            "pubKeyCredParams": .array(algorithms), "excludeCredentials": .array(known),
            "authenticatorSelection": .document([
                "residentKey": "required", "requireResidentKey": true,
                "userVerification": "required",
            ]),
            "attestation": "none", "timeout": .whole(RelyingParty.challengeMilliseconds),
        ])
    }

    private func addPasskey() async throws -> WebResponse {
        guard self.keptPasskeys.count < Account.passkeysMax else {
            throw SignInProblem.tooManyPasskeys
        }
        let party = try await self.route.relyingParty()
        var account = self.account
        guard var passkey = party.register(self.form.passkeyResponse, for: &account) else {
            throw SignInProblem.passkeyNotSaved
        }
        let label = self.form["label"].unicodeScalars.filter {
            $0.properties.generalCategory != .control
        }
        passkey.label = String(
            String.UnicodeScalarView(label.prefix(PanelLimits.passkeyLabelLettersMax))
        )
        try await self.backend.commit(party.indexing(account), as: nil)
        return try await self.save(passkey, in: account)
    }

    private func setPassword(_ totp: TOTP) async throws -> WebResponse {
        let password = try self.newPassword()
        guard let step = totp.step(of: self.form["otp"], atMilliseconds: self.view.now.milliseconds)
        else { throw SignInProblem.wrongCode }
        return try await self.save(password, seed: totp.seed, step: step)
    }

    /// Keeps the authenticator app.
    private func changePassword() async throws -> WebResponse {
        let password = try self.newPassword()
        let signIn = AccountSignIn(route: self.route, form: self.form)
        let name = "\(self.account.organization)/\(self.account.name.lowercased())"
        let opened = try await signIn.checkPassword(of: self.account, named: name, self.view) {
            $0.open(with: $1)
        }
        guard let opened else {
            throw signIn.denial(.wrongCurrentPassword, of: self.account)
        }
        return try await self.save(password, seed: opened.seed, step: opened.step)
    }

    private func remove() async throws -> WebResponse {
        var account = self.account
        guard let session = self.session,
            let credential = account.credentials.first(where: { $0.id == self.form["id"] })
        else { return .redirect(to: self.route.next.link) }
        guard account.credentials.count > 1 || account.organization.isEmpty else {
            throw SignInProblem.lastCredential
        }
        account.remove(credential)
        let event: Account.Event = credential.kind == .passkey ? .passkeyRemoved : .passwordRemoved
        try await self.backend.commit(account.change(event), as: session.caller)
        return .redirect(to: self.route.next.link)
    }

    private func newPassword() throws(SignInProblem) -> Password {
        let password = self.form.password("new_password")
        guard password.isAcceptable(name: self.account.name) else { throw .weakPassword }
        guard self.form.all("new_password") == self.form.all("repeated") else {
            throw .differentPasswords
        }
        return password
    }

    private func save(_ password: Password, seed: [UInt8], step: Int64) async throws -> WebResponse
    {
        var credential = AccountCredential(.password, now: self.view.now)
        let key = try await self.backend.key(from: password, salt: credential.id)
        try credential.seal(seed, with: key, step: step)
        return try await self.save(credential, in: self.account)
    }

    /// Stores a credential, and signs in with it.
    private func save(
        _ credential: AccountCredential,
        in account: Account
    ) async throws -> WebResponse {
        var (credential, account) = (credential, account)
        var event: Account.Event = credential.kind == .passkey ? .passkeyAdded : .passwordSet
        if let session = self.session {
            credential.bind(to: session.signIn, of: account)
            for old in account.credentials where self.view.caller(of: old, of: account) == nil {
                account.remove(old)
            }
        } else {
            event = account.accept()
        }
        account.keep(credential)
        guard let caller = self.view.caller(of: credential, of: account) else {
            throw SignInProblem.identityEnded
        }
        try await self.backend.commit(account.change(event), as: self.session?.caller ?? caller)
        // Sessions of the replaced credentials have ended with them, but not those of tokens and providers.
        for hash in self.session == nil ? self.view.signIns(of: account) : [] {
            _ = try? await self.backend.commit(SignInChange(ends: hash))
        }
        return try await self.route.open(with: credential, of: caller, now: self.view.now)
    }
}

extension Account {
    /// The name in an authenticator, which may hold several accounts of one cluster.
    var qualifiedName: String {
        self.organization.isEmpty ? self.name : "\(self.name) (\(self.organization))"
    }
}
