internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// What a watch is in the middle of being sent, interrupted by the end of its turn or by lack of
/// credit.
enum WatchCursor: Sendable {
    /// A shared snapshot, and which of its parts comes next.
    case rules(snapshot: UInt64, revision: Revision, next: Int)
    case values(ValueRound)
    /// The round waits for a `ValueJob`.
    case costly(ValueRound, job: UInt64)
}

/// Watches that lack something.
extension WatchHub {
    /// Sends a watch everything anew: what it knows is not what was here.
    package mutating func restart(_ slot: WatcherSlot) {
        guard self.watcher(slot) != nil else { return }
        self.watchers[slot.rawValue]?.sent = .zero
        self.watchers[slot.rawValue]?.acknowledged = .zero
        self.watchers[slot.rawValue]?.isUngreeted = false
        self.beginSnapshot(slot)
        self.enqueue(slot)
    }

    /// Tells a watch again how far the log has got, when it lacks nothing.
    package mutating func greet(_ slot: WatcherSlot) {
        guard self.watcher(slot) != nil else { return }
        self.watchers[slot.rawValue]?.isUngreeted = true
        self.fallBehind(slot)
    }

    mutating func beginSnapshot(_ slot: WatcherSlot) {
        guard let watcher = self.watcher(slot) else { return }
        self.endCursor(slot)
        self.watchers[slot.rawValue]?.isSynced = false
        guard self.values.context(of: slot) == nil else {
            let view = self.store.view(of: watcher.environment)
            self.cursors[slot.rawValue] = .values(ValueRound(all: view, at: self.store.applied))
            return
        }
        let environment = watcher.environment
        guard
            let joined = self.snapshots.join(
                environment,
                changed: self.changed(environment),
                self.store
            )
        else { return }
        self.cursors[slot.rawValue] = .rules(
            snapshot: joined.number,
            revision: joined.revision,
            next: 0
        )
        // The client may wait for a revision that this node had when it came.
        if joined.revision < self.store.applied { self.watchers[slot.rawValue]?.isUngreeted = true }
    }

    /// The watch is not sent any more of what it is in the middle of.
    mutating func endCursor(_ slot: WatcherSlot) {
        guard let cursor = self.cursors.removeValue(forKey: slot.rawValue) else { return }
        if case .rules(let snapshot, _, _) = cursor { self.snapshots.leave(snapshot) }
    }

    /// Sends a watch the next frame of what it lacks; returns the work.
    ///
    /// It gets another turn, unless it takes nothing now or lacks nothing any more.
    mutating func catchUp(
        _ slot: WatcherSlot,
        _ watcher: Watcher,
        to sink: inout some WatchSink<Frame>
    ) -> Int {
        switch self.cursors[slot.rawValue] {
        case .rules(let snapshot, let revision, let next):
            return self.continueSnapshot((snapshot, revision, next), slot, to: &sink)
        case .values(let round): return self.continueValues(round, slot, to: &sink)
        case .costly: return WatchWork.visit
        case nil: break
        }
        guard !watcher.isSynced else { return WatchWork.visit }
        guard !self.isUpToDate(watcher) else { return self.becomeSynced(slot, watcher, to: &sink) }
        let (missing, work) = self.missing(of: watcher)
        guard let missing, missing.changes.count <= ReplicaLimits.coalescedFlagsMax else {
            return work + self.resync(slot, to: &sink)
        }
        guard !missing.changes.isEmpty else {
            return work + self.becomeSynced(slot, watcher, to: &sink)
        }
        guard self.values.context(of: slot) == nil else {
            self.beginMissingValues(missing.changes, slot, watcher)
            return work + missing.changes.count
        }
        return work + self.deliverMissing(missing, watcher, slot, to: &sink)
    }

    /// What a watch lacks: from the recent changes, or else from the state; `nil` if neither tells.
    private func missing(
        of watcher: Watcher
    ) -> (missing: (changes: [Change], droppedAny: Bool)?, work: Int) {
        let (environment, sent) = (watcher.environment, watcher.sent)
        guard sent < self.recent.floor, watcher.isVerified else {
            let applied = self.store.applied.rawValue
            let looked = min(UInt64(self.recent.count), applied - min(sent.rawValue, applied))
            let work = Int(looked / WatchWork.changesPerUnit)
            return (self.recent.coalesced(environment, after: sent), work)
        }
        let changes = self.store.changes(
            in: environment,
            after: sent,
            countMax: ReplicaLimits.coalescedFlagsMax
        )
        let looked = self.store.view(of: environment)?.flagCount ?? 0
        return (changes.map { ($0, true) }, looked / Int(WatchWork.changesPerUnit))
    }

    /// The changes that the watch lacks are not kept any more: it gets a snapshot.
    private mutating func resync(
        _ slot: WatcherSlot,
        to sink: inout some WatchSink<Frame>
    ) -> Int {
        let frame = self.frame(for: &sink, .resync(reason: "the changes since are no longer kept"))
        guard sink.deliver(frame, to: slot) else { return WatchWork.visit }
        self.watchers[slot.rawValue]?.isUngreeted = false
        self.beginSnapshot(slot)
        self.enqueue(slot)
        return WatchWork.delivery(bytes: 0)
    }

    /// Sends the next part of a snapshot, which other watches may have been sent before.
    private mutating func continueSnapshot(
        _ cursor: (snapshot: UInt64, revision: Revision, next: Int),
        _ slot: WatcherSlot,
        to sink: inout some WatchSink<Frame>
    ) -> Int {
        let epoch = self.store.cluster.epoch(at: cursor.revision)
        let piece = self.snapshots.piece(cursor.next, of: cursor.snapshot) { event in
            sink.prepare(WatchMessage(event: event, epoch: epoch))
        }
        guard let piece else { preconditionFailure("snapshot \(cursor.snapshot) has gone") }
        var work = piece.isNew ? WatchWork.encoding(bytes: piece.bytes) : WatchWork.visit
        let conversions = sink.conversionCount(of: piece.frame)
        guard sink.deliver(piece.frame, to: slot) else { return work }
        if sink.conversionCount(of: piece.frame) > conversions {
            work += WatchWork.conversion(bytes: piece.bytes)
        }
        if piece.isLast {
            self.endCursor(slot)
            self.watchers[slot.rawValue]?.sent = cursor.revision
        } else {
            self.cursors[slot.rawValue] = .rules(
                snapshot: cursor.snapshot,
                revision: cursor.revision,
                next: cursor.next + 1
            )
        }
        self.enqueue(slot)
        return work + WatchWork.delivery(bytes: piece.bytes)
    }

    /// The watch lacks nothing; one that has come back and heard nothing is told so.
    private mutating func becomeSynced(
        _ slot: WatcherSlot,
        _ watcher: Watcher,
        to sink: inout some WatchSink<Frame>
    ) -> Int {
        guard watcher.isUngreeted else {
            self.watchers[slot.rawValue]?.isSynced = true
            return WatchWork.visit
        }
        // It may come from a node that was ahead of this one.
        let revision = max(watcher.sent, self.store.applied)
        let frame = self.frame(for: &sink, .bookmark(revision: revision))
        guard sink.deliver(frame, to: slot) else { return WatchWork.visit }
        self.watchers[slot.rawValue]?.isSynced = true
        self.watchers[slot.rawValue]?.isUngreeted = false
        self.watchers[slot.rawValue]?.sent = revision
        return WatchWork.delivery(bytes: 0)
    }

    /// A watcher that lags a little gets every single change; one that lags more gets the latest
    /// state of each flag.
    ///
    /// What does not fit into one frame follows in the next. All frames but the last are partial: coalescing
    /// can move a part of a change set to any later one.
    private mutating func deliverMissing(
        _ missing: (changes: [Change], droppedAny: Bool),
        _ watcher: Watcher,
        _ slot: WatcherSlot,
        to sink: inout some WatchSink<Frame>
    ) -> Int {
        var changes = missing.changes
        var coalesced = missing.droppedAny
        if coalesced,
            let all = self.recent.all(
                watcher.environment,
                after: watcher.sent,
                max: ReplicaLimits.flagsPerFrameMax
            )
        {
            changes = all
            coalesced = false
        }
        let (count, bytes) = FrameBudget.part(
            of: changes,
            from: 0,
            max: ReplicaLimits.flagsPerFrameMax,
            size: \.packedBytesMax
        )
        let last = changes[count - 1].revision
        let part = Array(changes[..<count])
        let event = WatchEvent.Changes(
            revision: last,
            changes: part,
            coalesced: coalesced,
            isPartial: count < changes.count
        )
        let frame = self.frame(for: &sink, .changes(event))
        let work = WatchWork.encoding(bytes: bytes)
        guard sink.deliver(frame, to: slot) else { return work }
        self.watchers[slot.rawValue]?.isUngreeted = false
        self.watchers[slot.rawValue]?.sent = last
        self.enqueue(slot)
        return work + WatchWork.delivery(bytes: bytes)
    }

    /// A watch that lags gets all values that may have changed since: what it was sent is not known.
    private mutating func beginMissingValues(
        _ changes: [Change],
        _ slot: WatcherSlot,
        _ watcher: Watcher
    ) {
        guard let last = changes.last else { return }
        for change in changes where change.isUrgent {
            self.deliveries.add(slot, to: change.revision)
        }
        let affected = AffectedFlags(
            by: changes,
            in: watcher.environment,
            before: nil,
            self.store
        )
        let environment = watcher.environment
        let isAnyHidden = affected.keys.contains {
            self.store.flag(environment, $0)?.flag.isHiddenFromClients == true
        }
        if isAnyHidden {
            // Whether it was told of such a flag before is not known: it is not told the name, but sent all that
            // it may know.
            self.beginSnapshot(slot)
        } else {
            let view = self.store.view(of: environment)
            self.cursors[slot.rawValue] = .values(
                ValueRound(affected, since: nil, in: view, through: last.revision)
            )
        }
        self.enqueue(slot)
    }
}
