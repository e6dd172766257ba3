/// An actor, and the token of a member that they used; the history stores both, joined by `#`.
package struct Principal: Hashable, Sendable {
    package let actor: String
    /// The token's id; empty when it was no member's token.
    package let token: String

    package init(actor: String, token: String = "") {
        self.actor = actor
        self.token = token
    }

    /// Reads what a row says.
    ///
    /// No name of an actor has a `#`.
    package init(_ text: String) {
        let parts = text.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
        self.actor = String(parts[0])
        self.token = parts.count > 1 ? String(parts[1]) : ""
    }

    /// For people, such as `member/acme/ana (token laptop)`.
    package var words: String {
        self.token.isEmpty ? self.actor : "\(self.actor) (token \(self.token))"
    }

    /// Whether `typed` names this actor: all of it, its end from a `/` on, such as `luis` of
    /// `member/acme/luis` or `member/acme/luis@example.com`, or the token that was shown.
    package func matches(_ typed: String) -> Bool {
        guard !typed.isEmpty else { return false }
        let withoutDomain = String(self.actor.prefix { $0 != "@" })
        return self.token == typed
            || [self.actor, self.text, withoutDomain].contains { "/\($0)".hasSuffix("/\(typed)") }
    }

    /// What a row says.
    package var text: String { self.token.isEmpty ? self.actor : "\(self.actor)#\(self.token)" }
}
