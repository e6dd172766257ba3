internal import BanderaUsage
package import Flags

extension Flag {
    /// What decides which arm a unit is in, and what it gets there.
    static let assignment: FieldSet<Field> = [
        .rollout, .weights, .variations, .onVariation, .offVariation, .prerequisites, .hashing,
        .weightsHashing,
    ]

    /// Refuses a flag that a release or an experiment controls.
    func checkIdle() throws(Refusal) {
        if let release = self.release { throw .releaseRuns(release, self.key) }
        if let phase = self.phase { throw .experimentRuns(phase.experiment, self.key) }
    }

    /// Applies a change by any command to the phase that measures the flag: ends it, begins the next one, or
    /// refuses the change.
    mutating func settlePhase(
        of experiment: Experiment,
        since before: Flag,
        _ action: HistoryAction,
        at revision: Revision,
        rules: FormatRules
    ) throws(Refusal) {
        // The command has handled the phase itself.
        guard self.phase == before.phase else { return }
        let changed = self.changedFields(since: before).filter(Self.assignment.contains)
        let reassigns = !changed.isEmpty
        // The variation has a hash of its own, so a larger share adds units and moves none.
        let isShareOnly = changed == [.rollout] && rules.growsExperimentShares
        if experiment.isRelease {
            if self.release == nil {
                self.phase = nil
            } else if reassigns {
                self.phase?.id = revision
            }
        } else if action == .rollback || self.isArchived
            || [.rolledBack, .completed].contains(self.status)
        {
            self.leave(experiment, keepsHoldout: false)
        } else if isShareOnly {
            guard self.rollout < before.rollout else { return }
            throw Refusal(
                code: .illegalTransition,
                message: .shareCannotShrink(experiment.id, self.key)
            )
        } else if reassigns {
            throw .experimentRuns(experiment.id, self.key)
        }
    }

    /// Undoes what an experiment has set.
    ///
    /// A rollout or weights that were changed since then stay.
    package mutating func leave(_ experiment: Experiment, keepsHoldout: Bool) {
        self.phase = nil
        guard let previous = experiment.previous else { return }
        (self.salt, self.bucketBy) = (previous.salt, previous.bucketBy)
        self.targeting.hashing = previous.hashing
        self.targeting.weightsHashing = previous.weightsHashing
        if self.targeting.weights == experiment.plan.variations,
            previous.weights.allSatisfy({ self.variation(named: $0.variation) != nil })
        {
            self.targeting.weights = previous.weights
            if self.rollout == experiment.plan.share { self.rollout = previous.rollout }
        }
        self.targeting.prerequisites.removeAll {
            $0.flag.rawValue == experiment.plan.group
                || !keepsHoldout && $0.flag.rawValue == experiment.plan.holdout
        }
    }
}

extension Experiment {
    /// Its description for SDKs, at a format level.
    func currentPhase(under rules: FormatRules) -> ExperimentPhase {
        ExperimentPhase(
            id: self.phase,
            experiment: self.id,
            events: rules.countsEligibleErrors ? self.plan.reportedEvents : self.plan.events,
            windowSeconds: self.plan.windowSeconds,
            percentileEvents: rules.measuresSlices ? self.plan.percentileEvents : []
        )
    }

    /// Takes the arms of a new phase from the flag.
    mutating func adoptArms(of flag: Flag) {
        guard self.isRelease else {
            self.plan.variations = flag.targeting.weights
            return
        }
        let inside = flag.rollout.thousandths
        self.plan.unit = flag.bucketBy
        self.plan.variations = [
            WeightedVariation(
                variation: flag.offVariation,
                weight: WeightedVariation.total - inside
            ),
            WeightedVariation(variation: flag.onVariation, weight: inside),
        ]
    }
}

extension ExperimentPlan {
    /// The events of the metrics, and then the eligible errors if a guardrail counts errors.
    var reportedEvents: [String] {
        let events = self.events
        guard events.count < ExperimentLimits.eventsMax,
            self.guardrails.contains(where: { $0.metric?.event == BuiltInEvent.error.rawValue })
        else { return events }
        return events + [ExperimentPhase.eligibleError]
    }
}

extension Refusal {
    static func experimentRuns(_ id: Revision, _ key: FlagKey) -> Refusal {
        Refusal(code: .illegalTransition, message: .experimentRuns(id, key))
    }
}

extension Flag {
    /// The share of each variation among the units of the audience, the off variation first.
    package var shares: [WeightedVariation] {
        let (total, inside) = (UInt64(WeightedVariation.total), UInt64(self.rollout.thousandths))
        let weights =
            self.targeting.weights.isEmpty
            ? WeightedVariation.equal([self.onVariation]) : self.targeting.weights
        let served = weights.filter { $0.variation != self.offVariation && $0.weight > 0 }.map {
            WeightedVariation(
                variation: $0.variation,
                weight: UInt32(UInt64($0.weight) * inside / total)
            )
        }
        let rest = served.reduce(WeightedVariation.total) { $0 - min($0, $1.weight) }
        return [WeightedVariation(variation: self.offVariation, weight: rest)] + served
    }

    /// The running experiment; `nil` also for a guarded release.
    package var experiment: Revision? { self.release == nil ? self.phase?.experiment : nil }
}
