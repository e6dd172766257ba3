package import BanderaClientProtocol
package import BanderaUsage
package import BanderaWire
package import FlagStore
package import Flags

/// How what a node counted gets into the replicated state: batch after batch, each once.
///
/// Batches are written within a session of the node's own, so that one whose outcome is not known
/// is repeated and counted once. Only when the session is gone meanwhile (after an hour without a
/// leader) nobody can tell: then the batch counts as dropped, never twice. While there is no leader
/// one batch waits here and the queues fill up to their limits. Performs no I/O.
package struct UsagePosting: Sendable {
    /// The reason to look for a batch.
    package enum Occasion {
        /// The long interval has passed: everything is due.
        case usage
        /// The short interval has passed: events that somebody waits for are due.
        case observations
        /// The last batch has left events behind.
        case backlog
    }

    private var session: Revision?
    private var sequence: UInt64 = 0
    /// What is being written.
    private var batch: UsageBatch?
    /// The batcher that the batch is from; `nil` if it is the aggregator's.
    private var source: Int?
    /// The next batcher of the current round, in which each one that is due writes a batch.
    private var turn = 0
    /// Whether an earlier try may have been written.
    private var mayBeLogged = false
    /// Whether an answer is awaited.
    private var isWaiting = false
    /// Whether there was more to write than went into the last batch, or nothing could be yet.
    package private(set) var isBehind = false
    /// Whether the next batch is the aggregator's.
    private var isUsageDue = false
    /// The sources of events, which take turns.
    package private(set) var batchers: [EventBatcher]

    package init(batchers: [EventBatcher] = []) { self.batchers = batchers }

    /// Whether events are due.
    package var hasBacklog: Bool { self.batchers.contains(where: \.isDue) }

    /// Whether nothing is being written, and no events wait.
    package var isEmpty: Bool { self.batch == nil && self.batchers.allSatisfy(\.isEmpty) }

    /// What is to be written now; `nil` when there is nothing, or an answer is awaited.
    ///
    /// - Parameter aggregator: the node's counts of calls and deliveries.
    package mutating func next(
        _ aggregator: inout UsageAggregator,
        _ occasion: Occasion = .usage,
        _ store: FlagStore = FlagStore(),
        now: Timestamp = Timestamp(milliseconds: 0)
    ) -> WriteRequest? {
        if occasion == .usage { self.isUsageDue = !aggregator.isEmpty }
        for index in self.batchers.indices where occasion != .backlog {
            self.batchers[index].poll(includingUsage: occasion == .usage)
        }
        guard !self.isWaiting, self.isUsageDue || self.hasBacklog || self.batch != nil else {
            return nil
        }
        let isRetry = self.batch != nil || self.session == nil
        guard occasion == .usage || self.hasBacklog || self.source != nil || !isRetry else {
            return nil
        }
        self.isWaiting = true
        guard let session else {
            self.isBehind = self.isUsageDue
            return WriteRequest(command: .openSession)
        }
        if self.batch == nil {
            self.batch = self.nextBatch(&aggregator, store, now: now)
            self.sequence += 1
        }
        return self.batch.map {
            WriteRequest(session: session, sequence: self.sequence, command: .recordUsage($0))
        }
    }

    private mutating func nextBatch(
        _ aggregator: inout UsageAggregator,
        _ store: FlagStore,
        now: Timestamp
    ) -> UsageBatch {
        // A round begins with all that is urgent by now, so that no batcher runs ahead of the others.
        for index in self.batchers.indices where self.turn == 0 {
            self.batchers[index].poll(includingUsage: false)
        }
        let due = self.batchers.indices.filter { $0 >= self.turn && self.batchers[$0].isDue }
        if !self.isUsageDue, let index = due.first {
            self.source = index
            self.turn = due.dropFirst().first ?? 0
            return self.batchers[index].next(store, now: now)
        }
        let batch = aggregator.drain()
        self.isBehind = !aggregator.isEmpty
        self.isUsageDue = false
        return batch
    }

    /// Takes the answer to what `next` gave last.
    package mutating func answered(
        _ result: Result<Outcome, Status>,
        _ aggregator: inout UsageAggregator
    ) {
        self.isWaiting = false
        switch result {
        case .success(.done(let revision)):
            if self.session == nil { (self.session, self.sequence) = (revision, 0) }
            if let source { self.batchers[source].committed(at: revision) }
            self.forgetBatch()
        case .success(.refused(let refusal)):
            let isSessionGone =
                refusal.code == .sessionExpired || refusal.code == .sequenceTooOld
            if isSessionGone { self.session = nil }
            if refusal.code == .stale || isSessionGone && !self.mayBeLogged {
                self.putBack(&aggregator)
            } else {
                self.drop(&aggregator)
            }
        case .failure(let status) where status.code == .invalidArgument:
            // It can never be written: what comes after it must not wait for it.
            self.drop(&aggregator)
        case .failure(let status):
            // The same again, under the same number.
            if self.batch != nil, status.code == .unknown { self.mayBeLogged = true }

        }
    }

    /// Gives up the events that are not committed.
    mutating func abandon() {
        for index in self.batchers.indices { self.batchers[index].abandon() }
    }

    private mutating func putBack(_ aggregator: inout UsageAggregator) {
        if let source {
            self.batchers[source].refused()
        } else if let batch {
            aggregator.putBack(batch)
        }
        self.forgetBatch()
    }

    private mutating func drop(_ aggregator: inout UsageAggregator) {
        if let source {
            self.batchers[source].lost()
        } else if let batch {
            aggregator.drop(batch.total)
        }
        self.forgetBatch()
    }

    private mutating func forgetBatch() {
        self.batch = nil
        self.source = nil
        self.mayBeLogged = false
    }
}

extension UsageBatch {
    /// How many evaluations and events it counts.
    fileprivate var total: UInt64 {
        self.rows.lazy.filter { $0.dimension == .total }.reduce(self.dropped) {
            $0.addingCapped($1.counts.total)
        }
    }
}
