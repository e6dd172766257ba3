internal import Advice
internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Synchronization

/// Asks a person before a change that cannot easily be undone.
enum Confirmation {
    /// Whether somebody can see a question and answer it; a script that captures all output cannot.
    static var isPossible: Bool {
        StandardStreams.isInputTerminal
            && (StandardStreams.isErrorTerminal || StandardStreams.isOutputTerminal)
    }

    /// Prints a part of a question on the terminal, also if standard error is redirected.
    static func show(_ text: String) {
        StandardStreams.isErrorTerminal ? StandardStreams.error(text) : StandardStreams.output(text)
    }

    /// Asks on the terminal; no answer means no.
    static func ask(_ question: String) -> Bool {
        self.show("\(question) [y/N] ")
        return self.isYes(CommandClock.readAnswer() ?? "")
    }

    /// Asks on the terminal if users would lose a feature, or a release would pass steps at once.
    static func confirm(
        _ effects: [UserEffect],
        of commands: [Command] = [],
        in places: [String]
    ) throws(CommandFailure) {
        let passesSteps = commands.contains {
            if case .startRelease(_, _, let plan) = $0 {
                !plan.stepsWithoutWait.isEmpty
            } else {
                false
            }
        }
        guard !effects.losses.isEmpty || passesSteps else { return }
        self.showLosses(effects)
        let place = places.isEmpty ? "" : "This changes \(places.joined(separator: ", ")). "
        guard self.ask("\(place)Continue?") else { throw .cancelled() }
    }

    /// Prints the losses that a question is about.
    static func showLosses(_ effects: [UserEffect]) {
        for loss in effects.losses { self.show("warning: \(loss)\n") }
        Invocation.current.warnings.withLock { $0.formUnion(effects.losses) }
    }

    /// Whether `name` was given with --confirm, or is typed on the terminal after the warning.
    static func isTyped(_ name: String, given: String?, _ warning: String) -> Bool {
        var typed = given
        if typed == nil, self.isPossible {
            self.show("\(warning)\nType \(name) to continue: ")
            typed = CommandClock.readAnswer()
        }
        return typed?.filter { !$0.isWhitespace } == name
    }

    /// The failure of a command that was not confirmed with `name`.
    static func missing(_ name: String) -> CommandFailure {
        .cancelled(next: "to confirm the command, use --confirm \(name)")
    }

    /// Whether an answer means yes, in English or in Spanish.
    static func isYes(_ answer: String) -> Bool {
        ["y", "yes", "s", "si", "sí"].contains(answer.filter { !$0.isWhitespace }.lowercased())
    }
}

extension [UserEffect] {
    /// The sentences about users who lose a feature.
    var losses: [String] {
        self.filter { $0.kind == ChangeImpact.Note.Kind.loss.rawValue }.map(\.message)
    }

    /// Those about users who gain one.
    var gains: [UserEffect] { self.filter { $0.kind == ChangeImpact.Note.Kind.gain.rawValue } }

    /// Those that the reader of standard output has not seen as warnings.
    var untold: [UserEffect] {
        let told = StandardStreams.areJoined ? Invocation.current.warnings.withLock { $0 } : []
        return self.filter { !told.contains($0.message) }
    }

    /// One line for each effect, each after a line break.
    var lines: String { self.map { "\n" + $0.line }.joined() }
}

extension UserEffect {
    /// The effect in the output for people.
    var line: String { "effect: \(self.message)" }

    /// The same after a change, with the command that it asks for.
    func lineWithCommand(in places: [String]) -> String {
        let step = Phrase.turnItOn.english
        return self.kind == ChangeImpact.Note.Kind.pending.rawValue
            ? self.line.replacing(
                "; \(step)",
                with:
                    "; \(step) with '\(Invocation.current.suggesting("flag on \(self.flag)", in: places))'"
            ) : self.line
    }
}
