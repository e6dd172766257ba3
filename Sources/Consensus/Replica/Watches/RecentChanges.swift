internal import FlagStore
internal import Flags

/// The latest changes of all environments, in order of revision, up to a bound.
///
/// Invariant: every change with a revision above `floor` is here.
struct RecentChanges: Sendable {
    /// The changes from `start` on, oldest first; the places before it are empty.
    private var changes: [(change: Change, bytes: Int)?] = []
    private var start = 0
    /// Each change keeps a whole flag or segment alive, so a bound of their number would not bound memory.
    let bytesMax: Int
    private var bytes = 0
    private(set) var floor: Revision

    init(after floor: Revision, bytesMax: Int) {
        self.floor = floor
        self.bytesMax = bytesMax
    }

    var count: Int { self.changes.count - self.start }

    /// Changes MUST arrive in ascending order of revision.
    mutating func append(_ change: Change) {
        if let last = self.changes.last??.change.revision {
            precondition(last < change.revision, "change \(change.revision) arrived after \(last)")
        }
        let bytes = change.memoryBytes
        self.changes.append((change, bytes))
        self.bytes += bytes
        while self.bytes > self.bytesMax || self.count > ReplicaLimits.recentChangesMax,
            let oldest = self.changes[self.start].take()
        {
            self.floor = oldest.change.revision
            self.bytes -= oldest.bytes
            self.start += 1
        }
        if self.start > self.count / 4 {
            self.changes.removeFirst(self.start)
            self.start = 0
        }
    }

    /// The latest state of each flag of `environment` that changed after `revision`, in order of
    /// revision, and whether any earlier state was left out.
    ///
    /// `nil` when they are not all here.
    func coalesced(
        _ environment: EnvironmentID,
        after revision: Revision
    ) -> (changes: [Change], droppedAny: Bool)? {
        guard revision >= self.floor else { return nil }
        var seen: Set<ChangedItem> = []
        var newestFirst: [Change] = []
        var droppedAny = false
        self.visitNewestFirst(environment, after: revision) { change in
            if seen.insert(ChangedItem(change)).inserted {
                newestFirst.append(change)
            } else {
                droppedAny = true
            }
            return true
        }
        // The base of an edit can be among those that were left out.
        if droppedAny { newestFirst = newestFirst.map { $0.delivered(asEdit: false) } }
        return (newestFirst.reversed(), droppedAny)
    }

    /// Every change of `environment` after `revision`, at most `max`; `nil` when they are not all
    /// here or there are more.
    func all(
        _ environment: EnvironmentID,
        after revision: Revision,
        max: Int
    ) -> [Change]? {
        guard revision >= self.floor else { return nil }
        var newestFirst: [Change] = []
        var fits = true
        self.visitNewestFirst(environment, after: revision) { change in
            fits = newestFirst.count < max
            if fits { newestFirst.append(change) }
            return fits
        }
        return fits ? newestFirst.reversed() : nil
    }

    /// Visits the changes of `environment` after `revision`, until `visit` returns false.
    private func visitNewestFirst(
        _ environment: EnvironmentID,
        after revision: Revision,
        _ visit: (Change) -> Bool
    ) {
        for position in (self.start..<self.changes.count).reversed() {
            guard let change = self.changes[position]?.change, change.revision > revision else {
                return
            }
            guard change.environment == environment else { continue }
            guard visit(change) else { return }
        }
    }
}

/// What a change is about, by name.
enum ChangedItem: Hashable {
    case flag(FlagKey)
    case segment(String)

    init(_ change: Change) {
        switch change.item {
        case .flag(let flag): self = .flag(flag.key)
        case .segment(let segment): self = .segment(segment.key)
        case .segmentRemoved(let key): self = .segment(key)
        }
    }
}
