internal import BanderaClientProtocol
internal import BanderaWire

extension ReleaseWaitResponse {
    /// The error for a wait that did not reach its state, so that `curl --fail` fails.
    var failure: Status? {
        guard self.outcome != .reached else { return nil }
        return Status(
            code: self.outcome == .timedOut ? .deadlineExceeded : .failedPrecondition,
            message: self.summary,
            detail: ErrorDetail(reason: self.outcome == .timedOut ? .timedOut : .unreachable)
        )
    }
}
