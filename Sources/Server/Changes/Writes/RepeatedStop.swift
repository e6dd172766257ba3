internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging
internal import Service

/// A write that only repeats the "off" of a flag, or overrides that are off for users or companies.
///
/// It changes nothing, so a change set records it for undos, files and waiting changes to heed.
struct RepeatedStop: Sendable {
    private(set) var intent = SwitchIntent(isOn: false)
    private let flag: Flag
    private let place: EnvironmentID
    private let reason: String

    /// `nil` for other writes, and for a caller who could not ask for the same with the switch.
    init?(_ write: WriteRequest, by caller: Caller, in store: FlagStore) {
        guard store.cluster.format >= FormatLevel.fifth else { return nil }
        let changes = write.command.singleChanges
        let (place, key): (EnvironmentID, FlagKey)
        switch changes.first {
        case .setOverride(let own, let name, _): (place, key) = (own, name)
        case .updateFlag(let own, let name, _) where write.command.onlyDisables:
            (place, key) = (own, name)
        default: return nil
        }
        guard let flag = store.flag(place, key)?.flag,
            changes.count <= ChangeSetLimits.shownIDsMax,
            caller.authority.permits(.release, in: place)
        else { return nil }
        (self.flag, self.place, self.reason) = (flag, place, write.reason)
        for change in changes {
            if case .removeOverride = change { return nil }
            guard case .setOverride(_, _, let override) = change else { continue }
            guard !flag.isOn(override.variation), flag.targeting.overrides.contains(override) else {
                return nil
            }
            switch override.level {
            case .user: self.intent.users.append(override.subject)
            case .company: self.intent.companies.append(override.subject)
            default: return nil
            }
        }
        guard flag.switched(by: self.intent) == flag else { return nil }
    }

    /// The waiting sets that it overrules.
    func overruled(in context: PlanningContext) -> [Revision] {
        context.sets(overruledBy: self.intent, of: self.flag.key, in: self.place)
    }

    /// Whether its record would add anything.
    func isNew(in context: PlanningContext) -> Bool {
        context.isNewDecision(self.intent, about: self.flag, in: self.place)
    }

    /// The write that records it.
    ///
    /// - Parameter sourceName: that of the files that have asked for it.
    func confirmation(sourceName: String = "") -> WriteRequest {
        var patch = FlagPatch()
        if self.intent.isForEverybody {
            patch.enabled = false
        } else {
            patch.targets = self.flag.targeting.targets
        }
        var portion = ChangeSetPortion(organization: self.place.organization)
        portion.parts = [ChangePart(.updateFlag(self.place, self.flag.key, patch))]
        let submission = ChangeSubmission(
            organization: self.place.organization,
            portion: portion,
            source: ChangeSet.confirmationSource,
            sourceName: sourceName,
            intent: self.intent
        )
        return WriteRequest(
            command: .tenancy(TenancyCommand(kind: .submitChanges(submission))),
            reason: self.reason
        )
    }
}
