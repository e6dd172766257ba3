package import BanderaClientProtocol
internal import BanderaUsage
package import FlagStore
package import Flags

/// Turns a report into the observations that its sender may contribute.
///
/// Servers are trusted. A `client_sdk` token is public, so it cannot choose an arm or name a hidden flag.
package struct ObservationIntake {
    private let store: FlagStore
    private let environment: EnvironmentID
    private let caller: Caller
    private let now: Timestamp
    private var buffer = ObservationBuffer(capacity: UsageLimits.unitsPendingMax)
    /// Those of the current unit: a flag is evaluated once, however many events name it.
    private var assignments: [FlagKey: (evaluation: Evaluation, arm: Int?)] = [:]
    private lazy var flagsByMetric = self.findFlagsByMetric()

    /// The report's observations, those of its units, and the number of events that were rejected.
    package static func observations(
        in report: UsageReport,
        from caller: Caller,
        _ store: FlagStore,
        now: Timestamp
    ) -> (observations: [Observations], rejected: UInt64) {
        guard store.cluster.format >= FormatLevel.epochs,
            let view = store.view(of: report.environment)
        else { return ([], 0) }
        var intake = Self(store: store, environment: report.environment, caller: caller, now: now)
        for unit in report.units {
            intake.assignments.removeAll(keepingCapacity: true)
            for event in unit.events where event.count > 0 {
                for flag in intake.flags(of: event, in: view) {
                    intake.add(event, of: unit, to: flag, in: view)
                }
            }
        }
        let ofUnits = intake.buffer.drain()
        var all = ofUnits + report.observations.filter { view.compiledFlag($0.flag) != nil }
        // A report may take several log entries. In the order of the hashes, each is a random sample.
        for index in all.indices { all[index].rows.sort { $0.unit < $1.unit } }
        return (all, ofUnits.reduce(0) { $0 &+ $1.dropped })
    }

    private init(store: FlagStore, environment: EnvironmentID, caller: Caller, now: Timestamp) {
        self.store = store
        self.environment = environment
        self.caller = caller
        self.now = now
    }

    private var isPublic: Bool { self.caller.authority.role == .clientSDK }

    private mutating func flags(of event: UnitEvent, in view: EnvironmentView) -> [CompiledFlag] {
        guard !event.flag.isEmpty else { return self.flagsByMetric[event.name] ?? [] }
        guard let flag = view.compiledFlag(FlagKey(event.flag)), flag.phase != nil,
            !(self.isPublic && flag.flag.isHiddenFromClients)
        else { return [] }
        return [flag]
    }

    private func findFlagsByMetric() -> [String: [CompiledFlag]] {
        // A page may report a purchase for a server's experiment, but only for its own user.
        let reachesHidden = !self.isPublic || !self.caller.contextKey.isEmpty
        var flags: [String: [CompiledFlag]] = [:]
        for stored in self.store.experiments(in: self.environment) where stored.experiment.isRunning
        {
            guard let flag = self.store.flag(self.environment, stored.experiment.flag)?.compiled,
                reachesHidden || !flag.flag.isHiddenFromClients
            else { continue }
            for name in flag.phase?.events ?? [] where UnitEvent.isMetric(name) {
                flags[name, default: []].append(flag)
            }
        }
        return flags
    }

    private mutating func add(
        _ event: UnitEvent,
        of unit: UnitActivity,
        to flag: CompiledFlag,
        in view: EnvironmentView
    ) {
        guard let phase = flag.phase, !self.precedesPhase(event, unit, of: flag.flag) else {
            return
        }
        // Without a time of its own, an exposure gets the earliest possible one, and an outcome the latest.
        let time = event.isExposure ? min(self.start(of: unit) ?? self.now, self.now) : self.now
        guard
            var observation = Observation(
                event.name,
                event.total,
                at: time,
                of: unit.context,
                in: phase
            )
        else {
            if event.isExposure, !phase.events.isEmpty, !phase.hasUnit(unit.context) {
                self.buffer.drop(event.count, of: phase, in: self.environment)
            }
            return
        }
        if event.isExposure || self.isPublic && !event.variant.isEmpty {
            let (evaluation, assigned) =
                self.assignments[phase.flag] ?? flag.assign(unit.context, now: self.now, in: view)
            self.assignments[phase.flag] = (evaluation, assigned)
            guard var arm = assigned else {
                let served =
                    self.isPublic || event.variant.isEmpty ? evaluation.variation : event.variant
                if let served, flag.mayHaveMoved(evaluation, in: view),
                    let bypass = Observation(
                        bypassServing: served,
                        at: self.now,
                        of: unit.context,
                        in: phase
                    )
                {
                    self.buffer.add(bypass, in: self.environment)
                }
                return
            }
            if !event.variant.isEmpty, event.variant != evaluation.variation {
                guard !self.isPublic, let served = phase.arm(serving: event.variant) else {
                    return self.buffer.drop(event.count, of: phase, in: self.environment)
                }
                arm = served
            }
            if event.isExposure { observation.expose(to: arm) }
        }
        self.buffer.add(observation, in: self.environment)
    }

    /// Whether the activity began with the values of an earlier phase.
    ///
    /// It is ignored in all arms. Comparing variants alone would keep the units whose variant has not
    /// changed, and so favor the control group.
    private func precedesPhase(_ event: UnitEvent, _ unit: UnitActivity, of flag: Flag) -> Bool {
        guard let start = self.start(of: unit), let id = flag.phase?.experiment,
            let experiment = self.store.experiment(id, of: self.environment.organization)?
                .experiment
        else { return false }
        // A device's exposure is checked against the current weights.
        return start
            < (self.isPublic && event.isExposure
                ? experiment.splitStartedAt : experiment.phaseStartedAt)
    }

    private func start(of unit: UnitActivity) -> Timestamp? {
        guard unit.start.milliseconds != 0 else { return nil }
        return self.isPublic
            ? max(unit.start, self.now.advanced(by: -UsageLimits.deviceLagMillisecondsMax))
            : unit.start
    }
}
