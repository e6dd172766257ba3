internal import Accounts
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import OpenID
internal import Views

/// The pages before a session: the form, and the steps of links and of single sign-on.
struct SignInPage {
    let route: SignInRoute
    /// The organization whose own host the visitor uses; on other hosts the page names none.
    let organization: Organization?
    private let language: Language

    init(_ route: SignInRoute, _ view: AnonymousView) {
        self.route = route
        self.organization = view.organization(hosting: route.request)
        self.language = route.visit.language(default: self.organization?.branding.locale ?? "")
    }

    var say: (String, String) -> String { self.language.either }

    private var title: String {
        guard self.route.next != .renewal else {
            return self.say("Confirm your identity", "Confirma tu identidad")
        }
        return self.organization.map { self.say("Sign in to ", "Entrar a ") + $0.title }
            ?? self.say("Sign in", "Entrar")
    }

    /// All ways to sign in.
    func form(_ problem: SignInProblem? = nil) -> WebResponse {
        let hint = self.say(
            "A personal token, as for the command line.",
            "Un token personal, como el de la línea de comandos."
        )
        let origin = self.route.visit.origin.base
        let command = self.say(
            "Run this command, and open the link that it prints.",
            "Ejecuta este comando y abre el enlace que muestra."
        )
        let contents: HTML = """
            \(self.alert(problem))\(self.provider.map(self.providerButton) ?? "")\(self.accountForms)
            \(self.providerForm)
            <details class="other"\(if: self.route.typed.has("token"), " open")><summary>\(self.say("I have a token", "Tengo un token"))</summary>
            <form method="post" action="\(self.route.next.signIn())">
            <label class="field">Token
            <input type="password" name="token" required autocomplete="off" aria-describedby="hint"></label>
            <small id="hint">\(hint)</small>
            <button class="button">\(self.say("Sign in", "Entrar"))</button></form></details>
            <details class="other"><summary>\(self.say("I am an operator and have a certificate", "Soy operador y tengo un certificado"))</summary>
            <p>\(command)</p><pre class="code">bandera panel --url \(origin)</pre></details>
            \(self.otherLanguage())
            """
        return self.response(self.title, contents, status: problem?.status ?? 200)
    }

    func alert(_ problem: SignInProblem?) -> HTML {
        guard let problem else { return "" }
        return
            "<div role=\"alert\">\(HTML.notice(.bad, "\(problem.text(in: self.language))"))</div>"
    }

    /// The button that uses a one-time link.
    func offer(_ code: String, of link: SignIn) -> WebResponse {
        let setup = ReturnAddress(self.route.next.signIn(["setup"])).signIn(["link"])
        let own: HTML = """
            <button class="button" formaction="\(setup)">\(self.say("Set up a passkey or password first", "Crear primero una passkey o contraseña"))</button>
            <small>\(self.say("Then you do not need another link next time.", "Así no necesitarás otro enlace la próxima vez."))</small>
            """
        let contents: HTML = """
            <form method="post" action="\(self.route.next.signIn(["link"]))">\(HTML.hidden([("code", code)]))
            <p>\(self.say("This link works once. It signs you in as", "Este enlace funciona una sola vez. Entrarás como")) <b>\(link.actor)</b>.</p>
            <button class="button go" autofocus>\(self.say("Sign in", "Entrar"))</button>\(if: link.managesAccount, own)</form>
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
    var provider: String? {
        let id = self.organization?.id ?? self.route.visit[.provider]
        return self.route.backend.settings.providers[id] == nil ? nil : id
    }

    func providerButton(_ id: String) -> HTML {
        """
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

    func otherLanguage(_ step: [String] = [], _ query: [(String, String)] = []) -> HTML {
        let link = PanelDocument.otherLanguage(than: self.language) {
            self.route.next.signIn(step, query: query + [("lang", $0)])
        }
        return "<p class=\"other\">\(link)</p>"
    }

    func response(_ title: String, _ contents: HTML, status: Int = 200) -> WebResponse {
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
            brand: brand,
            scripts: self.route.visit.origin.passkeyObstacle == nil ? ["passkey.js"] : []
        )
        return .page(document.html(body, class: "door"), status: status, brand: brand)
    }
}
