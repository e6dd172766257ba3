/// Asks a person before a change that cannot easily be undone.
enum Confirmation {
    /// Whether somebody can answer.
    static var isPossible: Bool {
        StandardStreams.isInputTerminal && StandardStreams.isErrorTerminal
    }

    /// Asks on the terminal; no answer means no.
    static func ask(_ question: String) -> Bool {
        StandardStreams.error("\(question) [y/N] ")
        return self.isYes(readLine() ?? "")
    }

    /// Whether `name` was given with --confirm, or is typed on the terminal after the warning.
    static func isTyped(_ name: String, given: String?, _ warning: String) -> Bool {
        var typed = given
        if typed == nil, self.isPossible {
            StandardStreams.error("\(warning)\nType \(name) to continue: ")
            typed = readLine()
        }
        return typed?.filter { !$0.isWhitespace } == name
    }

    /// The failure of a command that was not confirmed with `name`.
    static func missing(_ name: String) -> CommandFailure {
        .usage(
            "cancelled: nothing was changed",
            next: "to confirm the command, use --confirm \(name)"
        )
    }

    /// Whether an answer means yes, in English or in Spanish.
    static func isYes(_ answer: String) -> Bool {
        ["y", "yes", "s", "si", "sí"].contains(answer.filter { !$0.isWhitespace }.lowercased())
    }
}
