internal import BanderaClientProtocol
internal import BanderaUsage
internal import Events
internal import FlagStore
internal import Flags

/// Adds up the reports of one log entry, without the batches and events that the cluster has counted.
struct EventDraft {
    /// A table of marks in the cluster.
    struct Place: Hashable, Sendable {
        let organization: String
        let table: EventMarks.Table
    }

    /// Sums that wait for a log entry.
    struct Sums: Sendable {
        var usage: UsageAggregator
        var observations = ObservationQueue()

        var isEmpty: Bool { self.usage.isEmpty && self.observations.isEmpty }
    }

    private struct Row: Hashable {
        let key: UsageKey
        let minute: Timestamp
    }

    private(set) var sums: Sums
    private(set) var marks: [Place: [UInt64: UInt64]] = [:]
    private(set) var uncounted: [EnvironmentID: [EventCount]] = [:]
    /// The changes of the raw events on the disk, for after the commit.
    private(set) var changes: [EventChange] = []
    private var markCount = 0
    private let committed: (Place) -> MarkTable
    private let now: Timestamp
    private let lacksDisk: (String) -> Bool
    /// Whether the report that is being added keeps its companies, plans, roles and regions.
    private var keepsDetail = true

    /// - Parameters:
    ///   - lacksDisk: whether an organization has used up its budget of disk space.
    ///   - committed: finds the marks of earlier log entries.
    init(
        _ sums: Sums,
        now: Timestamp,
        lacksDisk: @escaping (String) -> Bool,
        committed: @escaping (Place) -> MarkTable
    ) {
        self.lacksDisk = lacksDisk
        self.sums = sums
        self.now = now
        self.committed = committed
    }

    /// Adds a report; `false` if its id was counted before.
    mutating func add(_ report: CountedReport) -> Bool {
        let environment = report.environment
        if let id = report.id {
            let place = Place(organization: environment.organization, table: report.batchTable)
            guard
                self.marks[place]?[id] ?? self.committed(place).value(of: id, now: self.now) == nil
            else {
                self.uncounted[environment, default: []].add(report.eventCount, .duplicateBatch)
                if report.ticket != 0 { self.changes.append(.settle(report.ticket, isKept: false)) }
                return false
            }
            self.marks[place, default: [:]][id] = report.ticket
        }
        self.uncounted[environment, default: []].add(report.uncounted)
        self.keepsDetail = !self.lacksDisk(environment.organization)
        self.sums.usage.drop(report.droppedUsage)
        for entry in report.entries {
            self.add(Row(key: entry.key, minute: report.minute), entry.counts, in: environment)
        }
        for sketch in report.sketches { self.sums.usage.add(sketch) }
        let (events, isWhole) = report.events.isEmpty ? ([], true) : self.newEvents(of: report)
        self.changes += report.changes(keeping: events, isWhole: isWhole)
        for var observations in self.add(events, of: report) {
            // A report may take several log entries. In the order of the hashes, each is a random sample.
            observations.rows.sort { $0.unit < $1.unit }
            let lost = self.sums.observations.add(observations)
            self.uncounted[environment, default: []].add(lost, .overload)
        }
        for (phase, count) in report.losses {
            var lost = Observations(environment: environment, flag: phase.flag, phase: phase.id)
            if phase.id == .zero {
                let record = UnitRecord(totals: [EventTotal(count: count)])
                lost.rows = [Observations.Row(unit: 0, record: record)]
            } else {
                lost.dropped = count
            }
            self.sums.observations.add(lost)
        }
        return true
    }

    /// Counts the new events as usage, and returns all observations of the report.
    private mutating func add(
        _ events: [CountedReport.Event],
        of report: CountedReport
    ) -> [Observations] {
        guard !report.events.isEmpty else { return report.observations }
        let environment = report.environment
        var rows: [Row: (counts: UsageCounts, users: [UInt16])] = [:]
        var buffer = ObservationBuffer(capacity: .max)
        for event in events {
            if var observation = event.observation {
                observation.setTotal(event.total)
                buffer.add(observation, in: environment)
            }
            guard event.total.count > 0 else { continue }
            let row = Row(key: event.key, minute: event.minute)
            rows[row, default: (UsageCounts(), [])].counts.add(UsageCounts(event.kind, event.total))
            if let user = event.user { rows[row]?.users.append(user.sparse) }
        }
        for (row, sum) in rows {
            self.add(row, sum.counts, in: environment)
            guard !sum.users.isEmpty else { continue }
            self.sums.usage.add(
                UsageSketch(
                    environment: environment,
                    flag: row.key.flag,
                    variation: row.key.variation,
                    registers: sum.users
                )
            )
        }
        for observations in report.observations { buffer.add(observations) }
        return buffer.drain()
    }

    /// The events of a report that no other route has delivered.
    ///
    /// A repeated exposure stays, with a count of 0: its arm or its time may be new, and both are idempotent.
    private mutating func newEvents(
        of report: CountedReport
    ) -> ([CountedReport.Event], isWhole: Bool) {
        let place = Place(organization: report.environment.organization, table: report.eventTable)
        let committed = self.committed(place)
        var marks = self.marks.removeValue(forKey: place) ?? [:]
        var events = [CountedReport.Event]()
        var repeated = 0 as UInt64
        for var event in report.events {
            let pending = marks[event.tally]
            let mark = pending ?? committed.value(of: event.tally, now: self.now)
            var tally = EventTally(mark: mark, now: self.now)
            let all = event.total.count
            let new = tally.add(event.total.count, by: event.route)
            if pending == nil { self.markCount += 1 }
            if pending != nil || self.markCount <= MeasurementLimits.marksPerEntryMax {
                marks[event.tally] = tally.mark
            }
            repeated = repeated.addingCapped(all - new)
            guard new > 0 || event.kind == .evaluation && event.observation != nil else { continue }
            if new < all {
                let mean = event.total.sum / Int64(clamping: all)
                event.total = EventTotal(count: new, sum: mean * Int64(clamping: new))
            }
            events.append(event)
        }
        self.marks[place] = marks
        self.uncounted[report.environment, default: []].add(repeated, .duplicateEvent)
        return (events, repeated == 0)
    }

    private mutating func add(_ row: Row, _ counts: UsageCounts, in environment: EnvironmentID) {
        let key = self.keepsDetail ? row.key : row.key.withoutDetail
        if !self.keepsDetail, key != row.key {
            self.uncounted[environment, default: []].add(counts.total, .diskBudget)
        }
        let lost = self.sums.usage.add(key, counts, in: environment, at: row.minute)
        if lost > 0 { self.uncounted[environment, default: []].add(lost, .overload) }
    }
}

extension UsageKey {
    /// The key with one value for each dimension.
    fileprivate var withoutDetail: UsageKey {
        var key = self
        let fields: [WritableKeyPath<UsageKey, String>] = [\.company, \.plan, \.role, \.region]
        for field in fields where !key[keyPath: field].isEmpty {
            key[keyPath: field] = UsageRow.others
        }
        return key
    }
}
