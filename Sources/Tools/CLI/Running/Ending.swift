internal import ArgumentParser
internal import Glibc

/// The output and exit status of the program after an error.
struct Ending: Equatable {
    let output: String
    let complaint: String
    let status: ExitStatus

    /// The parser also throws help and version texts, which are a success.
    init(_ error: any Error, for command: any ParsableCommand.Type) {
        if let failure = error as? CommandFailure {
            self.init(output: "", complaint: failure.description + "\n", status: failure.status)
            return
        }
        if error is DifferencesFound {
            self.init(output: "", complaint: "", status: .failed)
            return
        }
        let code = command.exitCode(for: error)
        let message = command.fullMessage(for: error)
        let text = message.isEmpty ? "" : message + "\n"
        switch code {
        case .success where message == ProgramVersion.text:
            self.init(output: text, complaint: ProgramVersion.details, status: .success)
        case .success: self.init(output: text, complaint: "", status: .success)
        case .validationFailure: self.init(output: "", complaint: text, status: .usage)
        default: self.init(output: "", complaint: text, status: .failed)
        }
    }

    private init(output: String, complaint: String, status: ExitStatus) {
        self.output = output
        self.complaint = complaint
        self.status = status
    }
}

/// Ends the program.
enum ProgramExit {
    /// Ends the process.
    static func exit(_ status: ExitStatus) -> Never { Glibc.exit(status.rawValue) }
}
