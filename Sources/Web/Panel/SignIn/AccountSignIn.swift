internal import Accounts
internal import BanderaCrypto
internal import BanderaWire
internal import Flags
internal import Gateway
internal import Service
internal import Views

/// Signing in with a passkey, or with a password and a code.
struct AccountSignIn {
    let route: SignInRoute
    let form: PanelForm

    private var backend: any PanelBackend { self.route.backend }

    /// The options of `navigator.credentials.get`.
    func passkeyOptions() async throws -> WebResponse {
        let party = try await self.route.relyingParty()
        return .json([
            "challenge": .string(try party.challenge(for: nil)), "rpId": .string(party.host),
            "userVerification": "required", "timeout": .whole(RelyingParty.challengeMilliseconds),
        ])
    }

    /// Nobody can guess a signature, so failures cause no delay.
    func passkey() async throws -> WebResponse {
        let view = try await self.route.currentView()
        let party = try await self.route.relyingParty()
        let handle = String(
            decoding: Base64Address.decode(self.form["handle"]) ?? [],
            as: UTF8.self
        )
        let claimed = view.account(withHandle: handle)
        guard var account = claimed,
            let passkey = party.authenticate(
                self.form.passkeyResponse,
                by: self.form["id"],
                of: &account
            )
        else { throw self.denial(.wrongPasskey, of: claimed) }
        return try await self.open(account, with: passkey, view)
    }

    func password() async throws -> WebResponse {
        let view = try await self.route.currentView()
        let organization = self.form["organization"].lowercased()
        let account = view.account(named: self.form["username"], of: organization)
        let name = "\(organization)/\(self.form["username"].lowercased())"
        let password = try await self.checkPassword(of: account, named: name, view) { stored, key in
            stored.using(key: key, code: self.form["otp"], now: view.now)
        }
        guard let account, let password else { throw self.denial(.wrongPassword, of: account) }
        return try await self.open(account, with: password, view)
    }

    /// Derives the key of the field `password`, at the same cost whether the account exists or not.
    ///
    /// - Returns: the result of `check`; `nil` counts as a failed guess.
    func checkPassword<Found>(
        of account: Account?,
        named name: String,
        _ view: AnonymousView,
        check: (AccountCredential, String) -> Found?
    ) async throws -> Found? {
        let stored = account?.password ?? AccountCredential(.password, now: view.now)
        let mark = self.route.visit[.browser]
        let subjects: [GuessLimit.Subject] =
            account != nil
                && SHA256.hex(Array(mark.utf8)) == SHA256.hex(Array(stored.browserMark.utf8))
            ? [.browsers(stored.id)]
            : [.account(SHA256.hex(Array(name.utf8))), .source(await self.source())]
        let wait = self.backend.guesses.admit(subjects, now: view.now)
        guard wait == 0 else {
            throw self.denial(.delayed(seconds: (wait + 999) / 1_000), of: account)
        }
        let key: String
        do {
            key = try await self.backend.key(from: self.form.password("password"), salt: stored.id)
        } catch {
            self.backend.guesses.cancel(subjects)
            throw error
        }
        guard let found = check(stored, key) else { return nil }
        self.backend.guesses.forgive(subjects)
        return found
    }

    /// Counts a failure for the audit log.
    func denial(_ problem: SignInProblem, of account: Account?) -> SignInProblem {
        self.backend.countDenied(account?.actor ?? "anonymous", in: account?.organization ?? "")
        return problem
    }

    /// Stores the used challenge or code first: of two concurrent requests, only one can.
    private func open(
        _ account: Account,
        with credential: AccountCredential,
        _ view: AnonymousView
    ) async throws -> WebResponse {
        guard let caller = view.caller(of: credential, of: account) else {
            throw self.denial(.identityEnded, of: account)
        }
        var account = account
        account.keep(credential)
        try await self.backend.commit(account.change(nil), as: nil)
        return try await self.route.open(with: credential, of: caller, now: view.now)
    }

    /// The visitor's address; for IPv6, its network.
    private func source() async -> String {
        let address = await self.backend.clientAddress()
        // `::` can stand within the network's part.
        let groups = address.split(separator: ":", omittingEmptySubsequences: false)
        if let version4 = groups.first(where: { $0.contains(".") }) { return String(version4) }
        return groups.prefix(4).prefix(while: { !$0.isEmpty }).joined(separator: ":")
    }
}

extension SignInRoute {
    /// The state with everything that the cluster has committed.
    func currentView() async throws(Status) -> AnonymousView {
        try await self.backend.catchUp()
        return await self.backend.state().view
    }

    /// The first passkey ceremony of a cluster creates its key.
    func relyingParty() async throws -> RelyingParty {
        let origin = self.visit.origin
        guard origin.passkeyObstacle == nil else { throw SignInProblem.wrongPasskey }
        let find = { (view: AnonymousView) in
            view.relyingParty(origin: origin.text, host: origin.host)
        }
        if let party = find(await self.backend.state().view) { return party }
        do {
            try await self.backend.commit(RelyingParty.keyCreation(), as: nil)
        } catch {
            // Another node was faster.
            if error.code != .aborted { throw error }
        }
        guard let party = find(try await self.currentView()) else {
            throw SignInProblem.unavailable
        }
        return party
    }

    /// Opens a session with a passkey or a password.
    func open(
        with credential: AccountCredential,
        of caller: Caller,
        now: Timestamp
    ) async throws(Status) -> WebResponse {
        var response = try await self.open(next: self.next) {
            SignIn($0, of: caller, tokenHash: credential.sessionHash, now: now)
        }
        guard credential.kind == .password else { return response }
        response.headers += [
            self.visit.set(.browser, credential.browserMark),
            self.visit.set(.organization, caller.authority.organization),
        ]
        return response
    }
}

extension PanelForm {
    /// The fields that `passkey.js` fills.
    var passkeyResponse: RelyingParty.Response {
        RelyingParty.Response(
            clientData: self["client_data"],
            authenticatorData: self["authenticator_data"],
            proof: self["proof"]
        )
    }

    /// Spaces at the ends are part of a password.
    func password(_ name: String) -> Password { Password(self.all(name).last ?? "") }
}
