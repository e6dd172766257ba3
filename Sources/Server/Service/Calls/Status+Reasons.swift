internal import Advice
package import BanderaWire
package import FlagStore
package import Flags
package import Ledger

extension Status {
    package static func noEnvironment(_ environment: EnvironmentID) -> Status {
        Status(
            code: .notFound,
            message: .unknownEnvironment(environment),
            detail: ErrorDetail(
                reason: .unspecified,
                metadata: [RefusalCause.unknownEnvironment.field]
            )
        )
    }

    package static func noFlag(_ key: FlagKey, _ environment: EnvironmentID) -> Status {
        Status(code: .notFound, message: .noFlag(key, environment))
    }

    package static func notYet(_ asked: Revision, _ applied: Revision) -> Status {
        Status(code: .outOfRange, message: .noRevisionYet(asked, applied))
    }

    /// The node or relay is shutting down.
    package static let shuttingDown = Status(
        code: .unavailable,
        message: .nodeStopping,
        detail: ErrorDetail(reason: .shuttingDown)
    )

    /// The refusal of a request that is wrong in any state.
    package static func invalid(_ phrase: Phrase) -> Status {
        Status(Refusal(code: .invalid, message: phrase))
    }

    /// Some nodes run an earlier release, or the upgrade is not finalized.
    package static let formatTooLow = Status(
        code: .failedPrecondition,
        message: .upgradeNodesFirst,
        detail: ErrorDetail(reason: .formatLevel)
    )

    /// Too many calls of one kind are waiting.
    package static func busy(
        _ message: Phrase,
        retryAfter milliseconds: UInt32 = ServiceLimits.overloadRetryMilliseconds
    ) -> Status {
        Status(
            code: .unavailable,
            message: message,
            detail: ErrorDetail(reason: .overloaded, retryAfterMilliseconds: milliseconds)
        )
    }

    /// Runs a check of the state machine, and words its refusal.
    package static func refusing<Checked>(
        _ check: () throws(Refusal) -> Checked
    ) throws(Status) -> Checked {
        do {
            return try check()
        } catch {
            throw Status(error)
        }
    }

    /// Sends a client to another node.
    package static func nodeBehind(retryAfter milliseconds: UInt32) -> Status {
        Status(
            code: .unavailable,
            message: .nodeBehind,
            detail: ErrorDetail(reason: .nodeBehind, retryAfterMilliseconds: milliseconds)
        )
    }

    /// How a command that the state machine refused is told to its caller.
    package init(_ refusal: Refusal) {
        let code: StatusCode =
            switch refusal.code {
            case .notFound: .notFound
            case .alreadyExists: .alreadyExists
            case .invalid: .invalidArgument
            case .sessionExpired, .sequenceTooOld, .illegalTransition: .failedPrecondition
            case .limitExceeded, .quotaExceeded: .resourceExhausted
            case .permissionDenied: .permissionDenied
            case .stale: .aborted
            }
        self.init(
            code: code,
            message: refusal.phrase,
            detail: ErrorDetail(
                reason: ErrorReason(rawValue: refusal.code.rawValue),
                retryAfterMilliseconds: refusal.retryAfterMilliseconds,
                metadata: RefusalCause(refusal).map { [$0.field] } ?? []
            )
        )
    }

    /// The same, and who has the right that the caller lacks.
    package init(
        _ refusal: Refusal,
        of command: Command? = nil,
        to caller: Authority,
        in store: FlagStore
    ) {
        self.init(refusal)
        guard let needed = refusal.needed else { return }
        self = Status(
            code: self.code,
            message: store.advising(refusal.phrase, on: needed, to: caller, refusing: command),
            detail: self.detail
        )
    }

    /// Runs a read of the record store and words its failure.
    package static func reading<Found>(
        _ read: () throws(LedgerError) -> Found
    ) throws(Status) -> Found {
        do throws(LedgerError) {
            return try read()
        } catch {
            throw Status(error)
        }
    }

    /// Why the records cannot be read.
    package init(_ error: LedgerError) {
        guard error.code != .pruned, error.code != .lost else {
            self.init(
                code: .outOfRange,
                message: error.phrase,
                detail: ErrorDetail(reason: error.code == .lost ? .revisionLost : .pruned)
            )
            return
        }
        self.init(
            code: error.code == .tooFarBack ? .outOfRange : .unavailable,
            message: .recordsUnreadable(error.phrase)
        )
    }
}
