internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

extension WriteRequest {
    /// The switch that records its decision, if it only repeats overrides that are off for users or companies.
    ///
    /// The write itself changes nothing, and so leaves no trace that an undo or a waiting change could heed.
    func repeatedStop(in store: FlagStore) -> SwitchFlagRequest? {
        guard store.cluster.format >= FormatLevel.fifth, !self.isProposal,
            case let changes = self.command.singleChanges,
            case .setOverride(let place, let key, _)? = changes.first,
            let flag = store.flag(place, key)?.flag
        else { return nil }
        var intent = SwitchIntent(isOn: false)
        for change in changes {
            guard case .setOverride(_, _, let override) = change, !flag.isOn(override.variation),
                [.user, .company].contains(override.level),
                changes.count <= ChangeSetLimits.confirmedIDsMax,
                flag.targeting.overrides.contains(override)
            else { return nil }
            if override.level == .user {
                intent.users.append(override.subject)
            } else {
                intent.companies.append(override.subject)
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
