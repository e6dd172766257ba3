internal import BanderaClientProtocol
package import FlagStore
internal import Flags

/// What the replica publishes.
extension WatchHub {
    /// Takes over a new state, whose changes go out in the next turns.
    ///
    /// A writer must see its write as soon as it is answered, but its answer need not wait until
    /// thousands of watchers have been told.
    package mutating func adopt(_ publication: Publication) {
        let before = self.store
        self.store = publication.store
        precondition(
            before.applied <= self.store.applied,
            "publication \(self.store.applied) is older than \(before.applied)"
        )
        if publication.isReplaced { self.startAgain() }
        // By runs of one environment: hashing the names for each change of a large set would hold up the loop.
        var watched: [EnvironmentID: [Change]] = [:]
        var rest = publication.changes[...]
        while let environment = rest.first?.environment {
            let run = rest.prefix { $0.environment == environment }
            rest = rest.dropFirst(run.count)
            self.lastChanged[environment] = run.last?.revision
            for change in run {
                self.recent.append(change)
                if change.isUrgent { self.begin(measuring: change) }
            }
            // Every watch catches up by itself.
            guard !publication.isReplaced else { continue }
            self.snapshots.forgetLatest(of: environment)
            guard self.slots[environment] != nil || !self.values.slots(of: environment).isEmpty
            else { continue }
            if run.count == publication.changes.count {
                return self.fanOut(publication.changes, of: environment, before)
            }
            watched[environment, default: []] += run
        }
        // The order of environments does not matter to any watcher; sorting keeps runs equal.
        for (environment, own) in watched.sorted(by: { $0.key < $1.key }) {
            self.fanOut(own, of: environment, before)
        }
    }

    /// Takes over a state that may be of another history, and sends every watch a snapshot.
    package mutating func replace(by store: FlagStore) {
        self.store = store
        self.startAgain()
        for index in self.watchers.indices { self.restart(WatcherSlot(index)) }
    }

    /// Forgets all changes: between the last state and this one there may have been any number.
    ///
    /// Every watch that is not as far by itself is told to resync: no hole, no silence.
    private mutating func startAgain() {
        let revision = self.store.applied
        self.startedAt = revision
        self.lastChanged = [:]
        self.lastUrgent = [:]
        self.recent = RecentChanges(after: revision, bytesMax: self.recent.bytesMax)
        self.fanOuts = [:]
        self.queue.removeFanOuts()
        self.snapshots.forgetLatest()
        for index in self.watchers.indices where self.watchers[index] != nil {
            self.fallBehind(WatcherSlot(index))
        }
    }

    /// Awaits the acknowledgements of an urgent change.
    private mutating func begin(measuring change: Change) {
        self.lastUrgent[change.environment] = change.revision
        self.deliveries.began(
            change.revision,
            self.slots[change.environment] ?? [],
            asked: self.store.alert(change.revision)?.raisedAt,
            now: self.now
        )
        // What a watch for values was told last is known only if it is up to date: otherwise it is
        // sent all that the change concerns.
        for slot in self.values.slots(of: change.environment)
        where self.watcher(slot)?.isSynced == false {
            self.deliveries.add(slot, to: change.revision)
        }
    }

    /// Hands the changes of an environment to those who watch it.
    private mutating func fanOut(
        _ changes: [Change],
        of environment: EnvironmentID,
        _ before: FlagStore
    ) {
        let hasValues = !self.values.slots(of: environment).isEmpty
        let news = ChangeLot(
            changes: changes,
            before: hasValues ? before.view(of: environment) : nil,
            after: hasValues ? self.store.view(of: environment) : nil
        )
        if self.fanOuts[environment] == nil {
            self.fanOuts[environment] = FanOut()
            self.queue.add(environment, isUrgent: news.isUrgent)
            self.fanOuts[environment]?.isUrgent = news.isUrgent
        } else if news.isUrgent, self.fanOuts[environment]?.isUrgent == false {
            self.fanOuts[environment]?.isUrgent = true
            self.queue.hurry(environment)
        }
        self.fanOuts[environment]?.add(news)
        guard self.fanOuts[environment]?.waitingCount ?? 0 > ReplicaLimits.recentChangesMax else {
            return
        }
        // More than is remembered for a watch that catches up, which costs less by now.
        self.fanOuts[environment] = nil
        for slot in self.watchers(of: environment) { self.fallBehind(slot) }
    }
}
