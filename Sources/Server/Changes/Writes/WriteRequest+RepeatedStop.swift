internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

extension WriteRequest {
    /// The switch that records its decision, if it only repeats the "off" of a flag, or overrides that are off for users or companies.
    ///
    /// The write itself changes nothing, and so leaves no trace that an undo or a waiting change could heed.
    func repeatedStop(in store: FlagStore) -> SwitchFlagRequest? {
        guard store.cluster.format >= FormatLevel.fifth, !self.isProposal else { return nil }
        let changes = self.command.singleChanges
        let (place, key): (EnvironmentID, FlagKey)
        switch changes.first {
        case .setOverride(let own, let name, _): (place, key) = (own, name)
        case .updateFlag(let own, let name, let patch)
        where patch.enabled == false && patch.fields == [.enabled]:
            (place, key) = (own, name)
        default: return nil
        }
        guard let flag = store.flag(place, key)?.flag,
            changes.count <= ChangeSetLimits.confirmedIDsMax
        else { return nil }
        var intent = SwitchIntent(isOn: false)
        for case .setOverride(_, _, let override) in changes {
            guard !flag.isOn(override.variation), flag.targeting.overrides.contains(override) else {
                return nil
            }
            switch override.level {
            case .user: intent.users.append(override.subject)
            case .company: intent.companies.append(override.subject)
            default: return nil
            }
        }
        guard flag.switched(by: intent) == flag else { return nil }
        return SwitchFlagRequest(
            organization: place.organization,
            environment: place.environment,
            key: key,
            isOn: false,
            users: intent.users,
            companies: intent.companies,
            terms: ChangeTerms(reason: self.reason, isDryRun: self.isDryRun)
        )
    }
}
