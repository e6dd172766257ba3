internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging
internal import Service

extension SwitchFlagRequest {
    /// The request as its set keeps it; `nil` unless the state machine makes the same of it.
    ///
    /// A waiting set needs it to run without the schedules before it, and an applied "off" to outlast an undo.
    func intent(of switches: [FlagSwitch], from flag: Flag, to wanted: Flag) -> SwitchIntent? {
        let waits = self.terms.waits
        let isScheduled = !self.terms.at.isEmpty
        var intent = SwitchIntent(
            isOn: self.isOn || self.removesException,
            removesException: self.removesException
        )
        // A proposal for the whole flag is outdated by the same decision of somebody else.
        let isKept =
            intent.isOn
            ? !switches.isEmpty && (isScheduled || waits && wanted != flag)
                && (self.removesException || flag.canTakeUsers)
            : !switches.isEmpty || isScheduled || !waits
        guard isKept, !self.isExclusive else { return nil }
        for one in switches {
            let condition = one.group.condition
            switch one.listedLevel {
            case .user where intent.users.isEmpty: intent.users = condition[0].texts
            case .company: intent.companies = condition[0].texts
            case nil where !intent.isOn: intent.exception = one.exception(of: flag)
            default: return nil
            }
        }
        let countMax = waits ? ChangeSetLimits.intentValuesMax : ChangeSetLimits.shownIDsMax
        return intent.count <= countMax && flag.switched(by: intent) == wanted ? intent : nil
    }
}

extension PlanningContext {
    /// The waiting sets that an "off" which changes nothing stops, and those from which it takes IDs.
    func sets(
        overruledBy intent: SwitchIntent,
        of key: FlagKey,
        in place: EnvironmentID
    ) -> [Revision] {
        var origin = ChangeOrigin()
        origin.intent = intent
        origin.flag = ChangedObject(.flag, key.rawValue, in: place.environment)
        let overruled = self.store.consequences(in: place.organization, of: [], planned: origin)
        return overruled.conflicts.map(\.id) + overruled.merged.map(\.set.id)
    }

    /// Whether the caller's "off", which changes nothing, overrules a waiting set, or can repeat that of somebody else and is not recorded yet.
    func isNewDecision(_ intent: SwitchIntent, about flag: Flag, in place: EnvironmentID) -> Bool {
        guard self.sets(overruledBy: intent, of: flag.key, in: place).isEmpty else { return true }
        let (actor, stops) = (self.caller.actor, self.store.stops(of: flag.key, in: place))
        return (flag.updatedBy != actor || stops.contains { $0.author != actor })
            && !stops.contains {
                $0.author == actor && $0.intent == intent && $0.revision >= flag.revision
            }
    }
}
