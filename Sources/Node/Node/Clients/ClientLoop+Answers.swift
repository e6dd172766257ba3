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
        let answers = self.surroundings.answers
        let answer = self.awaitAnswer(
            to: call,
            about: organization,
            among: answers.calls,
            otherwise: .tooManyAnswers
        ) { call.answer($0) }
        guard let answer else { return }
        let packer = call.packer
        let isTaken = answers.submit {
            answer.fulfil { () throws(Status) in packer.pack(try compute()) }
        }
        if !isTaken { answer.fulfil { () throws(Status) in throw .answersStopped } }
    }
}

extension Status {
    fileprivate static let tooManyAnswers = Status(
        code: .unavailable,
        message: .tooManyLists,
        detail: ErrorDetail(
            reason: "OVERLOADED",
            retryAfterMilliseconds: NodeLimits.recordReadRetryMilliseconds
        )
    )
}
