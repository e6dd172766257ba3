internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// What flags are for the contexts of those who watch values.
extension WatchHub {
    /// What some changes can have done to values; `nil` when nobody watches any.
    func news(of lot: ChangeLot, in environment: EnvironmentID) -> FanOut<Frame>.News? {
        guard let first = lot.changes.first, let last = lot.changes.last, let after = lot.after,
            !self.values.slots(of: environment).isEmpty
        else { return nil }
        return FanOut.News(
            first: first.revision,
            last: last.revision,
            affected: AffectedFlags(
                by: lot.changes,
                in: environment,
                before: lot.before,
                self.store
            ),
            before: lot.before,
            after: after,
            urgent: lot.isUrgent ? lot.changes.filter(\.isUrgent).map(\.revision) : []
        )
    }

    /// Sends a watch what has become something else for it; returns the work.
    ///
    /// Only flags that the changes can have affected are evaluated, as they were and as they are.
    mutating func send(
        _ news: [FanOut<Frame>.News],
        for context: EvaluationContext,
        to slot: WatcherSlot,
        through sink: inout some WatchSink<Frame>
    ) -> Int {
        var work = WatchWork.visit
        for news in news {
            guard let watcher = self.watcher(slot), watcher.isSynced else { return work }
            guard watcher.sent < news.last else { continue }
            guard watcher.sent < news.first else {
                self.fallBehind(slot)
                return work
            }
            var round = ValueRound(
                news.affected,
                since: news.before,
                in: news.after,
                through: news.last
            )
            let count = min(news.affected.keys.count, ReplicaLimits.evaluationsPerPiece)
            let progress = round.gather(
                context,
                now: self.evaluationTime,
                max: ReplicaLimits.evaluationsPerPiece
            )
            work += WatchWork.evaluations(2 * count, estimate: round.work)
            if case .complete = progress, round.isSilent {
                self.watchers[slot.rawValue]?.sent = news.last
                continue
            }
            for revision in news.urgent { self.deliveries.add(slot, to: revision) }
            guard case .complete = progress else {
                // The rest when its turn comes.
                sink.evaluates(true, for: slot)
                self.cursors[slot.rawValue] = .values(round)
                self.fallBehind(slot)
                return work
            }
            work += WatchWork.delivery(bytes: round.frameBytes)
            let frame = self.frame(for: &sink, round.event(isPartial: false))
            guard sink.deliver(frame, to: slot) else {
                self.watchers[slot.rawValue]?.isSynced = false
                return work
            }
            self.watchers[slot.rawValue]?.sent = news.last
        }
        return work
    }

    /// Evaluates and sends the next part of the values that a watch lacks; returns the work.
    mutating func continueValues(
        _ round: ValueRound,
        _ slot: WatcherSlot,
        to sink: inout some WatchSink<Frame>
    ) -> Int {
        guard let context = self.values.context(of: slot) else { return WatchWork.visit }
        sink.evaluates(true, for: slot)
        var round = round
        let progress = round.gather(
            context,
            now: self.evaluationTime,
            max: ReplicaLimits.evaluationsPerPiece
        )
        var work = WatchWork.evaluations(ReplicaLimits.evaluationsPerPiece, estimate: round.work)
        let isComplete: Bool
        switch progress {
        case .unfinished:
            self.cursors[slot.rawValue] = .values(round)
            self.enqueue(slot)
            return work
        case .costly:
            self.awaitValueJob(round, of: slot)
            return work
        case .full: isComplete = false
        case .complete: isComplete = true
        }
        if !round.isSilent {
            let frame = self.frame(for: &sink, round.event(isPartial: !isComplete))
            work += WatchWork.encoding(bytes: round.frameBytes)
            guard sink.deliver(frame, to: slot) else {
                round.goBack()
                self.cursors[slot.rawValue] = .values(round)
                return work
            }
            work += WatchWork.delivery(bytes: round.frameBytes)
            round.sent()
        }
        if isComplete {
            sink.evaluates(false, for: slot)
            self.cursors[slot.rawValue] = nil
            self.watchers[slot.rawValue]?.sent = round.revision
        } else {
            self.cursors[slot.rawValue] = .values(round)
        }
        self.enqueue(slot)
        return work
    }

    /// By this node's clock a date may be ahead that the leader has recorded as passed.
    var evaluationTime: Timestamp { max(self.now, self.store.time) }
}
