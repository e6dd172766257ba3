internal import BanderaReleases
internal import FlagStore
package import Flags

extension FlagStore {
    /// Warns if a rollout or a rule that a command sets reaches other users than its author may think.
    func percentageWarnings(about command: Command) -> [Phrase] {
        switch command {
        case .createFlag(_, let flag):
            let isIdle =
                flag.enabled && flag.status == .active && flag.rollout == .none
                && !flag.audience.isEverybody && flag.targeting.rules.isEmpty
                && !flag.targeting.targets.isEmpty
            return isIdle
                ? [.audienceHasNoShare(flag.key, Phrase.condition(flag.audience.clauses))] : []
        case .updateFlag(let environment, let key, let patch):
            guard let flag = self.flag(environment, key)?.flag else { return [] }
            if let group = flag.undividedGroup(after: patch) {
                return [.groupIsUndivided(key, Phrase.condition(group), flag.onVariation)]
            }
            if let warning = flag.groupWarning(aboutAudienceOf: patch) { return [warning] }
            guard patch.rollout != nil || patch.rules != nil else { return [] }
            guard patch.rules == nil else { return flag.audienceWarnings(about: patch) }
            return patch.weights == nil
                ? self.upgradeWarnings(about: flag) + flag.definition.percentageWarnings : []
        case .startRelease(let environment, let key, let plan):
            guard var flag = self.flag(environment, key)?.flag else { return [] }
            guard self.movesGroups else {
                return self.upgradeWarnings(about: flag) + flag.definition.percentageWarnings
            }
            let chosen = flag.warnings(aboutGroupOf: plan)
            guard let first = plan.steps.first, !plan.guardrails.isEmpty else {
                return chosen + flag.definition.releaseWarnings
            }
            StepEffect(first, of: plan).apply(to: &flag, movesGroups: true)
            return chosen + flag.definition.releaseWarnings
                + flag.unmeasuredGroups(joinsLists: plan.keepsAudience)
        default: return []
        }
    }

    private func upgradeWarnings(about flag: Flag) -> [Phrase] {
        let waits =
            !self.movesGroups
            && flag.hasGroupRules
        return waits ? [.groupsWaitForUpgrade(flag.key)] : []
    }
}

extension Flag {
    private static let groupWarningsMax = 3

    /// Warns if an audience limits more than the rollout's group, or if the lists that a patch empties have become groups.
    fileprivate func groupWarning(aboutAudienceOf patch: FlagPatch) -> Phrase? {
        guard !patch.fields.isDisjoint(with: Flag.audienceFields), self.hasGroupRules else {
            return nil
        }
        var edited = self
        patch.fill(&edited.definition)
        guard !edited.audience.isEverybody else {
            let isIdle = self.audience.isEverybody && patch.fields.isSubset(of: Flag.audienceFields)
            return isIdle ? .audienceBecameGroups(self.key) : nil
        }
        guard edited.audience != self.audience,
            patch.rules == nil || edited.hasGroupRules || FlagGroups(self).ownRules == patch.rules
        else { return nil }
        let groups = FlagGroups(edited)
        let hasOthers =
            !groups.others.isEmpty
            || groups.ownRules.contains { edited.share(of: $0.serve) > .none }
        return hasOthers ? .audienceLimitsGroups(self.key) : nil
    }

    /// The condition of a group that a rule serves, if a patch gives the flag its first weights.
    fileprivate func undividedGroup(after patch: FlagPatch) -> [Clause]? {
        guard self.targeting.weights.isEmpty, patch.weights?.isEmpty == false else { return nil }
        var edited = self
        patch.fill(&edited.definition)
        let groups = FlagGroups(edited)
        return edited.targeting.rules.first {
            $0.id.hasSuffix(Rule.groupSuffix) || groups.isWholeGroup($0)
        }?.clauses
    }

    /// Names the group that the steps of a plan change, if the flag has several, or if no answer shows it because it has no share.
    fileprivate func warnings(aboutGroupOf plan: ReleasePlan) -> [Phrase] {
        var groups = FlagGroups(self)
        groups.chooseMain(for: plan)
        if plan.namesUsers, !groups.others.isEmpty, !groups.main.condition.isEmpty {
            return [.stepsChangeOneGroup(self.key, Phrase.condition(groups.main.condition))]
        }
        let idle = groups.groups[0]
        guard self.status != .draft, idle.share == .none, !idle.condition.isEmpty else { return [] }
        var last = self
        for step in plan.steps { StepEffect(step, of: plan).apply(to: &last, movesGroups: true) }
        let reached = FlagGroups(last).groups
        guard reached.count == 1, reached[0].condition.contains(where: idle.condition.contains)
        else { return [] }
        return [.releaseRaisesIdleGroup(self.key, Phrase.condition(reached[0].condition))]
    }

    fileprivate func unmeasuredGroups(joinsLists: Bool) -> [Phrase] {
        var flag = self
        flag.prepareMeasurement(joinsLists: joinsLists)
        return flag.targeting.rules.filter { $0.id.hasSuffix(Rule.groupSuffix) }.prefix(
            Self.groupWarningsMax
        ).map {
            .groupIsUnmeasured(self.key, Phrase.condition($0.clauses))
        }
    }

    /// Warns of a new rule for users of whom the audience excludes some.
    fileprivate func audienceWarnings(about patch: FlagPatch) -> [Phrase] {
        guard !self.audience.isEverybody,
            patch.fields.isDisjoint(with: Flag.audienceFields)
        else { return [] }
        let (known, audience) = (Set(self.targeting.rules.map(\.id)), self.audience.clauses)
        let added = patch.rules?.first {
            !known.contains($0.id) && !$0.followsRollout && self.share(of: $0.serve) > .none
                && !$0.clauses.implies(audience)
        }
        return added.map { [.audienceLimitsRule($0.phrase, self.key, Phrase.condition(audience))] }
            ?? []
    }
}

extension FlagDefinition {
    /// The warnings that other percentages than the rollout decide who gets the flag.
    package var percentageWarnings: [Phrase] {
        (self.hasPercentageInRules ? [.percentageInRules(self.key)] : [])
            + self.weightWarnings
    }

    /// The same for a release, which raises the percentages in rules.
    package var releaseWarnings: [Phrase] {
        (self.hasPercentageInRules ? [.releaseRaisesRules(self.key)] : []) + self.weightWarnings
    }

    private var weightWarnings: [Phrase] {
        self.importedOffWeight.map { [.percentageInWeights(self.key, $0)] } ?? []
    }
}
