internal import BanderaReleases
package import Flags

/// The fields in which a file has the elements that the switch moves to a flag's rules.
package struct FileForm: Sendable {
    /// Whether it has all targets and overrides in their own fields.
    var hasLists: Bool
    /// Whether it has the users of the rollout as an audience, and no groups.
    var hasAudience: Bool

    /// The form of a file's flag; an export can have such rules itself.
    package init(of file: ObjectFields) {
        let rules = ListDigest(of: file.lists[Flag.Field.rules.rawValue] ?? [])
        (self.hasLists, self.hasAudience) = (!rules.hasMovedLists, !rules.hasGroupRules)
    }

    /// A flag in this form, for comparisons: it does not serve the same.
    package func arranging(_ stored: Flag) -> Flag {
        var flag = self.hasLists && stored.hasMovedLists ? stored.withListsInPlace() : stored
        guard self.hasAudience, flag.hasMovedAudience else { return flag }
        flag.audience = flag.rolloutAudience
        flag.targeting.rules.removeAll(where: \.isRolloutCondition)
        return flag
    }

    /// The same, also if an audience has some lists of the rollout's group, and the rules have the others.
    package func listing(_ stored: Flag) -> Flag {
        var flag = self.arranging(stored)
        guard self.hasAudience, flag.targeting.rules.contains(where: \.isRolloutCondition),
            FlagGroups(flag).main.condition.audienceAndRest.rest.isEmpty
        else { return flag }
        flag.audience = flag.rolloutAudience
        flag.targeting.rules.removeAll(where: \.isRolloutCondition)
        return flag
    }
}

extension Flag {
    /// Whether rules store the users of its rollout, and an audience could.
    var hasMovedAudience: Bool {
        self.audience.isEverybody && self.targeting.rules.contains(where: \.isRolloutCondition)
            && FlagGroups(self).main.condition.audienceAndRest.rest.isEmpty
    }
}
