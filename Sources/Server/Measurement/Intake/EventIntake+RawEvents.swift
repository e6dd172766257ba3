internal import BanderaClientProtocol
internal import BanderaUsage
internal import Events
internal import FlagStore
internal import Flags

/// The rows of an environment that keeps raw events.
extension EventIntake {
    /// The name of the row that tells on which side of a holdout an evaluated unit is.
    static let holdoutEvent = "$holdout"

    /// Takes the events that a server's SDK lists; a public token cannot choose their users.
    mutating func keepEvents(of report: UsageReport, _ parsed: [EventRow]) {
        guard self.report.stream != nil, !self.isPublic else { return }
        self.report.lostRows = report.eventsDropped
        let listed = parsed.isEmpty ? Array(events: report.events) : parsed
        var rows = exchange(&self.report.rows, with: [])
        rows.reserveCapacity(rows.count + listed.count)
        let hasHoldouts = !listed.isEmpty && self.holdouts.contains { !$0.isEmpty }
        for var row in listed where row.total.count > 0 {
            row.time = self.bounded(row.time) ?? self.now
            self.add(row, in: hasHoldouts ? self.flag(FlagKey(row[.flag])) : nil, to: &rows)
        }
        self.report.rows = rows
        // One row keeps the texts of the expired ones in memory.
        self.report.rowBytes = max(self.report.rowBytes, rows.first?.sharedBytes ?? 0)
    }

    /// Takes an event that is no usage.
    mutating func keep(
        _ event: UnitEvent,
        of unit: UnitActivity,
        in flag: CompiledFlag?,
        _ observation: Observation?
    ) {
        guard self.report.stream != nil else { return }
        var variation = event.variant
        if let flag {
            let assigned = self.assignment(of: unit, to: flag).evaluation.variation
            variation = flag.countedName(of: variation.isEmpty ? assigned ?? "" : variation)
        }
        let rows = self.rows(of: event, of: unit, in: flag, variation: variation, observation)
        self.report.rows += rows
    }

    /// The row of an event, and those of its holdouts; none if the environment keeps no events.
    mutating func rows(
        of event: UnitEvent,
        of unit: UnitActivity,
        in flag: CompiledFlag?,
        variation: String,
        _ observation: Observation?
    ) -> [EventRow] {
        guard self.report.stream != nil else { return [] }
        // As in experiments: without a time, an exposure gets the earliest possible one, and an outcome the latest.
        let start = event.isExposure ? self.bounded(unit.start) : nil
        var raw = RawEvent(
            event.name,
            event.total,
            at: self.bounded(event.time) ?? start ?? self.now,
            of: unit.context
        )
        raw.flag = event.flag
        raw.variation = variation
        raw.metadata = event.metadata
        raw.revision = flag?.flag.revision ?? .zero
        if let observation, observation.isExposure { raw.phase = observation.phase.id }
        var rows: [EventRow] = []
        self.add(EventRow(raw), in: flag, to: &rows)
        return rows
    }

    private mutating func add(_ row: EventRow, in flag: CompiledFlag?, to rows: inout [EventRow]) {
        guard let oldest = self.report.stream?.oldest(at: self.now), row.time >= oldest else {
            self.report.receipt.expired &+= row.total.count
            return
        }
        rows.append(row)
        self.report.rowBytes += row.size
        // SDKs report no evaluations of prerequisites.
        guard let all = flag?.flag.targeting.prerequisites, !all.isEmpty else { return }
        let gates = all.filter {
            self.holdouts.contains($0.flag.rawValue)
                && self.view.compiledFlag($0.flag)?.flag.rollout != .all
        }
        guard !gates.isEmpty, row[.name] == BuiltInEvent.evaluation.rawValue
        else { return }
        let context = EvaluationContext(
            targetingKey: row[.user],
            company: row[.company],
            plan: row[.plan],
            role: row[.role],
            region: row[.region]
        )
        for gate in gates {
            var side = RawEvent(Self.holdoutEvent, EventTotal(count: 1), at: row.time, of: context)
            side.flag = gate.flag.rawValue
            side.variation = self.view.evaluate(gate.flag, context, now: row.time).variation ?? ""
            self.add(EventRow(side), in: nil, to: &rows)
        }
    }
}
