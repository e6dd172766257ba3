package import BanderaClient
package import BanderaWire

/// How one attempt of a call went wrong.
package enum CallFailure: Equatable, Sendable {
    /// No connection: nothing was sent.
    case unreachable(String)
    /// TLS or the greeting failed: this side and that node do not accept each other.
    case rejected(String)
    /// The call ended with this status, said by the node or by the connection breaking.
    case ended(Status)
}

/// Decides when a call is tried again, and what to say when it is not.
///
/// A read is repeated freely. A write is repeated too, because a repetition has the same session and
/// sequence; but once an attempt may have reached the log, giving up means the outcome is unknown.
package struct CallPlan: Sendable {
    /// What follows a failed attempt.
    package enum Decision: Equatable, Sendable {
        /// Try the next endpoint, not before this moment.
        case retry(at: Moment)
        /// Tell the caller.
        case giveUp(BanderaError)
    }

    /// Ends the message of a write that no node has taken.
    static let unchanged = "; nothing was changed"
    /// The time that a distant node needs to say that it has no leader.
    private static let answerMilliseconds: Int64 = 300

    private let isWrite: Bool
    private let endpointCount: Int
    private let deadline: Moment
    private let backoff: Backoff
    private var attempts = 0
    /// Attempts since a node last said that it has no leader: an election may still come.
    private var hopelessAttempts = 0
    /// What was found last at each node, in the order of the first attempts.
    private var findings: [(address: String, text: String)] = []
    /// Whether a node said that it has no leader.
    package private(set) var awaitsLeader = false
    /// Why a node did not accept us, if none has since.
    private var rejection: String?
    private var mayHaveHappened = false

    /// A plan for a call that asks `endpointCount` endpoints in each round.
    package init(
        isWrite: Bool,
        endpointCount: Int,
        deadline: Moment,
        backoff: Backoff = Backoff(millisecondsMin: 20, millisecondsMax: 500)
    ) {
        precondition(endpointCount > 0)
        self.isWrite = isWrite
        self.endpointCount = endpointCount
        self.deadline = deadline
        self.backoff = backoff
    }

    /// How long the next attempt may take: what is left, but for a reserve to ask another node.
    package func attemptTimeout(now: Moment) -> Int64 {
        let left = max(1, self.deadline - now)
        guard self.endpointCount > 1 else { return left }
        return min(left, max(1_000, left / 2))
    }

    /// How long the next attempt may wait for a connection before another node is asked.
    ///
    /// A frozen node takes connections and says nothing. One that is only far away is connected to
    /// meanwhile, and found open in the next round.
    package func connectTimeout(now: Moment) -> Int64 {
        let left = max(1, self.deadline - now)
        guard self.endpointCount > 1 else { return left }
        return max(1, min(1_000, left / Int64(self.endpointCount + 1)))
    }

    /// What was found at each node that was tried.
    package var report: String { self.findings.map(\.text).joined(separator: "; ") }

    /// The attempt at `endpoint` failed: decides what follows.
    package mutating func failed(
        _ failure: CallFailure,
        at endpoint: Endpoint,
        now: Moment,
        using generator: inout some RandomNumberGenerator
    ) -> Decision {
        self.attempts += 1
        self.hopelessAttempts += 1
        self.note(failure, at: endpoint)
        var asked: Int64 = 0
        switch failure {
        case .unreachable: break
        case .rejected(let message): self.rejection = self.rejection ?? "\(endpoint): \(message)"
        case .ended(let status):
            // Whoever answers calls has accepted us.
            self.rejection = nil
            guard Self.isTransient(status) else { return .giveUp(self.judgement(status)) }
            self.mayHaveHappened = self.mayHaveHappened || !Self.isCertainlyNotDone(status)
            asked = Int64(status.detail?.retryAfterMilliseconds ?? 0)
            if status.detail?.reason == .noLeader {
                self.awaitsLeader = true
                self.hopelessAttempts = 0
            }
        }
        // The other nodes are asked at once; only a whole round of failures earns a pause.
        let rounds = self.attempts / self.endpointCount
        let isRoundOver = self.attempts % self.endpointCount == 0
        // Nodes of one cluster agree on whom to accept: asking again would give the same answer.
        if isRoundOver, let message = self.rejection {
            return .giveUp(self.final(.unauthorized, message))
        }
        let pause = isRoundOver ? self.backoff.delay(after: rounds, using: &generator) : 0
        let moment = now + max(pause, asked)
        // An attempt in the last moment would turn a certain failure into an unknown outcome.
        let reserve = self.awaitsLeader ? Self.answerMilliseconds : 0
        guard moment + reserve < self.deadline, self.hopelessAttempts < ClientLimits.attemptsMax
        else { return .giveUp(self.exhausted(failure)) }
        return .retry(at: moment)
    }

    /// The caller stopped waiting.
    package func cancelled() -> BanderaError { self.final(.timedOut, "the call was cancelled") }

    private mutating func note(_ failure: CallFailure, at endpoint: Endpoint) {
        let finding =
            switch failure {
            case .unreachable(let message): "is unreachable: \(message)"
            case .rejected(let message): "refused the connection: \(message)"
            case .ended(let status) where status.detail?.reason == .noLeader: "has no leader"
            case .ended(let status) where status.code == .deadlineExceeded:
                "did not answer in time"
            case .ended(let status): "failed: \(Self.text(status, otherwise: "\(status.code)"))"
            }
        let entry = (address: endpoint.address, text: "\(endpoint.name) \(finding)")
        if let index = self.findings.firstIndex(where: { $0.address == endpoint.address }) {
            self.findings[index] = entry
        } else {
            self.findings.append(entry)
        }
    }

    private func exhausted(_ failure: CallFailure) -> BanderaError {
        var code = BanderaError.Code.unavailable
        if case .ended(let status) = failure, status.code == .deadlineExceeded, !self.awaitsLeader {
            code = .timedOut
        }
        let isUnchanged = self.isWrite && !self.mayHaveHappened
        var error = self.final(code, self.report + (isUnchanged ? Self.unchanged : ""))
        if self.awaitsLeader {
            error.reason = .noLeader
        } else if case .ended(let status) = failure, status.detail != nil {
            error.status = status
        }
        return error
    }

    private func final(_ code: BanderaError.Code, _ message: String) -> BanderaError {
        guard self.isWrite, self.mayHaveHappened else { return BanderaError(code, message) }
        return BanderaError(.outcomeUnknown, "no node confirmed the write in time: \(message)")
    }

    /// What a status that no repetition would change means to the caller.
    private func judgement(_ status: Status) -> BanderaError {
        let message = Self.text(status, otherwise: "\(status.code)")
        if Self.isSessionLost(status) {
            // The replicated memory of this write is gone: an earlier attempt may have been applied.
            return self.final(.sessionExpired, message)
        }
        return Self.error(status)
    }

    /// A node's refusal as the caller sees it.
    static func error(_ status: Status) -> BanderaError {
        var error = BanderaError(
            BanderaError.Code(status),
            self.text(status, otherwise: "\(status.code)")
        )
        // Only a node of an earlier release lacks a method.
        error.reason =
            status.code == .unimplemented ? .formatLevel : status.detail?.reason ?? .unspecified
        error.status = status
        return error
    }

    /// Whether the write's session is not known to the cluster any more, or another client uses it.
    package static func isSessionLost(_ status: Status) -> Bool {
        [.sessionExpired, .sequenceTooOld].contains(status.detail?.reason)
    }

    /// Whether another attempt may end differently.
    static func isTransient(_ status: Status) -> Bool {
        switch status.code {
        case .unavailable, .deadlineExceeded, .cancelled, .unknown: true
        // A limit that passes says when; one of the tenant's own limits does not.
        case .resourceExhausted: (status.detail?.retryAfterMilliseconds ?? 0) > 0
        default: false
        }
    }

    /// Whether the node said that the write never reached the log.
    private static func isCertainlyNotDone(_ status: Status) -> Bool {
        switch status.detail?.reason {
        case .noLeader, .notLeader, .overloaded, .shuttingDown, .quotaExceeded, .goaway:
            true
        default: false
        }
    }

    private static func text(_ status: Status, otherwise fallback: String) -> String {
        status.message.isEmpty ? fallback : status.message
    }
}

extension CallFailure {
    /// What a failed dial means for a call.
    init(dialing error: any Error) {
        let failure = BanderaError(dialing: error)
        self = failure.isFinal ? .rejected(failure.message) : .unreachable(failure.message)
    }
}
