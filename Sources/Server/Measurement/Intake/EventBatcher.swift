internal import BanderaClientProtocol
internal import BanderaUsage
internal import BanderaWire
package import Events
package import FlagStore
package import Flags
package import Service

/// Turns the reports of a queue into log entries, so that the cluster counts each event once.
///
/// An entry has the sums of many reports, and their marks. If another node has written one of the marks
/// meanwhile, the state machine refuses the entry, and the batcher builds it again from the reports. Before
/// format level 3, the marks stay on the node. Performs no I/O.
package struct EventBatcher: Sendable {
    /// The entry that is being written.
    private struct Entry {
        var reports: [(report: CountedReport, isNew: Bool)] = []
        var sumsBefore: EventDraft.Sums
        /// Only before format level 3.
        var localMarks: [StoredMarks] = []
        var uncounted: [EventCount] = []
        var changes: [EventChange] = []
    }

    /// The reports that wait.
    package let queue: EventQueue
    /// Whether the next entry should be written now.
    package private(set) var isDue = false
    /// The events of this node's committed entries that were not counted.
    package private(set) var uncounted: [EventCount] = []
    private let isPublic: Bool
    private let admission: GrowthAdmission
    private let keep: @Sendable ([EventChange]) -> Void
    /// Between entries: the part of a very large report that did not fit into one.
    private var sums: EventDraft.Sums
    /// Reports that go before the queue, the next one last.
    private var returned: [CountedReport] = []
    /// Reports whose senders wait until the sums are written.
    private var unanswered: [CountedReport] = []
    private var entry: Entry?
    private var conflicts = 0
    private var localMarks: [EventDraft.Place: MarkTable] = [:]

    /// - Parameters:
    ///   - isPublic: whether the queue is that of `client_sdk` tokens.
    ///   - admission: says which organizations have no disk space for the details of usage.
    ///   - keep: takes the raw events of committed reports, before their senders are answered.
    package init(
        _ queue: EventQueue,
        node: UInt64,
        isPublic: Bool,
        admission: GrowthAdmission = GrowthAdmission(),
        keep: @escaping @Sendable ([EventChange]) -> Void = { _ in }
    ) {
        self.keep = keep
        self.admission = admission
        self.queue = queue
        self.isPublic = isPublic
        self.sums = EventDraft.Sums(usage: UsageAggregator(node: node))
    }

    /// Whether everything is committed.
    package var isEmpty: Bool {
        self.entry == nil && self.returned.isEmpty && self.sums.isEmpty && self.queue.isEmpty
    }

    /// Looks for reports that are due: urgent ones, or with `includingUsage` all.
    package mutating func poll(includingUsage: Bool) {
        if self.queue.release(always: includingUsage) { self.isDue = true }
    }

    /// Builds the next entry; follow it with `committed`, `refused` or `lost`.
    package mutating func next(_ store: FlagStore, now: Timestamp) -> UsageBatch {
        let isShared = store.cluster.format >= FormatLevel.events
        var entry = Entry(sumsBefore: self.sums)
        var draft = EventDraft(self.sums, now: now) { [admission = self.admission] in
            admission.lacksDisk($0, in: store)
        } committed: { [local = self.localMarks] place in
            isShared
                ? store.marks(of: place.organization, in: place.table) : local[place] ?? MarkTable()
        }
        self.isDue = true
        if self.sums.isEmpty { self.fill(&draft, &entry) }
        self.sums = draft.sums
        entry.changes = draft.changes
        var batch = self.sums.usage.drain(
            maxRows: 4 * UsageLimits.rowsPerBatchMax,
            maxBytes: UsageLimits.batchBytesMax / 2
        )
        let markBytes = 16 * draft.marks.values.reduce(0) { $0 + $1.count }
        batch.observations = self.sums.observations.drain(
            bytes: MeasurementLimits.observationAndMarkBytesMax - markBytes
        )
        for index in batch.observations.indices {
            batch.observations[index].fitMemoryBudget(in: store)
        }
        let marks = draft.marks.map { place, marks in
            // The same users at busy nodes must not starve one of them. Ids are always checked.
            let isForced =
                self.conflicts >= MeasurementLimits.eventConflictsMax
                && [.serverEvents, .publicEvents].contains(place.table)
            return EventMarks(
                organization: place.organization,
                table: place.table,
                revision: isForced ? Revision(.max) : store.applied,
                marks: marks.map(EventMarks.Mark.init)
            )
        }.filter { !$0.marks.isEmpty }
        for causes in draft.uncounted.values { entry.uncounted.add(causes) }
        if isShared {
            batch.isPublic = self.isPublic
            batch.marks = marks
            batch.uncounted = draft.uncounted.filter { !$0.value.isEmpty }.map(UncountedEvents.init)
        } else {
            entry.localMarks = marks.map { StoredMarks($0, time: now) }
        }
        if !self.sums.isEmpty { self.isDue = true }
        self.entry = entry
        return batch
    }

    /// Adds whole reports while the entry has room.
    private mutating func fill(_ draft: inout EventDraft, _ entry: inout Entry) {
        _ = self.queue.release(always: true)
        var weight = 0
        while let report = self.returned.popLast() ?? self.queue.pop() {
            weight += report.weight
            let isFull =
                weight > MeasurementLimits.eventsPerEntry
                || draft.sums.usage.pendingRows >= UsageLimits.rowsPerBatchMax
            if isFull, !entry.reports.isEmpty { return self.returned.append(report) }
            entry.reports.append((report, draft.add(report)))
        }
        self.isDue = false
    }

    /// Takes the commit of the entry, and answers the senders that wait for it.
    package mutating func committed(at revision: Revision) {
        guard let entry = self.entry.take() else { return }
        self.conflicts = 0
        self.keep(entry.changes)
        self.uncounted.add(entry.uncounted)
        for stored in entry.localMarks {
            var marks = stored.marks
            marks.revision = revision
            let place = EventDraft.Place(organization: marks.organization, table: marks.table)
            self.localMarks[place, default: MarkTable()].add(StoredMarks(marks, time: stored.time))
            self.localMarks[place]?.expire(at: stored.time)
        }
        for (var report, isNew) in entry.reports where report.completion != nil {
            report.receipt.isDuplicate = !isNew
            self.unanswered.append(report)
        }
        guard self.sums.isEmpty else { return }
        for var report in self.unanswered {
            report.receipt.revision = revision
            report.completion?(.success(report.receipt))
        }
        self.unanswered = []
    }

    /// Takes back an entry that has had no effect.
    package mutating func refused() {
        guard let entry = self.entry.take() else { return }
        self.conflicts += 1
        self.sums = entry.sumsBefore
        self.returned += entry.reports.reversed().map(\.report)
        self.isDue = true
    }

    /// Gives up an entry that may have had an effect: its events count as dropped, never twice.
    package mutating func lost() {
        guard let entry = self.entry.take() else { return }
        self.keep(entry.reports.map(\.report.ticket).filter { $0 != 0 }.map(EventChange.abandon))
        self.sums = EventDraft.Sums(usage: UsageAggregator(node: self.sums.usage.node))
        for report in self.unanswered + entry.reports.map(\.report) {
            report.completion?(.failure(.reportOutcomeUnknown))
        }
        self.unanswered = []
        // A report without events is not counted as lost again.
        for (var report, isNew) in entry.reports where isNew && report.hasEvents {
            report.discard()
            report.id = nil
            report.completion = nil
            self.returned.append(report)
            self.isDue = true
        }
    }

    /// Gives up everything, because the node stops.
    package mutating func abandon() {
        self.lost()
        while let report = self.returned.popLast() ?? self.queue.pop() {
            report.completion?(.failure(.reportOutcomeUnknown))
        }
        for report in self.unanswered { report.completion?(.failure(.reportOutcomeUnknown)) }
        self.unanswered = []
    }
}

extension Observations {
    /// Drops the single values if the organization has no memory for them; percentiles then use the mean of each unit.
    fileprivate mutating func fitMemoryBudget(in store: FlagStore) {
        let organization = self.environment.organization
        guard self.rows.contains(where: { !$0.record.values.isEmpty }),
            let budget = store.organization(organization)?.quotas.memoryBytes,
            store.memoryBytes(of: organization) >= budget
        else { return }
        for index in self.rows.indices { self.rows[index].record.values = ValueCounts() }
    }
}

extension CountedReport {
    fileprivate var hasEvents: Bool {
        !self.events.isEmpty || !self.entries.isEmpty || !self.observations.isEmpty
            || !self.rows.isEmpty
    }
}

extension Status {
    fileprivate static let reportOutcomeUnknown = Status(
        code: .unavailable,
        message: "the report may not be committed: send it again with the same id, to any node"
    )
}
