internal import ArgumentParser
internal import Glibc

/// The output and exit status of the program after an error.
struct Ending: Equatable {
    private(set) var output = ""
    private(set) var complaint = ""
    private(set) var status = ExitStatus.success
    /// The failure for programs; `nil` if the command has a result instead.
    private(set) var failure: CommandFailure?

    /// The parser also throws help and version texts, which are a success.
    init(_ error: any Error, arguments: [String]) {
        var suggestions = Invocation.current.suggestions
        suggestions.arguments = arguments
        if let failure = (error as? CommandFailure)?.completed(by: suggestions) {
            (self.failure, self.status) = (failure, failure.status)
            self.complaint = failure.description + "\n"
            return
        }
        if let exit = error as? SilentExit {
            self.status = exit.status
            return
        }
        let message = Bandera.fullMessage(for: error)
        let text = message.isEmpty ? "" : message + "\n"
        let guess = CommandGuess(arguments)
        switch Bandera.exitCode(for: error) {
        case .success where message == ProgramVersion.text:
            (self.output, self.complaint) = (text, ProgramVersion.details)
        case .success:
            // The parser answers 'bandera help flags' with the help of the nearest group.
            let path = CommandPath(leading: arguments.drop { $0 == "help" }).names
            let examples =
                message.contains("USAGE:") ? CommandExamples.lines(of: path, beside: message) : []
            self.output =
                text
                + (examples.isEmpty ? "" : "EXAMPLES:\n" + examples.map { "  \($0)\n" }.joined())
            if let guess, guess.failure.code == .unknownCommand {
                self.complaint = "warning: \(guess.failure.what)\nnext: \(guess.failure.next)\n"
            }
        case .validationFailure:
            self.status = .usage
            let next = guess?.failure.next ?? OptionGuess.advice(for: arguments)
            self.complaint = text + (next.map { "next: \(suggestions.completing($0))\n" } ?? "")
            self.failure =
                guess?.failure.completed(by: suggestions)
                ?? CommandFailure(.usage, code: .usage, Bandera.message(for: error))
        default:
            (self.complaint, self.status) = (text, .failed)
            self.failure = CommandFailure(.failed, Bandera.message(for: error))
        }
    }
}

/// Ends the program.
enum ProgramExit {
    /// Ends the process.
    static func exit(_ status: ExitStatus) -> Never { Glibc.exit(status.rawValue) }
}

/// Ends a command that has already printed why it fails, such as a comparison with differences.
struct SilentExit: Error {
    var status = ExitStatus.failed
}
