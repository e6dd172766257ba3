internal import Gateway
internal import Markup

/// The door: a person's token opens it.
struct SignInPage {
    private let language: Language
    /// Why the last try failed; empty for the first one.
    private let failure: String

    init(language: Language, failure: String = "") {
        self.language = language
        self.failure = failure
    }

    var response: WebResponse {
        let title = self.language.either("Sign in", "Entrar")
        let document = PanelDocument(language: self.language, title: title)
            .html(self.contents, class: "door")
        return .page(document, status: self.failure.isEmpty ? 200 : 401)
    }

    private var contents: HTML {
        let say = self.language.either
        let notice: HTML =
            self.failure.isEmpty
            ? ""
            : "<p class=\"notice bad\" role=\"alert\">\(PanelIcon.bad.html)\(self.failure)</p>\n"
        return """
            <main id="main">
            <p class="brand">\(PanelIcon.mark.html)<span>Panel 365</span></p>
            <h1>\(say("Sign in", "Entrar"))</h1>
            \(notice)<form method="post" action="\(PanelAddress.signIn)">
            <label class="field">Token
            <input type="password" name="token" required autocomplete="current-password" \
            aria-describedby="hint"></label>
            <small id="hint">\(say(
                "Your administrator gave it to you once. Lost? They can make a new one.",
                "Tu administrador te lo dio una sola vez. ¿Lo perdiste? Puede crear otro."
            ))</small>
            <button class="button go">\(say("Sign in", "Entrar"))</button>
            </form>
            <p class="other">\(PanelDocument.otherLanguage(than: self.language))</p>
            </main>
            <aside class="hoist" aria-label="\(say("Bandera, in signal flags", "Bandera, en banderas de señales"))">
            \(Self.signalFlags)</aside>
            """
    }

    private static let signalFlags: HTML = """
        <ol>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="r" d="M0 0h40L31 15l9 15H0z"/></svg><span>B</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="w" d="M0 0h20v30H0z"/><path class="b" d="M20 0h20L31 15l9 15H20z"/></svg><span>A</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="w" d="M0 0h40v30H0z"/><path class="b" d="M0 0h10v7.5H0zM20 0h10v7.5H20zM10 7.5h10V15H10zM30 7.5h10V15H30zM0 15h10v7.5H0zM20 15h10v7.5H20zM10 22.5h10V30H10zM30 22.5h10V30H30z"/></svg><span>N</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="y" d="M0 0h40v30H0z"/><path class="b" d="M0 7.5h40v15H0z"/></svg><span>D</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="b" d="M0 0h40v15H0z"/><path class="r" d="M0 15h40v15H0z"/></svg><span>E</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="r" d="M0 0h40v30H0z"/><path class="y" d="M16 0h8v30h-8zM0 11h40v8H0z"/></svg><span>R</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="w" d="M0 0h20v30H0z"/><path class="b" d="M20 0h20L31 15l9 15H20z"/></svg><span>A</span></li>
        </ol>

        """
}
