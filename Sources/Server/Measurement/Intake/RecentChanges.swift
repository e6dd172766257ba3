internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// Recognizes a server's events that were under way when their flag changed.
struct RecentChanges {
    let view: EnvironmentView
    let now: Timestamp

    /// The assignment before the flag's last change, if events at `time` can follow from it.
    func earlierAssignment(
        of context: EvaluationContext,
        to flag: String,
        at time: Timestamp
    ) -> (flag: ReplacedFlag, variation: String?, arm: Int?)? {
        guard let old = self.view.replacedFlag(FlagKey(flag)),
            time < old.until.advanced(by: MeasurementLimits.underWayMilliseconds)
        else { return nil }
        let (evaluation, arm) = old.compiled.assign(context, now: old.until, in: self.view)
        return (old, evaluation.variation, arm)
    }

    /// Whether an evaluation at `time` preceded the growth of an experiment's share that has let its unit in.
    ///
    /// The unit had the off variation then, and would inflate the control group.
    func wasOutsideShare(
        _ context: EvaluationContext,
        of flag: CompiledFlag,
        at time: Timestamp
    ) -> Bool {
        guard let old = self.view.replacedFlag(flag.flag.key), time < old.until,
            old.compiled.flag.rollout < flag.flag.rollout, old.compiled.phase?.id == flag.phase?.id
        else { return false }
        return old.compiled.assign(context, now: old.until, in: self.view).arm == nil
    }

    /// The units, in which exposures without a time have one before the change if they preceded it.
    ///
    /// An exposure preceded it if only the earlier flag explains its variant. So did those before it in the
    /// batch: keeping the units whose variant has not changed would inflate the control group.
    func dated(_ units: [UnitActivity]) -> [UnitActivity] {
        var batches: [String: Batch] = [:]
        for (index, unit) in units.enumerated() where unit.start.milliseconds == 0 {
            for event in unit.events + unit.counts where event.isUndatedExposure {
                guard
                    let old = self.earlierAssignment(of: unit.context, to: event.flag, at: self.now)
                else { continue }
                let current = self.view.evaluate(FlagKey(event.flag), unit.context, now: self.now)
                batches[event.flag, default: Batch(change: old.flag.until)].exposures.append(
                    Exposure(
                        unit: index,
                        context: unit.context,
                        variant: event.variant,
                        isOld: event.variant == old.variation,
                        isNew: event.variant == current.variation
                    )
                )
            }
        }
        var units = units
        for (flag, batch) in batches {
            let earlier = Dictionary(grouping: batch.earlier, by: \.unit)
            for (unit, exposures) in earlier {
                let variants = Set(exposures.map(\.variant))
                func date(_ events: inout [UnitEvent]) {
                    for index in events.indices
                    where events[index].isUndatedExposure && events[index].flag == flag
                        && variants.contains(events[index].variant)
                    {
                        events[index].time = batch.change.advanced(by: -1)
                    }
                }
                date(&units[unit].events)
                date(&units[unit].counts)
            }
        }
        return units
    }

    private struct Exposure {
        let unit: Int
        let context: EvaluationContext
        let variant: String
        /// Whether the earlier flag assigns the variant, and whether the current one does.
        let isOld: Bool
        let isNew: Bool
    }

    /// The exposures to one flag, in the order of the report.
    private struct Batch {
        let change: Timestamp
        var exposures: [Exposure] = []

        /// Those that preceded the change.
        var earlier: [Exposure] {
            // If the application chooses variants itself, they say nothing about the time.
            guard self.exposures.allSatisfy({ $0.isOld || $0.isNew }) else { return [] }
            // Neither does a second variant of one user, which can be a fallback.
            let moved = Set(self.exposures.filter { !$0.isOld }.map(\.context))
            let firstNew = self.exposures.firstIndex { !$0.isOld } ?? self.exposures.endIndex
            let isEvidence = { (exposure: Exposure) in
                !exposure.isNew && !moved.contains(exposure.context)
            }
            let end = self.exposures[..<firstNew].lastIndex(where: isEvidence).map { $0 + 1 } ?? 0
            return self.exposures[..<end] + self.exposures[end...].filter(isEvidence)
        }
    }
}

extension UnitEvent {
    fileprivate var isUndatedExposure: Bool {
        self.isExposure && self.count > 0 && self.time.milliseconds == 0 && !self.variant.isEmpty
    }
}
