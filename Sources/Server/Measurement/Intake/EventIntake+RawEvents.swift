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
    mutating func keepEvents(of report: UsageReport) {
        guard self.report.stream != nil, !self.isPublic else { return }
        self.report.lostRows = report.eventsDropped
        var rows = exchange(&self.report.rows, with: [])
        rows.reserveCapacity(rows.count + report.events.count)
        let hasHoldouts = !self.holdouts.isEmpty
        for var event in report.events where event.count > 0 {
            event.time = self.bounded(event.time) ?? self.now
            self.add(event, in: hasHoldouts ? self.flag(FlagKey(event.flag)) : nil, to: &rows)
        }
        self.report.rows = rows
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
        self.add(raw, in: flag, to: &rows)
        return rows
    }

    private mutating func add(_ event: RawEvent, in flag: CompiledFlag?, to rows: inout [EventRow])
    {
        guard let oldest = self.report.stream?.oldest(at: self.now), event.time >= oldest else {
            self.report.receipt.expired &+= event.count
            return
        }
        let first = rows.count
        rows.append(EventRow(event))
        // SDKs report no evaluations of prerequisites.
        let gates =
            event.name == BuiltInEvent.evaluation.rawValue
            ? flag?.flag.targeting.prerequisites : nil
        for gate in gates ?? []
        where self.holdouts.contains(gate.flag.rawValue)
            && self.view.compiledFlag(gate.flag)?.flag.rollout != .all
        {
            let context = EvaluationContext(
                targetingKey: event.user,
                company: event.company,
                plan: event.plan,
                role: event.role,
                region: event.region
            )
            var side = RawEvent(
                Self.holdoutEvent,
                EventTotal(count: 1),
                at: event.time,
                of: context
            )
            side.flag = gate.flag.rawValue
            side.variation = self.view.evaluate(gate.flag, context, now: event.time).variation ?? ""
            rows.append(EventRow(side))
        }
        for index in first..<rows.count { self.report.rowBytes += rows[index].size }
    }
}
