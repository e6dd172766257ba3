internal import BanderaWire
internal import Flags
internal import Gateway
internal import Markup
internal import Service

/// Wrong input, explained in the reader's language.
struct InputError: Error {
    let message: String

    let code: StatusCode

    /// The name of the input, or a path through repeated ones: `rules[1]/serve`; empty if unknown.
    let field: String

    init(_ message: String, code: StatusCode = .invalidArgument, field: String = "") {
        self.message = message
        self.code = code
        self.field = field
    }
}

extension PanelView {
    /// Reads an input, so that an error stands at it.
    func reading<Item>(_ field: String, _ read: () throws -> Item) throws -> Item {
        do {
            return try read()
        } catch let error as InputError {
            let path = error.field.isEmpty ? field : "\(field)/\(error.field)"
            throw InputError(error.message, code: error.code, field: path)
        } catch let error as FlagsError {
            throw error.within(field)
        }
    }
}

/// Why a page or a change failed, for the reader.
struct PanelFailure {
    let status: Status
    /// The input that caused it, as in `InputError`.
    let field: String
    private let language: Language
    /// Whether the message is already in the reader's language.
    private let isTranslated: Bool

    init(_ error: any Error, language: Language) {
        self.language = language
        self.isTranslated = error is InputError
        self.field = (error as? InputError)?.field ?? (error as? FlagsError)?.member ?? ""
        self.status =
            switch error {
            case let status as Status: status
            case let error as InputError: Status(code: error.code, message: error.message)
            case let error as FlagsError: Status(code: .invalidArgument, message: error.phrase)
            case let error as WireError: Status(code: .invalidArgument, message: error.message)
            default: Status(code: .internal, message: "\(error)")
            }
    }

    var title: String {
        let say = self.language.either
        return switch self.status.code {
        case .permissionDenied, .unauthenticated:
            say("You do not have permission", "No tienes permiso")
        case .notFound, .unimplemented: say("Not found", "No se encontró")
        case .invalidArgument, .outOfRange: say("Check your input", "Revisa los datos")
        case .alreadyExists: say("This name is taken", "Este nombre ya existe")
        case .aborted: say("Somebody else changed it first", "Alguien más lo cambió antes")
        case .failedPrecondition: say("Not possible in this state", "No es posible en este estado")
        case .resourceExhausted: say("A limit was reached", "Se alcanzó un límite")
        case .unavailable, .deadlineExceeded:
            say("The cluster did not answer", "El clúster no respondió")
        default: say("The request failed", "La solicitud falló")
        }
    }

    /// The cause.
    var detail: HTML {
        self.isTranslated ? "\(self.status.message)" : .message(self.cause, in: self.language)
    }

    /// The message, without the account that a refusal names first: it is the reader's own.
    private var cause: Phrase {
        let phrase = self.status.phrase
        return phrase.arguments(of: .callerRefused)?.last ?? phrase
    }

    /// What stands in place of a page.
    var contents: HTML { self.contents(offering: "") }

    private func contents(offering action: HTML) -> HTML {
        """
        <div class="empty"><h1>\(self.title)</h1><p data-problem>\(self.detail)</p>
        <p class="acts">\(action)<a class="button" href="\(PanelAddress.home)">\
        \(self.language.either("Go to the start page", "Ir al inicio"))</a></p></div>
        """
    }

    /// A page without navigation, for a reader who has no access to the address.
    func page(theme: String, at address: ReturnAddress) -> WebResponse {
        // A browser has the session of one organization.
        let signIn = address.organization.flatMap { id -> HTML? in
            guard self.status.code == .permissionDenied else { return nil }
            return
                "<a class=\"button go\" href=\"\(address.signIn())\">\(self.language.either("Sign in to \(id)", "Entrar a \(id)"))</a>"
        }
        let document = PanelDocument(language: self.language, title: self.title, theme: theme)
        return .page(
            document.html(
                "<main id=\"main\">\(self.contents(offering: signIn ?? ""))</main>",
                class: "bare"
            ),
            status: self.status.httpStatus
        )
    }
}
