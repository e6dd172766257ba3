package import Flags

/// The records that make every event count once, and the counts of those that did not count.
extension FlagStore {
    /// The recent marks of an organization in one table.
    package func marks(of organization: String, in table: EventMarks.Table) -> MarkTable {
        self.tenants[organization]?.marks[table] ?? MarkTable()
    }

    /// The events of an environment that were ever dropped, late or repeated, sorted by cause.
    package func uncountedEvents(in environment: EnvironmentID) -> [EventCount] {
        self.states[environment]?.uncounted ?? []
    }

    /// Stores the marks and the uncounted events of a batch.
    ///
    /// Refuses the batch if another node has counted some of the same events since this one looked. The node
    /// then builds it again.
    mutating func admit(_ batch: UsageBatch) throws(Refusal) -> [Effect] {
        for marks in batch.marks
        where self.marks(of: marks.organization, in: marks.table).conflicts(with: marks) {
            throw Refusal(code: .stale, message: "another node has counted some of these events")
        }
        var effects: [Effect] = []
        for var marks in batch.marks where self.tenants[marks.organization] != nil {
            marks.revision = self.applied
            let stored = StoredMarks(marks, time: self.time)
            var table = self.marks(of: marks.organization, in: marks.table)
            table.add(stored)
            effects += [.marks(stored)] + table.expire(at: self.time).map(Effect.marksExpired)
            self.tenants[marks.organization]?.marks[marks.table] = table
        }
        for var events in batch.uncounted where self.hasEnvironment(events.environment) {
            events.causes.add(self.uncountedEvents(in: events.environment))
            self.states[events.environment]?.uncounted = events.causes
            effects.append(.uncounted(events))
        }
        return effects
    }
}
