internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

/// What the record store remembers.
///
/// It trails the state machine: it is read on threads of its own, and only once it holds what this
/// loop has already shown.
extension ClientLoop {
    /// Hands `proceed`, on this loop, what `read` finds in an organization's records, once the record
    /// store holds what was shown here; ends the call when that fails.
    func readRecords<Found: Sendable>(
        _ call: any ServiceCall,
        of organization: String,
        _ read: @escaping @Sendable (Ledger, Revision) throws(Status) -> Found,
        then proceed: @escaping (Found) -> Void
    ) {
        let revision = self.store.applied
        let ledger = self.surroundings.ledger
        let answer = self.awaitAnswer(
            to: call,
            about: organization,
            among: ledger.reads,
            otherwise: .tooManyReads,
            then: proceed
        )
        guard let answer else { return }
        let job = LedgerThread.Read(atLeast: revision) { found in
            answer.fulfil { () throws(Status) in
                guard let found else { throw .recordsClosed }
                return try read(found, revision)
            }
        }
        if !ledger.submit(.read(job)) { job.perform(nil) }
    }
}

extension Status {
    fileprivate static let tooManyReads = Status(
        code: .unavailable,
        message: .tooManyRecordReads,
        detail: ErrorDetail(
            reason: "OVERLOADED",
            retryAfterMilliseconds: NodeLimits.recordReadRetryMilliseconds
        )
    )

    static let recordsClosed = Status(
        code: .unavailable,
        message: .recordsClosed,
        detail: ErrorDetail(
            reason: "RECORDS_CLOSED",
            retryAfterMilliseconds: NodeLimits.recordReadRetryMilliseconds
        )
    )
}
