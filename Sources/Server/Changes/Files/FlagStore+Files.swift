internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging

extension FlagStore {
    /// The flags with segments that are in the archive after some objects were removed.
    func archive(
        of place: EnvironmentID,
        after removed: Set<ChangedObject>
    ) -> [FlagKey: Flag] {
        let flags = (self.view(of: place)?.unsortedFlags.map(\.flag) ?? []).filter { flag in
            (flag.isArchived
                || removed.contains(ChangedObject(.flag, flag.key.rawValue, in: place.environment)))
                && !flag.targeting.segmentKeys.isEmpty
        }
        return Dictionary(uniqueKeysWithValues: flags.map { ($0.key, $0) })
    }

    /// A command as a file would state it: with the new lists of the rollout's group as its audience, although rules store them.
    func stating(_ command: Command, like file: ObjectFields) -> Command {
        guard case .updateFlag(let place, let key, var patch) = command, patch.hasGroupRules,
            let present = self.flag(place, key)?.flag
        else { return command }
        var flag = present
        patch.fill(&flag.definition)
        let (old, new) = (present.rolloutAudience, flag.rolloutAudience)
        let stated = { (list: KeyPath<Audience, [String]>) in
            let ids = new[keyPath: list]
            // A list that only moves to the rules has not changed.
            let isSame = ids == old[keyPath: list]
            return isSame && flag.audience[keyPath: list].isEmpty ? nil : ids
        }
        (patch.plans, patch.roles) = (stated(\.plans), stated(\.roles))
        (patch.companies, patch.regions) = (stated(\.companies), stated(\.regions))
        // Rules that only store the audience of the file are no difference from it.
        let arranged = FileForm(of: file).arranging(flag)
        if ObjectFields(arranged.definition.document).differing(from: file).isDisjoint(
            with: ObjectFields.audienceNames
        ),
            flag.audience != arranged.audience
        {
            patch.rules?.removeAll(where: \.isRolloutCondition)
        }
        return .updateFlag(place, key, patch)
    }
}
