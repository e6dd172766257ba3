internal import BanderaClientProtocol
package import BanderaWire
internal import Events
internal import FlagStore
internal import Flags
internal import Service
internal import Subscribers

/// Events that applications report, and evaluations that the node counts for them.
extension UsageCounter {
    /// Counts a report, and returns its receipt.
    func count(
        _ report: UsageReport,
        from sender: Caller,
        in context: ServiceContext
    ) async throws(Status) -> UsageReceipt {
        let organization = report.environment.organization
        // The evaluations of a batch, or parsing a long text, would delay the other calls of the event loop.
        let isLong = report.json?.count ?? 0 > MeasurementLimits.loopParsedBytesMax
        let isBatch = report.units.count + report.events.count > 1 || isLong
        let isOfSDK = report.json != nil
        let parse = { @Sendable [report] () throws(Status) in
            try report.parsed(in: context.store, now: context.now)
        }
        defer { context.hasLargeAnswer = false }
        let (report, rows) = try await isLong ? context.compute(for: organization, parse) : parse()
        guard report.waitsForCommit else {
            let count = { @Sendable () throws(Status) in
                try self.add(report, rows, from: sender, context.store, now: context.now)
            }
            guard isBatch || !report.isQuick(in: context.store, now: context.now) else {
                return try count()
            }
            return try await context.compute(for: organization, count)
        }
        guard let permit = try? context.enter(self.waitingReports, for: organization) else {
            // A program that exits cannot repeat its last report; with an ID, a repetition does no harm.
            if isOfSDK, report.client != 0 {
                _ = try await context.compute(for: organization) { () throws(Status) in
                    try self.add(report, rows, from: sender, context.store, now: context.now)
                }
            }
            throw .tooManyEvents
        }
        let (results, committed) = AsyncStream.makeStream(of: Result<UsageReceipt, Status>.self)
        // The report counts even if its sender stops waiting.
        _ = try await context.host.runtime.shielded {
            try await context.host.compute(.query(of: organization)) { () throws(Status) in
                try self.add(report, rows, from: sender, context.store, now: context.now) {
                    result in
                    committed.yield(result)
                    extendLifetime(permit)
                }
            }
        }
        for await result in results {
            let receipt = try result.get()
            if receipt.keepsEvents {
                try await self.keeper.enterCustody(following: context.store, on: context.host)
            }
            return receipt
        }
        throw Status(code: .cancelled)
    }

    /// Counts what a relay passes on, as if its client had called this node.
    func count(
        _ relayed: RelayedUsage,
        in context: ServiceContext
    ) async throws(Status) -> UsageReceipt {
        try context.caller.checkRelaying()
        if let report = try relayed.unpackedReport() {
            return try await self.count(report, from: relayed.caller, in: context)
        }
        defer { context.hasLargeAnswer = false }
        return try await context.compute(for: relayed.environment.organization) {
            var batch = ServedBatch(
                in: relayed.environment,
                to: relayed.caller,
                from: SharedStore(context.store),
                now: context.now
            )
            let size = MeasurementLimits.servedBatchMax
            for start in stride(from: 0, to: relayed.evaluations.count, by: size) {
                batch.evaluations = Array(relayed.evaluations[start...].prefix(size))
                self.count(batch)
            }
            return UsageReceipt(dropped: 0)
        }
    }

    /// Counts an application's evaluations, which evaluates their flags again.
    package func count(_ batch: ServedBatch) {
        guard !batch.caller.authority.role.isHuman else { return }
        self.reads.add(batch.evaluations, in: batch.environment, by: batch.caller, now: batch.now)
        if let report = EventIntake.read(batch) { self.queue(for: report).add(served: report) }
    }

    /// Queues a report, and returns its receipt; `completion` receives it after the commit.
    private func add(
        _ report: UsageReport,
        _ rows: [EventRow],
        from caller: Caller,
        _ store: FlagStore,
        now: Timestamp,
        completion: (@Sendable (Result<UsageReceipt, Status>) -> Void)? = nil
    ) throws(Status) -> UsageReceipt {
        guard var counted = EventIntake.read(report, rows: rows, from: caller, store, now: now)
        else {
            throw .noEnvironment(report.environment)
        }
        if counted.rowBytes > 0 {
            guard let admission = self.keeper.admitReport() else { throw .nodeIsLeaving }
            counted.admission = admission
        }
        counted.completion = completion
        if let completion, let (change, undo) = counted.stage() {
            // The sender relies on the answer, so the raw events reach the disk before the log.
            let keeper = self.keeper
            guard keeper.hasRoom else { throw .tooManyEvents }
            counted.completion = { [ticket = counted.ticket] result in
                keeper.afterWrites {
                    let dropped = keeper.takeDropped(of: ticket)
                    completion(result.map { $0.adding(notKept: dropped) })
                }
            }
            keeper.submit([change])
            keeper.afterWrites { [counted] in
                guard !self.queue(for: counted).add(counted) else { return }
                keeper.submit([undo])
                counted.completion?(.failure(.tooManyEvents))
            }
        } else if !self.queue(for: counted).add(counted) {
            throw .tooManyEvents
        }
        var receipt = counted.receipt
        receipt.isDuplicate = counted.isCommitted(in: store, now: now)
        if !receipt.isDuplicate { self.reads.add(report, from: caller, store, now: now) }
        return receipt
    }
}

extension UsageReceipt {
    fileprivate func adding(notKept count: UInt64) -> UsageReceipt {
        var receipt = self
        receipt.dropped = self.dropped.addingCapped(count)
        receipt.uncounted.add(count, .notKept)
        return receipt
    }
}

extension Status {
    fileprivate static let nodeIsLeaving = Status(
        code: .unavailable,
        message: "this node is being removed, so the report was not counted: send it to another",
        detail: ErrorDetail(reason: .overloaded, retryAfterMilliseconds: 1_000)
    )

    package static let tooManyEvents = Status(
        code: .unavailable,
        message: "too many events wait on this node, so the report was not counted: send it again",
        detail: ErrorDetail(reason: .overloaded, retryAfterMilliseconds: 1_000)
    )
}

extension UsageReport {
    /// Whether an event loop has the time to evaluate the flags that its units name.
    fileprivate func isQuick(in store: FlagStore, now: Timestamp) -> Bool {
        guard let view = store.view(of: self.environment) else { return true }
        let budget = FlagsLimits.loopWorkMax / max(1, self.units.count)
        return self.units.allSatisfy { unit in
            let meter = WorkMeter(view, for: unit.context, budget: budget)
            return (unit.events + unit.counts).allSatisfy {
                // An event without a flag counts for every flag that is measured.
                !$0.flag.isEmpty && meter.evaluate(FlagKey($0.flag), now: now) != nil
            }
        }
    }
}
