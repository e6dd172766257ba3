package import BanderaClientProtocol
internal import BanderaUsage
package import FlagStore
package import Flags

/// Decides what the events of every door count for: usage, experiments, or neither, and why.
///
/// Servers are trusted. A `client_sdk` token is public: it cannot choose an arm, and flags that it cannot
/// see do not exist for it.
package struct EventIntake {
    private typealias Assignment = (evaluation: Evaluation, arm: Int?)

    private let store: FlagStore
    private let view: EnvironmentView
    private let caller: Caller
    private let now: Timestamp
    private var report: CountedReport
    private var buffer = ObservationBuffer(capacity: UsageLimits.unitsPendingMax)
    /// Whether built-in events count as usage.
    private var countsUnits = true
    /// The milliseconds by which exposures are dated earlier.
    private var lead: Int64 = 0
    /// Those of the current unit: a flag is evaluated once, however many events name it.
    private var assignments: [FlagKey: Assignment] = [:]
    /// The variants that the current unit's exposures name.
    private var variants: [String: [String]] = [:]
    private lazy var flagsByMetric = self.findFlagsByMetric()

    /// The events of a report; `nil` if its environment does not exist.
    package static func read(
        _ report: UsageReport,
        from caller: Caller,
        _ store: FlagStore,
        now: Timestamp
    ) -> CountedReport? {
        guard let view = store.view(of: report.environment) else { return nil }
        var intake = Self(report.environment, view, caller, store, now)
        intake.countsUnits = report.countsUnits
        if report.client != 0 {
            // Applications choose their ids, such as 1. Those of an SDK are random, and outlive its token.
            let sender = report.countsUnits ? caller.actor : ""
            let id = "\(report.environment.environment) \(report.client) \(report.number)"
            intake.report.id = HyperLogLog.hash("\(id) \(sender)")
        }
        intake.addTotals(of: report)
        let isDated = intake.isPublic || !report.countsUnits
        for unit in isDated ? report.units : intake.changes.dated(report.units) { intake.add(unit) }
        intake.report.observations += intake.buffer.drain()
        return intake.report
    }

    /// An evaluation that the node serves to an application; `nil` if the caller cannot see the flag.
    package static func read(
        _ request: EvaluateRequest,
        from caller: Caller,
        _ store: FlagStore,
        now: Timestamp
    ) -> CountedReport? {
        guard let view = store.view(of: request.environment) else { return nil }
        var intake = Self(request.environment, view, caller, store, now)
        guard let flag = intake.flag(request.key), !flag.flag.isArchived else { return nil }
        intake.lead = ServiceLimits.servedLeadMilliseconds
        let assignment = flag.assign(request.context, now: now, in: intake.view)
        let unit = UnitActivity(context: request.context)
        let event = UnitEvent(exposureTo: request.key.rawValue)
        intake.add(event, .evaluation, of: unit, to: flag, assignment, by: .served)
        return intake.report
    }

    private init(
        _ environment: EnvironmentID,
        _ view: EnvironmentView,
        _ caller: Caller,
        _ store: FlagStore,
        _ now: Timestamp
    ) {
        (self.store, self.view, self.caller, self.now) = (store, view, caller, now)
        self.report = CountedReport(
            environment: environment,
            isPublic: caller.authority.role == .clientSDK
        )
    }

    private var isPublic: Bool { self.report.isPublic }

    private var changes: RecentChanges { RecentChanges(view: self.view, now: self.now) }

    /// A flag that the caller can see.
    private func flag(_ key: FlagKey) -> CompiledFlag? {
        guard let flag = self.view.compiledFlag(key),
            !(self.isPublic && (flag.flag.isHiddenFromClients || flag.flag.isArchived))
        else { return nil }
        return flag
    }

    /// Counts events by their cause.
    ///
    /// A public token learns only of unknown flags: other causes would show what is measured.
    private mutating func reject(_ count: UInt64, _ cause: UncountedCause, isDropped: Bool = true) {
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
            ServiceLimits.reportDroppedMax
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
                observation: observation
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

    private mutating func assignment(of unit: UnitActivity, to flag: CompiledFlag) -> Assignment {
        if let known = self.assignments[flag.flag.key] { return known }
        let assignment = flag.assign(unit.context, now: self.now, in: self.view)
        self.assignments[flag.flag.key] = assignment
        return assignment
    }
}

// MARK: Experiments

extension EventIntake {
    private func findFlagsByMetric() -> [String: [CompiledFlag]] {
        // A page may report a purchase for a server's experiment, but only for its own user.
        let reachesHidden = !self.isPublic || !self.caller.contextKey.isEmpty
        var flags: [String: [CompiledFlag]] = [:]
        for stored in self.store.experiments(in: self.report.environment)
        where stored.experiment.isRunning {
            guard let flag = self.view.compiledFlag(stored.experiment.flag),
                reachesHidden || !flag.flag.isHiddenFromClients
            else { continue }
            for name in flag.phase?.events ?? [] where UnitEvent.isMetric(name) {
                flags[name, default: []].append(flag)
            }
        }
        return flags
    }

    /// Takes events that count only for experiments.
    private mutating func measure(
        _ event: UnitEvent,
        of unit: UnitActivity,
        in flags: [CompiledFlag]
    ) {
        var (cause, isMeasured) = (UncountedCause?.none, !UnitEvent.isMetric(event.name))
        for flag in flags where flag.phase?.events.contains(event.name) == true {
            isMeasured = true
            let assignment = self.assignment(of: unit, to: flag)
            if let observation = self.observe(event, of: unit, in: flag, assignment, &cause) {
                self.buffer.add(observation, in: self.report.environment)
            }
        }
        if let cause = isMeasured ? cause : .unmeasured { self.reject(event.count, cause) }
    }

    /// The events as the flag's experiment counts them; sets `cause` if it should, but cannot.
    private mutating func observe(
        _ event: UnitEvent,
        of unit: UnitActivity,
        in flag: CompiledFlag,
        _ assignment: Assignment,
        _ cause: inout UncountedCause?
    ) -> Observation? {
        guard let phase = flag.phase, phase.events.contains(event.name),
            let id = flag.flag.phase?.experiment,
            let experiment = self.store.experiment(id, of: self.report.environment.organization)?
                .experiment
        else { return nil }
        func lose(_ reason: UncountedCause) -> Observation? {
            cause = reason
            let place = CountedReport.Phase(
                flag: phase.flag,
                id: reason == .late ? .zero : phase.id
            )
            if reason != .serversOnly { self.report.losses[place, default: 0] &+= event.count }
            return nil
        }
        if self.isPublic, experiment.plan.serversOnly { return lose(.serversOnly) }
        // Without a time of its own, an exposure gets the earliest possible one, and an outcome the latest.
        let start = self.bounded(event.time) ?? self.bounded(unit.start) ?? self.now
        let exposed = max(start.advanced(by: -self.lead), min(start, experiment.splitStartedAt))
        let time = event.isExposure ? exposed : self.bounded(event.time) ?? self.now
        guard
            var observation = Observation(
                event.name,
                event.total,
                at: time,
                of: unit.context,
                in: phase
            )
        else { return phase.hasUnit(unit.context) ? nil : lose(.missingUnit) }
        // Late in all arms: comparing variants alone would keep the units whose variant has not changed, and
        // so favor the control group. A device's exposure is checked against the current weights.
        let earliest =
            self.isPublic && event.isExposure
            ? experiment.splitStartedAt : experiment.phaseStartedAt
        if start < min(earliest, self.now) {
            // Each step begins with batches under way. Only their errors cast doubt on the release.
            guard experiment.isRelease, event.name != BuiltInEvent.error.rawValue,
                self.now.milliseconds(since: start) <= FlagStore.transitMilliseconds
            else { return lose(.late) }
            cause = .late
            return nil
        }
        if event.isExposure || self.isPublic && !event.variant.isEmpty {
            guard var arm = assignment.arm else {
                return self.bypass(event, of: unit, in: flag, assignment.evaluation)
            }
            if !event.variant.isEmpty, event.variant != assignment.evaluation.variation {
                guard !self.isPublic, let served = phase.arm(serving: event.variant) else {
                    return lose(.unknownVariant)
                }
                arm = served
            }
            if event.isExposure { observation.expose(to: arm) }
        }
        observation.isEligibleError = event.isEligibleError(assignment.evaluation, assignment.arm)
        return observation
    }

    /// An evaluation without an arm, if its unit may have had one earlier.
    private func bypass(
        _ event: UnitEvent,
        of unit: UnitActivity,
        in flag: CompiledFlag,
        _ evaluation: Evaluation
    ) -> Observation? {
        let served = self.isPublic || event.variant.isEmpty ? evaluation.variation : event.variant
        guard let served, let phase = flag.phase, flag.mayHaveMoved(evaluation, in: self.view)
        else { return nil }
        let time = self.bounded(event.time) ?? self.now
        return Observation(bypassServing: served, at: time, of: unit.context, in: phase)
    }

    /// A reported time, unless it is in the future or a device's clock is too slow; `nil` if there is none.
    private func bounded(_ time: Timestamp) -> Timestamp? {
        guard time.milliseconds != 0 else { return nil }
        let earliest =
            self.isPublic ? self.now.milliseconds &- UsageLimits.deviceLagMillisecondsMax : .min
        return min(max(time, Timestamp(milliseconds: earliest)), self.now)
    }
}
