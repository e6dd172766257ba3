internal import BanderaClient
internal import BanderaWire
internal import Declarative
internal import Flags
internal import Gateway
internal import Service

/// The kind of a failure: the `code` and the `status` of its problem document.
///
/// Scripts depend on these words. A failure that the HTTP API has too must have the API's word.
struct FailureCode: Equatable, Sendable {
    fileprivate let kind: StatusCode
    fileprivate let detail: ErrorDetail?

    private init(_ kind: StatusCode, _ reason: ErrorReason = .unspecified) {
        self.kind = kind
        self.detail = ErrorDetail(reason: reason)
    }

    /// The code of a node's answer.
    init(_ status: Status) {
        self.kind = status.code
        self.detail = status.detail
    }

    /// The code of an error of the client.
    init(_ error: BanderaError) {
        self =
            switch (error.code, error.reason, error.status) {
            case (.outcomeUnknown, _, _): Self(.unknown, .outcomeUnknown)
            case (_, .formatLevel, _): .formatLevel
            case (_, _, let status?): Self(status)
            case (.unavailable, let reason, _): Self(.unavailable, reason)
            case (.timedOut, _, _): .timedOut
            case (.unauthorized, _, _): .unauthenticated
            case (.notFound, _, _): .notFound
            case (.invalidConfiguration, _, _): .invalidSettings
            case (.invalidContext, _, _): Self(.invalidArgument)
            case (.protocolViolation, _, _): Self(.internal)
            default: Self(exit: .failed)
            }
    }

    /// The code of the failures with this exit status that have no code of their own.
    init(exit status: ExitStatus) {
        self =
            switch status {
            case .success, .failed, .comparisonFailed:
                Self(.failedPrecondition, ErrorReason(rawValue: "failed"))
            case .usage: Self(.invalidArgument)
            case .unauthorized: Self(.permissionDenied)
            case .unavailable: Self(.unavailable)
            case .unreachable: Self(.failedPrecondition, ErrorReason(rawValue: "state_unreachable"))
            case .waitTimedOut: Self(.deadlineExceeded, ErrorReason(rawValue: "wait_timed_out"))
            }
    }
}

/// Failures of the HTTP API that a command can also find by itself.
extension FailureCode {
    static let notFound = Self(.notFound)
    static let alreadyExists = Self(.alreadyExists)
    static let unauthenticated = Self(.unauthenticated)
    static let timedOut = Self(.deadlineExceeded)
    static let stale = Self(.aborted, .stale)
    static let illegalTransition = Self(.failedPrecondition, .illegalTransition)
    static let needsApproval = Self(
        Status(
            code: .failedPrecondition,
            detail: ErrorDetail(
                reason: .illegalTransition,
                metadata: [RefusalCause.needsApproval.field]
            )
        )
    )
    static let formatLevel = Self(.failedPrecondition, .formatLevel)
    static let invalidFile = Self(.invalidArgument, .invalidFile)
    static let fileConflict = Self(.failedPrecondition, .fileConflict)
}

/// Failures that only the command line has.
extension FailureCode {
    static let usage = Self(.invalidArgument, ErrorReason(rawValue: "usage"))
    static let unknownCommand = Self(.invalidArgument, ErrorReason(rawValue: "unknown_command"))
    static let invalidSettings = Self(.invalidArgument, ErrorReason(rawValue: "invalid_settings"))
    static let unreadableFile = Self(.invalidArgument, ErrorReason(rawValue: "unreadable_file"))
    static let cancelled = Self(.failedPrecondition, ErrorReason(rawValue: "cancelled"))
}

extension CommandFailure {
    /// The problem document (RFC 9457), on one line for scripts that read a command's output by lines.
    var problemLine: String {
        var json = JSONWriter()
        json.beginObject()
        Status(code: self.code.kind, message: self.what, detail: self.code.detail)
            .writeProblem(to: &json)
        json.member("exit_status", UInt32(self.status.rawValue))
        if !self.next.isEmpty { json.member("next", self.next) }
        if !self.problems.isEmpty {
            json.members("errors", self.problems) { problem, json in
                json.beginObject()
                json.member("file", problem.file)
                json.name("line")
                if let line = problem.line { json.integer(line) } else { json.null() }
                json.member("member", problem.member)
                json.member("message", problem.message)
                json.endObject()
            }
        }
        json.endObject()
        return json.text + "\n"
    }
}
