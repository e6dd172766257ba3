package import BanderaClientProtocol
internal import BanderaUsage
package import Events
package import FlagStore
package import Flags
package import Service

/// Decides what the events of every door count for: usage, experiments, or neither, and why.
///
/// Servers are trusted. A `client_sdk` token is public: it cannot choose an arm, and flags that it cannot
/// see do not exist for it.
package struct EventIntake {
    typealias Assignment = (evaluation: Evaluation, arm: Int?)

    private let shared: SharedStore
    var store: FlagStore { _read { yield self.shared.store } }
    let view: EnvironmentView
    let caller: Caller
    let now: Timestamp
    var report: CountedReport
    var buffer = ObservationBuffer(capacity: UsageLimits.unitsPendingMax)
    /// Whether built-in events count as usage.
    private var countsUnits = true
    /// The milliseconds by which exposures are dated earlier.
    var lead: Int64 = 0
    /// Those of the current unit: a flag is evaluated once, however many events name it.
    private var assignments: [FlagKey: Assignment] = [:]
    /// The variants that the current unit's exposures name.
    private var variants: [String: [String]] = [:]
    private lazy var flagsByMetric = self.findFlagsByMetric()
    /// The flags that experiments of the environment use as holdouts.
    lazy var holdouts = Set(
        self.store.experiments(in: self.report.environment).map(\.experiment.plan.holdout)
    )

    /// The events of a report; `nil` if its environment does not exist.
    ///
    /// - Parameter rows: the raw events that its JSON has listed.
    package static func read(
        _ report: UsageReport,
        rows: [EventRow] = [],
        from caller: Caller,
        _ store: FlagStore,
        now: Timestamp
    ) -> CountedReport? {
        guard let view = store.view(of: report.environment) else { return nil }
        var intake = Self(report.environment, view, caller, SharedStore(store), now)
        intake.countsUnits = report.countsUnits
        if report.client != 0 {
            // Applications choose their ids, such as 1. Those of an SDK are random, and outlive its token.
            let sender = report.countsUnits ? caller.actor : ""
            let id = "\(report.environment.environment) \(report.client) \(report.number)"
            intake.report.id = HyperLogLog.hash("\(id) \(sender)")
        }
        intake.addTotals(of: report)
        intake.keepEvents(of: report, rows)
        let isDated = intake.isPublic || !report.countsUnits
        for unit in isDated ? report.units : intake.changes.dated(report.units) { intake.add(unit) }
        intake.report.observations += intake.buffer.drain()
        return intake.report
    }

    /// The evaluations that a node or a relay has served, of the flags that their caller can see.
    package static func read(_ batch: ServedBatch) -> CountedReport? {
        guard let view = batch.shared.store.view(of: batch.environment) else { return nil }
        var intake = Self(batch.environment, view, batch.caller, batch.shared, batch.now)
        intake.lead = MeasurementLimits.servedLeadMilliseconds
        intake.report.events.reserveCapacity(batch.evaluations.count)
        let notFound = EvaluationErrorCode.flagNotFound.rawValue
        for served in batch.evaluations where !served.error.isSame(as: notFound) {
            guard let flag = intake.flag(FlagKey(served.flag)), !flag.flag.isArchived else {
                continue
            }
            var event = UnitEvent(exposureTo: served.flag, variant: served.variation)
            event.time = served.time
            event.count = .init(max(1, served.count))
            let assignment = flag.assign(served.context, now: batch.now, in: view)
            let unit = UnitActivity(context: served.context)
            intake.add(event, .evaluation, of: unit, to: flag, assignment, by: .served)
        }
        return intake.report
    }

    private init(
        _ environment: EnvironmentID,
        _ view: EnvironmentView,
        _ caller: Caller,
        _ shared: SharedStore,
        _ now: Timestamp
    ) {
        self.shared = shared
        self.view = view
        self.caller = caller
        self.now = now
        self.report = CountedReport(
            environment: environment,
            isPublic: caller.authority.role == .clientSDK
        )
        self.report.stream = shared.store.keptStream(in: environment)
        self.report.receipt.keepsEvents = self.report.stream != nil
    }

    var isPublic: Bool { self.report.isPublic }

    var changes: RecentChanges { RecentChanges(view: self.view, now: self.now) }

    /// A flag that the caller can see.
    func flag(_ key: FlagKey) -> CompiledFlag? {
        guard let flag = self.view.compiledFlag(key),
            !(self.isPublic && (flag.flag.isHiddenFromClients || flag.flag.isArchived))
        else { return nil }
        return flag
    }

    /// Counts events by their cause.
    ///
    /// A public token learns only of unknown flags: other causes would show what is measured.
    mutating func reject(_ count: UInt64, _ cause: UncountedCause, isDropped: Bool = true) {
        self.report.uncounted.add(count, cause)
        guard cause == .unknownFlag || !self.isPublic && cause != .unmeasured else { return }
        self.report.receipt.uncounted.add(count, cause)
        guard isDropped, cause != .late else { return }
        self.report.receipt.dropped = self.report.receipt.dropped.addingCapped(count)
    }

    private mutating func rejectUsage(_ count: UInt64) {
        self.reject(count, .unknownFlag)
        self.report.droppedUsage = self.report.droppedUsage.addingCapped(count)
    }
}

// MARK: Usage

extension EventIntake {
    /// Takes what an SDK has added up itself.
    private mutating func addTotals(of report: UsageReport) {
        self.report.minute = UsageAggregator.minute(reported: report.start, now: self.now)
        self.report.receipt.dropped = report.malformed
        self.report.droppedUsage = min(
            report.dropped.addingCapped(report.malformed),
            MeasurementLimits.reportDroppedMax
        )
        self.report.uncounted.add(self.report.droppedUsage, .overload)
        for var entry in report.entries {
            self.report.eventCount = self.report.eventCount.addingCapped(entry.counts.total)
            guard let flag = self.flag(entry.key.flag) else {
                self.rejectUsage(entry.counts.total)
                continue
            }
            entry.key.variation = flag.countedName(of: entry.key.variation)
            self.report.entries.append(entry)
        }
        for var sketch in report.sketches where sketch.environment == report.environment {
            guard let flag = self.flag(sketch.flag) else { continue }
            sketch.variation = flag.countedName(of: sketch.variation)
            self.report.sketches.append(sketch)
        }
        guard self.store.cluster.format >= FormatLevel.epochs, !self.isPublic else { return }
        self.report.observations = report.observations.filter { self.flag($0.flag) != nil }
    }

    private mutating func add(_ unit: UnitActivity) {
        self.assignments.removeAll(keepingCapacity: true)
        self.variants.removeAll(keepingCapacity: true)
        for event in unit.events { self.add(event, of: unit, by: .listed) }
        for event in unit.counts { self.add(event, of: unit, by: .totaled) }
    }

    private mutating func add(_ event: UnitEvent, of unit: UnitActivity, by route: EventRoute) {
        guard event.count > 0 else { return }
        let kind = self.countsUnits ? BuiltInEvent(rawValue: event.name) : nil
        // An SDK has its built-in events in the entries too.
        let isCopy = !self.countsUnits && !UnitEvent.isMetric(event.name)
        if !isCopy { self.report.eventCount = self.report.eventCount.addingCapped(event.count) }
        guard !event.flag.isEmpty || kind != nil else {
            return self.measure(event, of: unit, in: self.flagsByMetric[event.name] ?? [])
        }
        guard let flag = self.flag(FlagKey(event.flag)) else {
            if !isCopy { self.rejectUsage(event.count) }
            return
        }
        guard let kind else { return self.measure(event, of: unit, in: [flag]) }
        if event.isExposure, !event.variant.isEmpty {
            self.variants[event.flag, default: []].append(event.variant)
        }
        self.add(event, kind, of: unit, to: flag, self.assignment(of: unit, to: flag), by: route)
    }

    /// Takes built-in events, for usage and for the flag's experiment alike.
    private mutating func add(
        _ event: UnitEvent,
        _ kind: BuiltInEvent,
        of unit: UnitActivity,
        to flag: CompiledFlag,
        _ assignment: Assignment,
        by route: EventRoute
    ) {
        var variation = event.variant
        if variation.isEmpty, route != .totaled {
            variation = self.variation(of: event, kind, of: unit, flag.flag, assignment, by: route)
        }
        var observation: Observation?
        var cause: UncountedCause?
        // The application has used its default value. A server's outcomes may still follow an exposure.
        let isDefault = route == .totaled && variation.isEmpty
        if !isDefault || !(event.isExposure || self.isPublic) {
            observation = self.observe(event, of: unit, in: flag, assignment, &cause)
        }
        let name = flag.countedName(of: variation)
        if let cause {
            self.reject(event.count, cause)
        } else if name != variation {
            self.reject(event.count, .unknownVariant, isDropped: false)
        }
        let context = unit.context
        let user = HyperLogLog.hash(context.targetingKey)
        // Events are equal only in the same phase and unit, which the observation's hash stands for. So an
        // event that no experiment counts never hides one that it does.
        let measured = observation?.unit ?? self.earlierUnit(of: event, of: unit) ?? 0
        var tally = HyperLogLog.hash(context.company, seed: user &+ measured)
        let isNamed = !name.isEmpty && name != UsageRow.others
        tally = HyperLogLog.hash(
            isNamed ? name : assignment.evaluation.variation ?? "",
            seed: tally
        )
        tally = HyperLogLog.hash(self.caller.actor, seed: tally)
        tally = HyperLogLog.hash(self.report.environment.environment, seed: tally)
        tally = HyperLogLog.hash(event.name, seed: HyperLogLog.hash(event.flag, seed: tally))
        let rows = self.rows(of: event, of: unit, in: flag, variation: name, observation)
        self.report.events.append(
            CountedReport.Event(
                kind: kind,
                total: event.total,
                key: UsageKey(flag.flag.key, name, context),
                minute: self.minute(of: event, unit),
                user: context.targetingKey.isEmpty ? nil : HyperLogLog.Position(hash: user),
                tally: tally,
                route: route,
                arm: assignment.arm,
                observation: observation,
                rows: rows
            )
        )
    }

    /// The variation of an event that names none.
    ///
    /// After a fallback or a rollback, a user has the off variation, which need not have caused the error.
    private func variation(
        of event: UnitEvent,
        _ kind: BuiltInEvent,
        of unit: UnitActivity,
        _ flag: Flag,
        _ assignment: Assignment,
        by route: EventRoute
    ) -> String {
        let current = assignment.evaluation.variation ?? ""
        let named = self.variants[event.flag] ?? []
        let latest = named.last ?? current
        guard route != .served, !self.isPublic else { return latest }
        let time = self.bounded(event.time) ?? self.now
        let old = self.changes.earlierAssignment(of: unit.context, to: event.flag, at: time)
        if named.isEmpty, let old, time < old.flag.until { return old.variation ?? current }
        let off = flag.offVariation
        guard kind == .error, latest == off else { return latest }
        if let tried = named.last(where: { $0 != off }) { return tried }
        guard named.isEmpty || current != off && flag.release != nil else { return off }
        // Either variation can have caused an error that closely follows the change.
        return (old?.variation ?? current) == current ? current : UsageRow.others
    }

    /// The unit's hash in the phase before the flag's last change, if the event is from that time.
    private func earlierUnit(of event: UnitEvent, of unit: UnitActivity) -> UInt64? {
        guard !self.isPublic, let time = self.bounded(event.time) ?? self.bounded(unit.start),
            let old = self.changes.earlierAssignment(of: unit.context, to: event.flag, at: time),
            time < old.flag.until, old.arm != nil, let phase = old.flag.compiled.phase
        else { return nil }
        return Observation(event.name, event.total, at: time, of: unit.context, in: phase)?.unit
    }

    /// Servers may report events of any age.
    private func minute(of event: UnitEvent, _ unit: UnitActivity) -> Timestamp {
        guard event.time.milliseconds != 0 else {
            return UsageAggregator.minute(reported: unit.start, now: self.now)
        }
        let time = min(max(event.time, Timestamp(milliseconds: 0)), self.now)
        return UsageAggregator.minute(reported: time, now: self.isPublic ? self.now : time)
    }

    mutating func assignment(of unit: UnitActivity, to flag: CompiledFlag) -> Assignment {
        if let known = self.assignments[flag.flag.key] { return known }
        let assignment = flag.assign(unit.context, now: self.now, in: self.view)
        self.assignments[flag.flag.key] = assignment
        return assignment
    }
}
