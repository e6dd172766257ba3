package import BanderaClientProtocol
package import BanderaUsage
internal import BanderaWire
internal import FlagStore
internal import Flags
package import Replica

/// How what a node counted gets into the replicated state: batch after batch, each once.
///
/// Batches are written within a session of the node's own, so that one whose outcome is not known
/// is repeated and counted once. Only when the session is gone meanwhile (after an hour without a
/// leader) nobody can tell: then the batch counts as dropped, never twice. While there is no leader
/// one batch waits here and the aggregator fills up to its limits. Performs no I/O.
package struct UsagePosting: Sendable {
    private var session: Revision?
    private var sequence: UInt64 = 0
    /// What is being written.
    private var batch: UsageBatch?
    /// Whether an earlier try may have been written.
    private var mayBeLogged = false
    /// Whether an answer is awaited.
    private var isWaiting = false
    /// Whether there was more to write than went into the last batch, or nothing could be yet.
    package private(set) var isBehind = false
    /// Whether usage was due while observations were being written; the next batch includes it.
    private var isUsageDue = false
    /// Exposures and outcomes of experiments.
    ///
    /// Every batch takes some.
    package var observations = ObservationQueue()
    /// Whether the last write left observations behind.
    package private(set) var hasBacklog = false

    package init() {}

    /// What is to be written now; `nil` when there is nothing, or an answer is awaited.
    ///
    /// - Parameter includingUsage: `false` between the intervals of usage, when only observations are due.
    package mutating func next(
        _ aggregator: inout UsageAggregator,
        includingUsage: Bool = true
    ) -> WriteRequest? {
        if includingUsage { self.isUsageDue = !aggregator.isEmpty }
        guard !self.isWaiting, self.isUsageDue || !self.isEmpty else { return nil }
        let hasObservations =
            !self.observations.isEmpty || self.batch?.observations.isEmpty == false
        let isRetry = self.batch != nil || self.session == nil
        guard includingUsage || hasObservations || !isRetry else { return nil }
        self.isWaiting = true
        defer { self.hasBacklog = !self.observations.isEmpty }
        guard let session else {
            self.isBehind = self.isUsageDue
            return WriteRequest(command: .openSession)
        }
        if self.batch == nil {
            var batch = UsageBatch(node: aggregator.node)
            if self.isUsageDue {
                batch = aggregator.drain()
                self.isBehind = !aggregator.isEmpty
                self.isUsageDue = false
            }
            batch.observations = self.observations.drain()
            self.batch = batch
            self.sequence += 1
        }
        guard let batch else { return nil }
        return WriteRequest(
            session: session,
            sequence: self.sequence,
            command: .recordUsage(batch)
        )
    }

    /// Whether nothing is being written, and no observations wait.
    package var isEmpty: Bool { self.batch == nil && self.observations.isEmpty }

    /// Takes the answer to what `next` gave last.
    package mutating func answered(
        _ result: Reply.Result,
        _ aggregator: inout UsageAggregator
    ) {
        self.isWaiting = false
        switch result {
        case .judged(.done(let revision)):
            if self.session == nil {
                self.session = revision
                self.sequence = 0
            } else {
                self.forgetBatch()
            }
        case .judged(.refused(let refusal)):
            let isSessionGone =
                refusal.code == .sessionExpired || refusal.code == .sequenceTooOld
            if isSessionGone { self.session = nil }
            if let batch {
                if isSessionGone, !self.mayBeLogged {
                    aggregator.putBack(batch)
                    for report in batch.observations { self.observations.add(report) }
                } else {
                    self.drop(batch, &aggregator)
                }
            }
            self.forgetBatch()
        case .failed(let status) where status.code == .invalidArgument:
            // It can never be written: what comes after it must not wait for it.
            if let batch { self.drop(batch, &aggregator) }
            self.forgetBatch()
        case .failed(let status):
            // The same again, under the same number.
            if self.batch != nil, status.code == .unknown { self.mayBeLogged = true }
        case .routed, .routeUnavailable, .readable, .administered:
            preconditionFailure("a batch of usage was answered with something else")
        }
    }

    private mutating func drop(_ batch: UsageBatch, _ aggregator: inout UsageAggregator) {
        aggregator.drop(batch.total)
        for report in batch.observations { self.observations.add(report.asDropped) }
    }

    private mutating func forgetBatch() {
        self.batch = nil
        self.mayBeLogged = false
    }
}

extension UsageBatch {
    /// How many evaluations and events it counts.
    fileprivate var total: UInt64 {
        self.rows.lazy.filter { $0.dimension == .total }.reduce(self.dropped) { sum, row in
            let (next, isOver) = sum.addingReportingOverflow(row.counts.total)
            return isOver ? .max : next
        }
    }
}
