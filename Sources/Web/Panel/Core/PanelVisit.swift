internal import BanderaValues
internal import Gateway
internal import Markup
internal import Service

/// What the headers of a request say about its reader.
struct PanelVisit: Sendable {
    /// The cookies of the panel.
    enum Cookie: String {
        case session = "bandera_session"
        /// A single sign-on that has begun.
        case attempt = "bandera_attempt"
        /// The organization of the last single sign-on.
        case provider = "bandera_provider"
        /// The organization of the last password, and the proof that it has worked in this browser.
        case organization = "bandera_organization"
        case browser = "bandera_known_browser"
        /// The key of an authenticator app that is being set up.
        case enrollment = "bandera_enrollment"
        case language = "bandera_language"
        /// The time zone that the reader has chosen.
        case timeZone = "bandera_zone"
        case testUsers = "bandera_test_users"
        /// `panel.js` sets these two.
        case browserTimeZone = "bandera_browser_zone"
        case theme = "bandera_theme"
    }

    private var cookies: [Cookie: String] = [:]
    /// The language that this request chooses.
    private let chosen: Language?
    /// The first tag of `Accept-Language` that the panel has a language for, such as `es-co`.
    private let accepted: String
    let origin: RequestOrigin

    init(_ request: WebRequest, _ settings: SignInSettings) {
        for pair in request.headers("cookie").flatMap({ $0.split(separator: ";") }) {
            let parts = pair.split(separator: "=", maxSplits: 1)
            guard parts.count == 2, let name = Cookie(rawValue: parts[0].trimmed) else { continue }
            self.cookies[name] = String(parts[1])
        }
        self.chosen = request.address.parameter("lang").flatMap(Language.init(rawValue:))
        let tags = (request.header("accept-language") ?? "").lowercased().split {
            ",; ".contains($0)
        }
        self.accepted = tags.map(String.init).first { Self.language(of: $0) != nil } ?? ""
        self.origin = RequestOrigin(request, settings)
    }

    private static func language(of tag: String) -> Language? {
        Language(rawValue: String(tag.prefix { $0 != "-" }))
    }

    /// The value of a cookie; empty if there is none.
    subscript(cookie: Cookie) -> String { self.cookies[cookie] ?? "" }

    var credentials: Credentials { Credentials(session: self.cookies[.session]) }

    /// The reader's choice, or else the language of the browser, or else that of a language tag.
    func language(default tag: String = "") -> Language {
        let tags = [self.cookies[.language] ?? "", self.accepted, tag]
        return self.chosen ?? tags.compactMap(Self.language(of:)).first ?? .english
    }

    /// The country of the browser's language, such as `co`; may be empty.
    var region: String { String(self.accepted.dropFirst(3)) }

    /// Names of time zones, best first.
    var timeZones: [String] { [.timeZone, .browserTimeZone].compactMap { self.cookies[$0] } }

    /// `auto`, `light` or `dark`.
    var theme: String { ["light", "dark"].first { $0 == self.cookies[.theme] } ?? "auto" }

    /// Remembers a language that this request chooses.
    var headers: [WebResponse.Field] {
        self.chosen.map { [self.set(.language, $0.rawValue)] } ?? []
    }

    /// Sets a cookie; an empty value removes it.
    func set(_ cookie: Cookie, _ value: String, seconds: Int64 = 31_536_000) -> WebResponse.Field {
        (
            "set-cookie",
            "\(cookie.rawValue)=\(value); Path=\(PanelAddress.home); Max-Age=\(value.isEmpty ? 0 : seconds)"
                + (cookie == .theme ? "" : "; HttpOnly") + "; SameSite=Lax"
                + (self.origin.isSecure ? "; Secure" : "")
        )
    }
}
