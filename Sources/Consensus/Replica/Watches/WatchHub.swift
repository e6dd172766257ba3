package import BanderaClientProtocol
package import FlagStore
package import Flags

/// Who watches what on one client loop, and what each has been sent.
///
/// Promises (etcd's watch guarantees): a watcher gets every change of its environment after the
/// revision it named, in order, none twice. One that cannot keep up gets the latest state of each
/// flag that changed meanwhile, and one that is too far behind is told to resync and gets a
/// snapshot; never a hole. A frame that may end inside a change set is marked as partial. Performs no I/O.
///
/// Everything is sent by `takeTurn`, a bounded part at a time, so that no watch and no organization
/// holds up the others or the calls that the loop serves.
package struct WatchHub<Frame> {
    var watchers: [Watcher?] = []
    private var vacant: [Int] = []
    /// How many watches have come.
    private(set) var comers: UInt64 = 0
    /// The watches for rules.
    private(set) var slots: [EnvironmentID: [WatcherSlot]] = [:]
    /// The watches for values.
    var values = ValueWatches()
    /// What watches are in the middle of being sent.
    var cursors: [Int: WatchCursor] = [:]
    var valueJobs = ValueJobs()
    var snapshots = SharedSnapshots<Frame>()
    var recent: RecentChanges
    /// The latest change of each environment since `startedAt`.
    var lastChanged: [EnvironmentID: Revision] = [:]
    /// The same for urgent changes.
    var lastUrgent: [EnvironmentID: Revision] = [:]
    /// What changed before is not known here: the state came from the disk or from a snapshot.
    var startedAt: Revision
    /// Changes on their way to the watches that are up to date.
    var fanOuts: [EnvironmentID: FanOut<Frame>] = [:]
    var bookmarks: BookmarkRound<Frame>?
    var queue = TurnQueue()
    /// How urgent changes reach the watches.
    var deliveries = UrgentDeliveries()
    /// The wall clock, as the shell says before it lets the hub do anything.
    package var now = Timestamp(milliseconds: 0)
    package internal(set) var store: FlagStore
    /// How much one turn does, in units of `WatchWork`, but for the piece that it ends with.
    private let turnWork: Int

    /// - Parameters:
    ///   - recentBytesMax: the memory for changes that are kept for watches that resume or fell behind.
    ///   - turnWork: how much one turn does, in units of about a microsecond.
    package init(
        store: FlagStore,
        recentBytesMax: Int = .max,
        turnWork: Int = ReplicaLimits.turnWork
    ) {
        self.store = store
        self.turnWork = turnWork
        self.startedAt = store.applied
        self.recent = RecentChanges(after: store.applied, bytesMax: recentBytesMax)
    }

    /// The number of watches.
    package var count: Int { self.watchers.count - self.vacant.count }

    /// The bytes of snapshots that are kept in encoded form.
    package var keptSnapshotBytes: Int { self.snapshots.keptBytes }

    /// The watches of one environment, in the order in which they came.
    package func watchers(of environment: EnvironmentID) -> [WatcherSlot] {
        (self.slots[environment] ?? []) + self.values.slots(of: environment)
    }

    /// How many watches of an environment have acknowledged a revision.
    package func acknowledgedCount(_ environment: EnvironmentID, revision: Revision) -> Int {
        self.watchers(of: environment).count { slot in
            (self.watchers[slot.rawValue]?.acknowledged ?? .zero) >= revision
        }
    }

    /// Adds a watch, which `takeTurn` sends what it lacks.
    ///
    /// - Parameters:
    ///   - basis: the revision that the watcher has seen everything up to; `nil` asks for a
    ///     snapshot. A watch for values always begins with one.
    ///   - isVerified: whether the epoch of `basis` was found to be this cluster's.
    ///   - context: whose values are wanted; `nil` asks for rules.
    /// - Returns: `nil` when this loop serves as many watches as it may.
    package mutating func subscribe(
        to environment: EnvironmentID,
        after basis: Revision?,
        isVerified: Bool = false,
        context: EvaluationContext? = nil
    ) -> WatcherSlot? {
        guard self.count < ReplicaLimits.watchersPerLoopMax else { return nil }
        let basis = context == nil ? basis : nil
        self.comers += 1
        let watcher = Watcher(
            number: self.comers,
            environment: environment,
            sent: basis ?? .zero,
            acknowledged: basis ?? .zero,
            isUngreeted: basis != nil,
            isVerified: isVerified && basis != nil
        )
        let slot: WatcherSlot
        if let index = self.vacant.popLast() {
            self.watchers[index] = watcher
            slot = WatcherSlot(index)
        } else {
            self.watchers.append(watcher)
            slot = WatcherSlot(self.watchers.count - 1)
        }
        if let context {
            self.values.add(slot, to: environment, context)
        } else {
            self.slots[environment, default: []].append(slot)
        }
        if basis == nil { self.beginSnapshot(slot) }
        self.enqueue(slot)
        return slot
    }

    /// Forgets a watch.
    package mutating func unsubscribe(_ slot: WatcherSlot) {
        guard let watcher = self.watcher(slot) else { return }
        self.endCursor(slot)
        self.watchers[slot.rawValue] = nil
        self.vacant.append(slot.rawValue)
        self.deliveries.left(slot)
        if self.values.remove(slot, from: watcher.environment) { return }
        self.slots[watcher.environment]?.removeAll { $0 == slot }
        if self.slots[watcher.environment]?.isEmpty == true {
            self.slots[watcher.environment] = nil
        }
    }

    /// The watcher says that it has applied everything up to `revision`.
    package mutating func acknowledge(
        _ slot: WatcherSlot,
        revision: Revision,
        tally: RelayTally? = nil
    ) {
        guard let watcher = self.watcher(slot) else { return }
        // A claim beyond what was sent is a faulty client's: it must not count as progress.
        let believable = min(revision, watcher.sent)
        self.watchers[slot.rawValue]?.acknowledged = max(watcher.acknowledged, believable)
        self.deliveries.acknowledged(slot, revision: believable, tally: tally, now: self.now)
    }

    /// The revision up to which the watcher is known to have everything.
    package func acknowledged(_ slot: WatcherSlot) -> Revision {
        self.watcher(slot)?.acknowledged ?? .zero
    }

    /// Whether the watcher has flags to go on with: it came with a basis, or has processed a snapshot.
    package func hasBasis(_ slot: WatcherSlot) -> Bool {
        self.acknowledged(slot) > .zero
    }

    func watcher(_ slot: WatcherSlot) -> Watcher? {
        guard self.watchers.indices.contains(slot.rawValue) else { return nil }
        return self.watchers[slot.rawValue]
    }
}

// MARK: - Turns

extension WatchHub {
    /// Whether something waits to be sent: then `takeTurn` must be called again.
    package var hasWork: Bool { !self.queue.isEmpty }

    /// Sends a bounded part of what waits.
    ///
    /// The shell serves other calls before it lets the hub take the next turn.
    package mutating func takeTurn(to sink: inout some WatchSink<Frame>) {
        var work = 0
        while work < self.turnWork, let next = self.queue.next() {
            switch next {
            case .fanOut(let environment): work += self.continueFanOut(environment, to: &sink)
            case .watch(let slot, let number):
                guard let watcher = self.watcher(slot), watcher.number == number else { continue }
                self.watchers[slot.rawValue]?.isQueued = false
                work += self.catchUp(slot, watcher, to: &sink)
            case .bookmarks: work += self.continueBookmarks(to: &sink)
            }
        }
    }

    /// Sends a watch what it lacks, when its turn comes.
    ///
    /// Call whenever it has credit and room again.
    package mutating func resume(_ slot: WatcherSlot) {
        guard let watcher = self.watcher(slot), !watcher.isSynced else { return }
        self.enqueue(slot)
    }

    /// How much is done for one organization before the next one's turn.
    var pieceWork: Int { min(self.turnWork, ReplicaLimits.pieceWork) }

    func isUpToDate(_ watcher: Watcher) -> Bool {
        // What other environments do must not push a quiet one's watchers off the ring.
        self.changed(watcher.environment) <= watcher.sent
    }

    /// When an environment changed last, as far as is known.
    package func changed(_ environment: EnvironmentID) -> Revision {
        self.lastChanged[environment] ?? self.startedAt
    }

    /// Gives a watch a place in the queue, unless it has one.
    mutating func enqueue(_ slot: WatcherSlot) {
        guard let watcher = self.watcher(slot), !watcher.isQueued else { return }
        self.watchers[slot.rawValue]?.isQueued = true
        // A snapshot is no part of it: it takes too long to go first.
        let isUrgent =
            self.cursors[slot.rawValue] == nil && !self.lastUrgent.isEmpty
            && watcher.sent < self.lastUrgent[watcher.environment] ?? .zero
        self.queue.add(slot, watcher, isUrgent: isUrgent)
    }

    /// The watch must catch up by itself, when its turn comes.
    mutating func fallBehind(_ slot: WatcherSlot) {
        self.watchers[slot.rawValue]?.isSynced = false
        self.enqueue(slot)
    }

    /// An event with the epoch that its revision is from.
    func frame(for sink: inout some WatchSink<Frame>, _ event: WatchEvent) -> Frame {
        sink.prepare(WatchMessage(event: event, epoch: self.epoch(of: event)))
    }

    func epoch(of event: WatchEvent) -> UInt64 {
        let revision = event.revision ?? .zero
        // Of what this node has not applied it cannot know the epoch.
        return revision <= self.store.applied ? self.store.cluster.epoch(at: revision) : 0
    }
}
