internal import BanderaClientProtocol
internal import BanderaUsage
internal import FlagStore
internal import Flags
internal import Service

extension EventIntake {
    func findFlagsByMetric() -> [String: [CompiledFlag]] {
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

    /// Takes events that count only for experiments, and as raw events.
    mutating func measure(
        _ event: UnitEvent,
        of unit: UnitActivity,
        in flags: [CompiledFlag]
    ) {
        var cause = UncountedCause?.none
        var isMeasured = !UnitEvent.isMetric(event.name)
        var exposure: Observation?
        for flag in flags where flag.phase?.events.contains(event.name) == true {
            isMeasured = true
            let assignment = self.assignment(of: unit, to: flag)
            if let observation = self.observe(event, of: unit, in: flag, assignment, &cause) {
                self.buffer.add(observation, in: self.report.environment)
                exposure = observation
            }
        }
        self.keep(event, of: unit, in: event.flag.isEmpty ? nil : flags.first, exposure)
        isMeasured = isMeasured || self.report.stream != nil
        if let cause = isMeasured ? cause : .unmeasured { self.reject(event.count, cause) }
    }

    /// The events as the flag's experiment counts them; sets `cause` if it should, but cannot.
    mutating func observe(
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
        if event.isExposure, self.changes.wasOutsideShare(unit.context, of: flag, at: start) {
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
            if event.isExposure {
                let variation =
                    event.variant.isEmpty ? assignment.evaluation.variation : event.variant
                observation.expose(to: arm, variation: variation ?? "", unit.context)
            }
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
    func bounded(_ time: Timestamp) -> Timestamp? {
        guard time.milliseconds != 0 else { return nil }
        let earliest =
            self.isPublic ? self.now.milliseconds &- UsageLimits.deviceLagMillisecondsMax : .min
        return min(max(time, Timestamp(milliseconds: earliest)), self.now)
    }
}
