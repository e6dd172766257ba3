package import Flags
internal import HashTreeCollections

/// The scores of some units, for each guardrail and arm.
package struct SliceSummary: Hashable, Sendable {
    /// The units of all arms, with or without a score.
    package private(set) var units = 0
    package private(set) var evaluations = 0
    /// By reader, then by arm.
    private var groups: [GroupSummary]
    private let arms: Int

    fileprivate init(readers: Int, arms: Int) {
        self.groups = Array(repeating: GroupSummary(), count: readers * arms)
        self.arms = arms
    }

    /// The group of one arm, for a result of `GuardrailSummary.position(of:)`.
    package subscript(position: Int, arm arm: Int) -> GroupSummary {
        self.groups[position * self.arms + arm]
    }

    /// A unit that got several variations counts for each of them except the control: it may have been harmed.
    ///
    /// - Returns: the new number of units.
    @discardableResult
    fileprivate mutating func add(_ scores: [UnitScore?], of record: UnitRecord, sign: Int) -> Int {
        self.units += sign
        self.evaluations += sign * Int(UInt32(clamping: record[0].count))
        let arms = record.arms == 1 ? 1 : record.arms & ~1
        for arm in 0..<self.arms where arms >> arm & 1 == 1 {
            for position in 0..<self.groups.count / self.arms {
                guard let score = scores[position] else { continue }
                self.groups[position * self.arms + arm].add(score, sign: sign)
            }
        }
        return self.units
    }
}

/// Everything that the guardrails of a phase look at.
///
/// It depends only on the records of the units, so a restart or a new leader finds the same.
package struct GuardrailSummary: Hashable, Sendable {
    /// All exposed units; only this one has the companions of the guardrails.
    package private(set) var everybody: SliceSummary
    /// What the units have reported in the latest minute of the phase that had reports.
    package private(set) var recent: SliceSummary
    /// That minute, from 0.
    package private(set) var minute: UInt32 = 0
    /// By position, the units that have a value and no exposure.
    package private(set) var unexposed: [MetricSums]
    /// The part of these that is known to be eligible for an arm.
    package private(set) var eligible: [MetricSums]
    private var labeled: TreeDictionary<UnitSlice, SliceSummary> = [:]
    /// The number of slices of each kind.
    private var labelCounts: [UnitSlice.Kind: Int] = [:]
    /// The numbers of units by the time of their first report, rounded to 1/32.
    private var arrivals: TreeDictionary<UInt32, Int> = [:]
    /// Those of the guardrails, and then those of their companions.
    private let readers: [ScoreReader]
    private let noUnits: SliceSummary
    private let events: [String]

    init(_ plan: ExperimentPlan) {
        let (events, arms) = (plan.events, plan.variations.count)
        var seen: Set<ScoreReader> = []
        func readers(_ guardrails: [Guardrail]) -> [ScoreReader] {
            guardrails.compactMap { ScoreReader($0, events: events) }.filter {
                seen.insert($0).inserted
            }
        }
        let own = readers(plan.guardrails)
        self.readers = own + readers(plan.guardrails.flatMap(\.companions))
        self.events = events
        self.noUnits = SliceSummary(readers: own.count, arms: arms)
        self.recent = self.noUnits
        self.everybody = SliceSummary(readers: self.readers.count, arms: arms)
        self.unexposed = own.map { _ in MetricSums() }
        self.eligible = self.unexposed
    }

    /// Whether no guardrail has a metric.
    var isIdle: Bool { self.readers.isEmpty }

    /// Where the scores of a guardrail of the plan, or of one of its companions, are; `nil` for a query.
    package func position(of guardrail: Guardrail) -> Int? {
        ScoreReader(guardrail, events: self.events).flatMap(self.readers.firstIndex)
    }

    /// The variations, plans and regions, and the largest companies: those with most evaluations first.
    package var slices: [(slice: UnitSlice, summary: SliceSummary)] {
        let sizes = self.labeled.compactMap { $0.key.kind == .company ? $0.value.evaluations : nil }
        let least = sizes.sorted(by: >).prefix(ExperimentLimits.testedCompaniesMax).last ?? 0
        var companies = 0
        return self.labeled.compactMap {
            $0.key.kind != .company || $0.value.evaluations >= least ? ($0.key, $0.value) : nil
        }
        .sorted {
            ($1.1.evaluations, $0.0.name, $0.0.kind.rawValue) < (
                $0.1.evaluations, $1.0.name, $1.0.kind.rawValue
            )
        }
        .filter { slice, _ in
            if slice.kind == .company { companies += 1 }
            return slice.kind != .company || companies <= ExperimentLimits.testedCompaniesMax
        }
    }

    /// The units of a variation, company, plan or region; `nil` if there are none.
    package subscript(slice: UnitSlice) -> SliceSummary? { self.labeled[slice] }

    /// The number of units whose first report came more than so long after the start of the phase.
    package func units(arrivingAfter milliseconds: Int64) -> Int {
        let time = UnitClock(milliseconds: milliseconds).first
        return self.arrivals.reduce(0) { $0 + ($1.key >= time ? $1.value : 0) }
    }

    /// Adds a unit `sign` times; -1 removes it.
    mutating func add(_ record: UnitRecord, sign: Int) {
        guard !self.isIdle else { return }
        let scores = self.readers.map { $0.score(of: record) }
        guard record.arms != 0 else {
            for position in self.unexposed.indices {
                guard let score = scores[position], score.x != 0 else { continue }
                self.unexposed[position].add((score.x, score.y), sign: sign)
                // `ExperimentPhase.eligibleError` follows the events of the plan.
                guard record[self.events.count].count > 0 else { continue }
                self.eligible[position].add((score.x, score.y), sign: sign)
            }
            return
        }
        self.everybody.add(scores, of: record, sign: sign)
        let empty = self.noUnits
        for slice in record.labels.slices {
            let count = self.labeled.count
            let units = self.labeled[slice, default: empty].add(scores, of: record, sign: sign)
            if units == 0 { self.labeled[slice] = nil }
            guard self.labeled.count != count else { continue }
            let total = self.labelCounts[slice.kind, default: 0] + self.labeled.count - count
            self.labelCounts[slice.kind] = total == 0 ? nil : total
        }
        guard let clock = record.clock else { return }
        let arrival = clock.first & ~(UInt32.max >> (clock.first.leadingZeroBitCount + 6))
        let arrived = self.arrivals[arrival, default: 0] + sign
        self.arrivals[arrival] = arrived == 0 ? nil : arrived
        if clock.minute > self.minute { (self.minute, self.recent) = (clock.minute, empty) }
        guard clock.minute == self.minute else { return }
        guard let latest = record.latestMinute else {
            self.recent.add(scores, of: record, sign: sign)
            return
        }
        let own = self.readers.prefix(self.unexposed.count)
        self.recent.add(own.map { $0.score(of: latest) }, of: latest, sign: sign)
    }

    /// The labels without those that would exceed the limit of their kind.
    func admitting(_ labels: UnitLabels) -> UnitLabels {
        UnitLabels(
            texts: zip(UnitLabels.kinds, labels.all).map { kind, name in
                let limit =
                    kind == .company
                    ? ExperimentLimits.companiesMax : ExperimentLimits.otherLabelsMax
                let fits =
                    self.labelCounts[kind, default: 0] < limit
                    || self.labeled[UnitSlice(kind: kind, name: name)] != nil
                return fits ? name : ""
            }
        )
    }

    /// The values in no more detail than the guardrails need: a threshold only asks on which side they lie.
    func coarsened(_ values: ValueCounts) -> ValueCounts {
        guard !values.isEmpty else { return values }
        let percentiles = self.readers.compactMap(\.percentile)
        var kept = ValueCounts()
        for event in Set(percentiles.map(\.event)) {
            let own = percentiles.filter { $0.event == event }
            let edges = own.compactMap(\.edge).sorted()
            for (level, count) in values.counts(of: event) {
                let edge = edges.first { $0 >= level } ?? edges.last?.advanced(by: 1)
                kept.add(count, at: edges.count == own.count ? edge ?? level : level, of: event)
            }
        }
        return kept
    }
}

extension UnitRecord {
    /// What the unit has reported in the minute of its clock; `nil` if that is everything.
    fileprivate var latestMinute: UnitRecord? {
        guard let clock = self.clock, !clock.earlierTotals.isEmpty else { return nil }
        var record = self
        for (event, earlier) in zip(record.totals.indices, clock.earlierTotals) {
            // Outcomes before the exposure can be missing from the totals.
            if earlier.count < record.totals[event].count {
                record.totals[event].add(earlier, sign: -1)
            } else {
                record.totals[event] = EventTotal()
            }
        }
        record.values.add(clock.earlierValues, sign: -1)
        return record
    }
}
