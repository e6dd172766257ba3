internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import Flags
internal import Service

/// Answers that take longer than others should wait.
extension ClientLoop {
    /// Has an answer put together and packed on another thread.
    ///
    /// - Parameter organization: whose state it is about; each may have only so many at once.
    func compute<Answer: WireMessage & Sendable>(
        _ call: any ServiceCall,
        for organization: String,
        _ compute: @escaping @Sendable () throws(Status) -> Answer
    ) {
        let packer = call.packer
        self.compute(call, for: organization) { () throws(Status) in
            packer.pack(try compute())
        } then: {
            call.answer($0)
        }
    }

    /// Packs an answer on another thread, and sends it.
    func reply(_ answer: some WireMessage & Sendable, to call: any ServiceCall) {
        self.compute(call, for: "") { answer }
    }

    /// Hands `proceed`, on this loop, what another thread has computed; ends the call when that fails.
    ///
    /// - Parameter isPlan: whether it can take seconds, so that other organizations' answers must not wait for it.
    func compute<Found: Sendable>(
        _ call: any ServiceCall,
        for organization: String,
        isPlan: Bool = false,
        _ compute: @escaping @Sendable () throws(Status) -> Found,
        then proceed: @escaping (Found) -> Void
    ) {
        let answers = self.surroundings.answers
        let answer = self.awaitAnswer(
            to: call,
            about: organization,
            among: answers.calls,
            otherwise: .tooManyAnswers,
            then: proceed
        )
        guard let answer else { return }
        let job = { @Sendable in answer.fulfil(compute) }
        let isTaken =
            isPlan ? self.surroundings.planners.submit(for: organization, job) : answers.submit(job)
        if !isTaken { answer.fulfil { () throws(Status) in throw .answersStopped } }
    }
}

extension Status {
    static let tooManyAnswers = Status(
        code: .unavailable,
        message: .tooManyLists,
        detail: ErrorDetail(
            reason: "OVERLOADED",
            retryAfterMilliseconds: NodeLimits.recordReadRetryMilliseconds
        )
    )
}
