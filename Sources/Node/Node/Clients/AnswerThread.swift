/// Puts together long answers from the state, such as lists of thousands of flags, so that the client
/// loops serve everybody else meanwhile.
final class AnswerThread: Sendable {
    /// The answers that wait or are being put together.
    let calls = WaitingCalls(perOrganizationMax: NodeLimits.answersPerOrganizationMax)
    private let worker = JobThread()

    /// Whether the job will be done: not once the thread was stopped.
    func submit(_ job: @escaping @Sendable () -> Void) -> Bool { self.worker.submit(job) }

    func stop() async { await self.worker.stop() }
}
