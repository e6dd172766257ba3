internal import BanderaClient
internal import BanderaWire
internal import Declarative
internal import Flags
internal import Service

/// The error of a command: what failed, on which object, and what to do next.
struct CommandFailure: Error, Equatable, Sendable, CustomStringConvertible {
    /// The exit status of the program.
    let status: ExitStatus
    /// The kind of failure, for programs.
    private(set) var code: FailureCode
    /// What failed, on which object: one sentence without a full stop.
    private(set) var what: String
    /// What the user can do next; may be empty.
    private(set) var next: String
    /// The errors of a file, if it is about one.
    var problems: [FileProblem] = []

    /// Without `code`, the failure has the general code of its exit status.
    init(_ status: ExitStatus, code: FailureCode? = nil, _ what: String, next: String = "") {
        self.status = status
        self.code = code ?? FailureCode(exit: status)
        self.what = what
        self.next = next
    }

    /// An invalid value or combination of options, found before anything is sent.
    static func usage(_ what: String, next: String = "") -> CommandFailure {
        CommandFailure(.usage, what, next: next)
    }

    /// Runs a check whose error is an invalid value.
    static func checking<Checked>(
        _ check: () throws(FlagsError) -> Checked
    ) throws(CommandFailure) -> Checked {
        do { return try check() } catch { throw .usage(error.message) }
    }

    /// A connection setting or a profile that is missing or invalid.
    static func setting(_ what: String, next: String = "") -> CommandFailure {
        CommandFailure(.usage, code: .invalidSettings, what, next: next)
    }

    /// A file or folder that does not exist or cannot be read.
    static func unreadable(_ path: String, _ reason: String) -> CommandFailure {
        CommandFailure(.usage, code: .unreadableFile, FileTexts.cannotRead(path, reason))
    }

    /// The user interrupted the command, or did not confirm it.
    static func cancelled(
        _ what: String = "cancelled: nothing was changed",
        next: String = ""
    ) -> CommandFailure {
        CommandFailure(.usage, code: .cancelled, what, next: next)
    }

    /// The same failure, whose commands act where the failed one did.
    func completed(by suggestions: Suggestions) -> CommandFailure {
        var failure = self
        failure.what = suggestions.completing(self.what)
        failure.next = suggestions.completing(self.next)
        return failure
    }

    /// The text for standard error.
    var description: String {
        self.next.isEmpty
            ? "error: \(self.what)"
            : "error: \(self.what)\nnext: \(self.next)"
    }
}

extension CommandFailure {
    /// Converts an error of the client to an error of the command.
    init(_ error: BanderaError, doing what: String) {
        let sentence = "\(what): \(error.message)"
        switch error.code {
        case .unauthorized where error.status?.cause == .ownApproval:
            // No role or token allows one's own approval.
            self.init(.unauthorized, sentence)
        case .unauthorized where error.status == nil:
            self.init(
                .unauthorized,
                sentence,
                next:
                    "check --ca, --cluster and the certificate or token, and that --endpoints names "
                    + "client ports, not HTTP ports"
            )
        case .unauthorized:
            self.init(
                .unauthorized,
                sentence,
                next:
                    "'bandera whoami' shows who you are and which role you have; if it fails too, run "
                    + "'bandera login', or ask an administrator for a new token or certificate"
            )
        case .unavailable where error.reason == .noLeader:
            self.init(.unavailable, sentence, next: Texts.nextNoLeader)
        case .unavailable:
            self.init(.unavailable, sentence, next: Texts.nextUnavailable)
        case .timedOut:
            self.init(
                .unavailable,
                sentence,
                next: "try again, or set a longer --timeout"
            )
        case .outcomeUnknown:
            self.init(
                .unavailable,
                sentence,
                next:
                    "the change may have been applied: check 'bandera flag history KEY' or "
                    + "'bandera history export --kind KIND --subject ID' before you repeat it"
            )
        case .notFound where error.status?.cause == .unknownEnvironment:
            self.init(.failed, sentence, next: "'bandera environment list' lists the environments")
        case .notFound:
            let command = CommandPath(leading: Invocation.current.suggestions.arguments)
            self.init(.failed, sentence, next: Texts.nextNotFound(after: command.names.first))
        case .invalidConfiguration:
            self.init(.usage, sentence)
        // Nodes store these texts, so they cannot name the way back themselves.
        case _ where error.status?.cause == .flagArchived:
            self.init(.failed, sentence, next: "'bandera flag unarchive KEY' brings it back")
        case _ where error.status?.cause == .flagOff:
            let next =
                sentence.contains(" is \(FlagStatus.rolledBack.rawValue):")
                ? "'bandera flag reopen KEY' allows a new release with --turn-on; if a release was rolled back, 'bandera release retry KEY' starts it again"
                : "use 'bandera release start KEY --turn-on'; before a resume, 'bandera flag on KEY'"
            self.init(.failed, sentence, next: next)
        case _ where error.status?.cause == .experimentFlagOff:
            self.init(.failed, sentence, next: "use 'bandera experiment start KEY --turn-on'")
        case _ where error.status?.cause == .mustReopen:
            self.init(.failed, sentence, next: "'bandera flag reopen KEY' makes it a draft")
        default:
            self.init(.failed, sentence)
        }
        self.code = FailureCode(error)
    }
}
