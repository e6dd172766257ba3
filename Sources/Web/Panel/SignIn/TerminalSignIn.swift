internal import Accounts
internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Gateway
internal import Markup
internal import Service
internal import Views

/// Signs a command line in, as the person who confirms its code in a browser.
struct TerminalSignIn {
    let route: SignInRoute
    let form: PanelForm

    private var backend: any PanelBackend { self.route.backend }

    /// The response to a step below `sign-in/terminal`; `nil` if there is no such step.
    func response(to step: [String]) async throws -> WebResponse? {
        switch (self.route.request.verb, step) {
        case ("GET", []), ("POST", []): try await self.confirmation()
        case ("GET", ["settings"]): await self.settings()
        case ("POST", ["end"]): try await self.end()
        default: nil
        }
    }

    private func confirmation() async throws -> WebResponse? {
        guard let key = TerminalKey(text: self.route.parameter("key")) else { return nil }
        let view = try await self.route.currentView()
        // It gives access as a new token does, so an unattended browser must not be enough.
        guard let caller = try? view.caller(with: self.route.visit.credentials),
            let session = view.signIn(secret: self.route.visit[.session]),
            view.now < session.recentUntil
        else { return .redirect(to: ReturnAddress(address: self.route.request.address).signIn()) }
        let page = SignInPage(self.route, view)
        guard !view.hasSession(key) else { return page.terminalSignedIn }
        guard self.route.request.verb == "POST" else {
            return page.terminal(key, as: caller.actor, isWrong: false)
        }
        guard key.accepts(self.form["code"]) else {
            return page.terminal(key, as: caller.actor, isWrong: true)
        }
        _ = try await self.backend.commit(
            SignInChange(begins: key.session(like: session, now: view.now))
        )
        return page.terminalSignedIn
    }

    /// The settings of a profile, once the secret in the request is valid; until then, status 401.
    private func settings() async -> WebResponse {
        let key = TerminalKey(secret: self.route.request.token)
        let (state, credentials) = (
            await self.backend.state().view, Credentials(tokenHash: key.text)
        )
        guard state.hasSession(key), let view = try? state.view(with: credentials) else {
            return WebResponse(status: 401)
        }
        guard let topology = try? await self.backend.ask(TopologyRequest(), as: credentials) else {
            return WebResponse(status: 503)
        }
        let own = view.caller.authority.organization
        let places = own.isEmpty ? [] : view.environments(of: own).map(\.id)
        return .json([
            "actor": .string(view.caller.actor),
            "endpoints": .texts(topology.nodes.filter { !$0.isRelay }.map(\.clientAddress)),
            "ca": .string(self.backend.settings.authority()),
            "environment": .text(
                (places.first(where: \.isProduction) ?? places.first)?.description ?? ""
            ),
        ])
    }

    private func end() async throws -> WebResponse {
        let key = TerminalKey(secret: self.route.request.token)
        if try await self.route.currentView().hasSession(key) {
            _ = try await self.backend.commit(SignInChange(ends: key.sessionHash))
        }
        return WebResponse(status: 204)
    }
}

extension SignInPage {
    fileprivate func terminal(_ key: TerminalKey, as actor: String, isWrong: Bool) -> WebResponse {
        let hours = SignIn.sessionMilliseconds / 3_600_000
        let wrong = self.say(
            "This is not the code. Look at your terminal again.",
            "Ese no es el código. Revisa tu terminal."
        )
        let warning = self.say(
            "Continue only if you have just run “bandera login” yourself. Never enter a code that somebody sent you.",
            "Continúa solo si tú acabas de ejecutar «bandera login». Nunca escribas un código que alguien te haya enviado."
        )
        let contents: HTML = """
            \(if: isWrong, "<div role=\"alert\">\(HTML.notice(.bad, "\(wrong)"))</div>")
            <form method="post" action="\(PanelAddress.link(TerminalKey.path))?key=\(key.text)">
            <p>\(self.say("For \(hours) hours, it will act as", "Durante \(hours) horas actuará como")) <b>\(actor)</b>.</p>
            \(HTML.notice(.warn, "\(warning)"))
            \(HTML.field(self.say("The code in your terminal", "El código de tu terminal"), "code", "", "required autofocus inputmode=\"numeric\""))
            <button class="button go">\(self.say("Sign in", "Entrar"))</button></form>
            """
        return self.response(
            self.say("Sign in on the command line", "Entrar en la línea de comandos"),
            contents,
            status: isWrong ? 400 : 200
        )
    }

    fileprivate var terminalSignedIn: WebResponse {
        self.response(
            self.say("The command line is signed in", "La línea de comandos ya tiene sesión"),
            "<p>\(self.say("Close this tab, and go back to your terminal.", "Cierra esta pestaña y vuelve a tu terminal."))</p>"
        )
    }
}
