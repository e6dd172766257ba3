internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import Service

/// Events that applications report, and evaluations that the node counts for them.
extension ClientLoop {
    /// Counts a report, and answers with a receipt.
    func count(_ report: UsageReport, for call: any ServiceCall, _ caller: Caller) throws(Status) {
        let (usage, store, now) = (self.surroundings.usage, self.store, self.now)
        let organization = report.environment.organization
        guard report.waitsForCommit else {
            let count = { @Sendable () throws(Status) in
                try usage.add(report, from: caller, store, now: now)
            }
            // The evaluations of a batch, or parsing a long text, would delay the other calls of this loop.
            let isLong = report.json?.count ?? 0 > NodeLimits.loopParsedBytesMax
            guard report.units.count + report.events.count > 1 || isLong else {
                return call.answer(try count())
            }
            return self.compute(call, for: organization, count)
        }
        let answer: AwaitedAnswer<UsageReceipt>? = self.awaitAnswer(
            to: call,
            about: organization,
            among: usage.waitingReports,
            otherwise: .tooManyEvents
        ) { call.answer($0) }
        guard let answer else { return }
        let isTaken = self.surroundings.answers.submit {
            do throws(Status) {
                _ = try usage.add(report, from: caller, store, now: now) { result in
                    answer.fulfil { () throws(Status) in try result.get() }
                }
            } catch {
                answer.fulfil { () throws(Status) in throw error }
            }
        }
        if !isTaken { answer.fulfil { () throws(Status) in throw .answersStopped } }
    }

    /// Counts what a relay passes on, as if its client had called this node.
    func count(_ relayed: RelayedUsage, for call: any ServiceCall) throws(Status) {
        if let report = try relayed.unpackedReport() {
            return try self.count(report, for: call, relayed.caller)
        }
        let (usage, store, now) = (self.surroundings.usage, self.watches.shared, self.now)
        self.compute(call, for: relayed.environment.organization) { () -> UsageReceipt in
            for served in relayed.evaluations {
                guard let report = EventIntake.read(served, of: relayed, store, now: now) else {
                    continue
                }
                usage.queue(for: report).add(served: report)
            }
            return UsageReceipt(dropped: 0)
        }
    }

    /// Counts an application's evaluation of one flag, if its door asks for that.
    func count(_ request: EvaluateRequest, for call: any ServiceCall, _ caller: Caller) {
        guard call.countsEvaluation, !caller.authority.role.isHuman,
            let report = EventIntake.read(request, from: caller, self.watches.shared, now: self.now)
        else { return }
        self.surroundings.usage.queue(for: report).add(served: report)
    }
}

extension UsageCounter {
    /// Queues a report, and returns its receipt; `completion` receives it after the commit.
    fileprivate func add(
        _ report: UsageReport,
        from caller: Caller,
        _ store: FlagStore,
        now: Timestamp,
        completion: (@Sendable (Result<UsageReceipt, Status>) -> Void)? = nil
    ) throws(Status) -> UsageReceipt {
        let report = try report.parsed(in: store, now: now)
        guard var counted = EventIntake.read(report, from: caller, store, now: now) else {
            throw .noEnvironment(report.environment)
        }
        counted.completion = completion
        if let completion, let (change, undo) = counted.stage() {
            // The sender relies on the answer, so the raw events reach the disk before the log.
            let keeper = self.keeper
            guard keeper.hasRoom else { throw .tooManyEvents }
            counted.completion = { result in keeper.afterWrites { completion(result) } }
            keeper.submit([change])
            keeper.afterWrites { [counted] in
                guard !self.queue(for: counted).add(counted) else { return }
                keeper.submit([undo])
                completion(.failure(.tooManyEvents))
            }
        } else if !self.queue(for: counted).add(counted) {
            throw .tooManyEvents
        }
        var receipt = counted.receipt
        receipt.isDuplicate = counted.isCommitted(in: store, now: now)
        return receipt
    }
}

extension Status {
    static let tooManyEvents = Status(
        code: .unavailable,
        message: "too many events wait on this node, so the report was not counted: send it again",
        detail: ErrorDetail(reason: "OVERLOADED", retryAfterMilliseconds: 1_000)
    )
}
