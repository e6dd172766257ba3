internal import Flags

/// When the recent changes of watched environments were committed, to measure push latency.
struct CommitTimes {
    /// The changes kept per environment; at the limit, the older half is dropped.
    static let changesMax = 1_024

    /// Shared by the watches of an environment, so that an acknowledgement needs no lookup.
    fileprivate final class History {
        var watches = 0
        var changes: [(revision: Revision, time: UInt64)] = []
    }

    /// How far one watch has acknowledged.
    struct Cursor {
        fileprivate let history: History
        fileprivate var acknowledged: Revision

        /// Returns the commit time of the oldest change that is newly acknowledged.
        mutating func advance(to revision: Revision) -> UInt64? {
            let changes = self.history.changes
            guard revision > self.acknowledged else { return nil }
            defer { self.acknowledged = revision }
            let next = (changes.lastIndex { $0.revision <= self.acknowledged } ?? -1) + 1
            guard next < changes.count, changes[next].revision <= revision else { return nil }
            return changes[next].time
        }
    }

    private var histories: [EnvironmentID: History] = [:]

    /// Adds a watch, which measures the changes after `revision`.
    mutating func open(_ environment: EnvironmentID, after revision: Revision) -> Cursor {
        let history = self.histories[environment] ?? History()
        self.histories[environment] = history
        history.watches += 1
        return Cursor(history: history, acknowledged: revision)
    }

    mutating func close(_ cursor: Cursor, of environment: EnvironmentID) {
        cursor.history.watches -= 1
        if cursor.history.watches == 0 { self.histories[environment] = nil }
    }

    func record(_ changes: [Change], at time: UInt64) {
        for change in changes {
            guard let history = self.histories[change.environment] else { continue }
            if history.changes.count == Self.changesMax {
                history.changes.removeFirst(Self.changesMax / 2)
            }
            history.changes.append((change.revision, time))
        }
    }
}
