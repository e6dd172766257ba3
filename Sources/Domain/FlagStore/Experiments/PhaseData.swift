package import Flags
internal import HashTreeCollections

/// Everything that was observed in the current phase of an experiment.
///
/// Below the limits of units, labels and times, and apart from the units' clocks, the result does not depend on the order or the grouping of reports.
package struct PhaseData: Hashable, Sendable {
    package private(set) var summary: PhaseSummary
    /// `nil` if the plan has no conversion window, and all outcomes count.
    package private(set) var attribution: Attribution?
    /// Events that arrived after their phase had ended.
    package var lateEvents: UInt64 = 0
    /// Events beyond a limit, and invalid exposures.
    package var droppedEvents: UInt64 = 0
    private var units: TreeDictionary<UInt64, UnitRecord> = [:]
    /// The labels that units have, and how many have them: all of these share one copy.
    private var labels: TreeDictionary<UnitLabels, Int> = [:]
    /// The entries in the `values` of all units.
    private(set) var valueCount = 0
    private let eventCount: Int

    /// Creates a phase without observations.
    package init(_ plan: ExperimentPlan) {
        self.summary = PhaseSummary(plan)
        self.attribution = Attribution(plan)
        self.eventCount = plan.reportedEvents.count
    }

    /// Creates a phase without the records of its units, for simulations.
    package init(summary: PhaseSummary) {
        self.summary = summary
        self.eventCount = 0
    }

    /// The number of units, exposed or not.
    package var unitCount: Int { self.units.count }

    /// Visits all units, in an order that differs between processes.
    package func forEachUnit(_ visit: (UInt64, UnitRecord) -> Void) {
        for (unit, record) in self.units { visit(unit, record) }
    }

    /// Adds a report about a unit, and returns its new record.
    ///
    /// Returns `nil` and counts the events as dropped if the row does not fit the plan, or if its unit is
    /// new and there is no room.
    @discardableResult
    package mutating func add(_ row: Observations.Row, hasRoom: Bool = true) -> UnitRecord? {
        let before = self.units[row.unit]
        // Most bypasses are those of units that never took part.
        if before == nil, self.attribution != nil, row.record.isBypass { return nil }
        guard (row.record.arms | row.record.timeline.firstArms) >> self.summary.armUnits.count == 0,
            row.record.totals.count <= self.eventCount,
            before != nil || hasRoom && self.units.count < ExperimentLimits.unitsMax
        else {
            self.droppedEvents &+= row.record.eventCount
            return nil
        }
        let old = before ?? UnitRecord()
        var record = self.merging(row.record, into: old)
        if let before { self.count(before, sign: -1) }
        self.valueCount += record.values.entries.count - old.values.entries.count
        if let window = self.attribution?.window {
            record.timeline.compact(to: ExperimentLimits.timesPerUnitMax, window: window)
        }
        self.count(record, sign: 1)
        self.units[row.unit] = record
        return record
    }

    /// Also moves the clock, and keeps labels and values within their limits.
    private mutating func merging(_ report: UnitRecord, into old: UnitRecord) -> UnitRecord {
        var record = old
        record.merge(report)
        if record.values.entries.count > ExperimentLimits.valuesPerUnitMax {
            record.values = old.values
        }
        if let now = report.clock, old.clock.map({ $0.minute < now.minute }) ?? true {
            record.clock = now
            record.clock?.first = old.clock?.first ?? now.first
            if !old.totals.isEmpty {
                record.clock?.earlierTotals = old.totals
                record.clock?.earlierValues = old.values
            }
        }
        guard record.labels != old.labels else { return record }
        record.labels = old.labels
        if record.arms != 0 {
            record.labels.merge(self.summary.guardrails.admitting(report.labels))
        }
        for (labels, sign) in [(record.labels, 1), (old.labels, -1)] where !labels.isEmpty {
            let count = self.labels[labels, default: 0] + sign
            self.labels[labels] = count == 0 ? nil : count
        }
        if let index = self.labels.index(forKey: record.labels) {
            record.labels = self.labels[index].key
        }
        return record
    }

    private mutating func count(_ record: UnitRecord, sign: Int) {
        let counted = self.attribution?.add(record, sign: sign) ?? record
        self.summary.add(counted, sign: sign)
    }
}
