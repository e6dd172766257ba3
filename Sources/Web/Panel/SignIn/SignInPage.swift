internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import OpenID
internal import Service

/// The pages before a session: the form, and the steps of links and of single sign-on.
struct SignInPage {
    private let route: SignInRoute
    /// The organization whose own host the visitor uses; on other hosts the page names none.
    private let organization: Organization?
    private let language: Language

    init(_ route: SignInRoute, _ view: AnonymousView) {
        self.route = route
        self.organization = view.organization(hosting: route.request)
        self.language = route.visit.language(default: self.organization?.branding.locale ?? "")
    }

    private var say: (String, String) -> String { self.language.either }

    private var title: String {
        guard self.route.next != .renewal else {
            return self.say("Confirm your identity", "Confirma tu identidad")
        }
        return self.organization.map { self.say("Sign in to ", "Entrar a ") + $0.title }
            ?? self.say("Sign in", "Entrar")
    }

    /// All ways to sign in.
    func form(_ problem: SignInProblem? = nil) -> WebResponse {
        let alert = HTML.notice(.bad, "\(problem?.text(in: self.language) ?? "")")
        let hint = self.say(
            "Your administrator gave it to you once. Lost? They can make a new one.",
            "Tu administrador te lo dio una sola vez. ¿Lo perdiste? Puede crear otro."
        )
        let origin = RequestOrigin(self.route.request, self.route.backend.settings).text
        let command = self.say(
            "Run this command, and open the link that it prints.",
            "Ejecuta este comando y abre el enlace que muestra."
        )
        let contents: HTML = """
            \(if: problem != nil, "<div role=\"alert\">\(alert)</div>")\(self.providerButton)
            <form method="post" action="\(self.route.next.signIn())">
            <label class="field">Token
            <input type="password" name="token" required autocomplete="current-password" aria-describedby="hint"></label>
            <small id="hint">\(hint)</small>
            <button class="button\(if: self.provider == nil, " go")">\(self.say("Sign in", "Entrar"))</button></form>
            \(self.providerForm)
            <details class="other"><summary>\(self.say("I am an operator and have a certificate", "Soy operador y tengo un certificado"))</summary>
            <p>\(command)</p><pre class="code">bandera panel --url \(origin)</pre></details>
            \(self.otherLanguage())
            """
        return self.response(self.title, contents, status: problem?.status ?? 200)
    }

    /// The button that uses a one-time link.
    func offer(_ code: String, of actor: String) -> WebResponse {
        let contents: HTML = """
            <form method="post" action="\(self.route.next.signIn(["link"]))">\(HTML.hidden([("code", code)]))
            <p>\(self.say("This link works once. It signs you in as", "Este enlace funciona una sola vez. Entrarás como")) <b>\(actor)</b>.</p>
            <button class="button go" autofocus>\(self.say("Sign in", "Entrar"))</button></form>
            \(self.otherLanguage(["link"], [("code", code)]))
            """
        return self.response(self.title, contents)
    }

    /// Forwards to the identity provider; the Content-Security-Policy forbids a redirect after a form.
    func leaving(for url: String) -> WebResponse {
        let label = self.say(
            "Continue to your identity provider",
            "Continuar a tu proveedor de identidad"
        )
        var response = self.response(
            self.title,
            "<a class=\"button go\" href=\"\(url)\">\(label)</a>"
        )
        response.headers.append(("refresh", "0; url=\(url)"))
        return response
    }

    /// The end of a renewal.
    var renewed: WebResponse {
        let text = self.say(
            "Close this tab, and save your change in the other one.",
            "Cierra esta pestaña y guarda tu cambio en la otra."
        )
        return self.response(
            self.say("Identity confirmed", "Identidad confirmada"),
            "<p>\(text)</p><a class=\"button\" href=\"\(PanelAddress.home)\">\(self.say("Open the panel", "Abrir el panel"))</a>"
        )
    }

    /// The organization whose provider is offered first: that of the host, or of the last single sign-on.
    private var provider: String? {
        let id = self.organization?.id ?? self.route.visit[.provider]
        return self.route.backend.settings.providers[id] == nil ? nil : id
    }

    private var providerButton: HTML {
        guard let id = self.provider else { return "" }
        return """
            <a class="button go" href="\(self.route.next.signIn(["sso"], query: [("organization", id)]))">\
            \(self.say("Continue with single sign-on", "Continuar con inicio de sesión único"))</a>
            """
    }

    /// Asks for the organization: a list would tell every visitor who the tenants are.
    private var providerForm: HTML {
        guard self.organization == nil, !self.route.backend.settings.providers.isEmpty else {
            return ""
        }
        let typed = self.route.parameter("organization")
        return """
            <details class="other"\(if: !typed.isEmpty, " open")>\
            <summary>\(self.say("My organization has single sign-on", "Mi organización tiene inicio de sesión único"))</summary>
            <form action="\(PanelAddress.link(["sign-in", "sso"]))">\(HTML.hidden([("next", self.route.next.link)]))
            \(HTML.field(self.say("Organization ID", "ID de la organización"), "organization", typed, "required autocapitalize=\"none\""))
            <button class="button">\(self.say("Continue", "Continuar"))</button></form></details>
            """
    }

    private func otherLanguage(_ step: [String] = [], _ query: [(String, String)] = []) -> HTML {
        let link = PanelDocument.otherLanguage(than: self.language) {
            self.route.next.signIn(step, query: query + [("lang", $0)])
        }
        return "<p class=\"other\">\(link)</p>"
    }

    private func response(_ title: String, _ contents: HTML, status: Int = 200) -> WebResponse {
        let brand = PanelBrand(self.organization)
        let label = self.say("Bandera, in signal flags", "Bandera, en banderas de señales")
        let side: HTML =
            self.organization == nil
            ? "<aside class=\"hoist\" aria-label=\"\(label)\">\(Self.signalFlags)</aside>"
            : "<div class=\"hoist branded\"></div>"
        let body: HTML =
            "<main id=\"main\"><p class=\"brand\">\(brand.mark)</p><h1>\(title)</h1>\(contents)</main>\(side)"
        let document = PanelDocument(
            language: self.language,
            title: title,
            theme: self.route.visit.theme,
            brand: brand
        )
        return .page(document.html(body, class: "door"), status: status, brand: brand)
    }
}
