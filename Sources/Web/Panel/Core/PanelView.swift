internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// Anything that writes for the reader of a request: a page, a part of one, an action.
protocol PanelView {
    var context: PanelContext { get }
}

extension PanelContext: PanelView {
    var context: PanelContext { self }
}

extension PanelView {
    var store: CallerView { self.context.store }
    var environment: EnvironmentID { self.context.environment }
    var format: ReaderFormat { self.context.format }

    /// A text in the reader's language.
    func say(_ english: String, _ spanish: String) -> String {
        self.format.language.either(english, spanish)
    }

    /// A sentence with markup in the reader's language.
    func tell(_ english: HTML, _ spanish: HTML) -> HTML {
        self.format.language == .english ? english : spanish
    }

    /// A number with its noun: `count(2, ("rule", "rules"), ("regla", "reglas"))`.
    func count(
        _ number: some BinaryInteger,
        _ english: (String, String),
        _ spanish: (String, String)
    ) -> String {
        let noun = number == 1 ? self.say(english.0, spanish.0) : self.say(english.1, spanish.1)
        return "\(self.format.whole(number)) \(noun)"
    }

    /// The full name of an actor of the history, or else their `login`.
    func person(_ actor: String) -> String {
        self.store.displayName(of: ActorID(Principal(actor).actor)) ?? self.login(actor)
    }

    /// The unique name of an actor of the history, such as `ana` for `member/acme/ana`.
    func login(_ actor: String) -> String {
        let recorded = Principal(actor)
        return recorded.isCluster
            ? self.say("The cluster", "El clúster")
            : ActorID(recorded.actor).shortName
    }

    /// A link into this environment.
    func link(_ section: PanelSection, _ rest: String..., query: [(String, String)] = []) -> String
    {
        PanelAddress(self.environment, section, rest).link(query)
    }

    /// A link to this page with some parameters replaced; an empty value removes one.
    func link(changing changes: [String: String]) -> String {
        let kept = self.context.request.address.query.filter {
            changes[$0.name] == nil && $0.name != "lang"
        }
        return self.context.address.link(
            kept.map { ($0.name, $0.value) }
                + changes.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        )
    }

    /// The address that takes the form of an action.
    func link(to action: any PanelAction.Type) -> String { self.link(.action, action.name) }
}
