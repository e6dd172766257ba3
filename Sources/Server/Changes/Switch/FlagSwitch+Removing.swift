internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The end of an exception.
extension FlagSwitch {
    /// The flag without the exception that `off` makes for the group; overrides and rules with a name stay.
    func removed(from present: Flag) throws(Obstacle) -> Result {
        let condition = self.group.condition
        let flag = self.removingException(from: present)
        let outcome = SwitchOutcome(turning: true, for: self.group, from: present, to: flag)
        if let decider = outcome?.displaced.first {
            throw Obstacle(decider: decider, kind: .servingOthers)
        }
        let opposite = FlagSwitch(isOn: true, group: self.group, plans: self.plans)
        var staying: [RecipientRow] = []
        for decider in outcome?.opposing ?? [] {
            if case .rule(let rule) = decider, rule.isGenerated { continue }
            guard let row = RecipientRow(decider, of: flag), row.isException else { continue }
            if flag == present, condition.implies(row.group.condition) {
                throw Obstacle(decider: decider)
            }
            staying.append(opposite.staying(row) ?? row)
        }
        return Result(flag: flag, outcome: outcome, staying: staying)
    }

    private func removingException(from present: Flag) -> Flag {
        let condition = self.group.condition
        var flag = present
        if let field = condition.listedField {
            flag = present.withoutStoppingTargets(for: condition[0].texts, of: field)
        }
        var groups = FlagGroups(flag)
        let rules = groups.ownRules
        groups.removeException(for: condition) { !$0.isNamed && !$0.isMovedList }
        if groups.ownRules != rules { flag = groups.stored() }
        return flag == present ? flag : FlagRanking(flag).stored()
    }
}

extension Flag {
    /// The flag with the overrides that an exception had turned into rules, if that has ended and no value changes.
    func restoringOverrides(since before: Flag) -> Flag {
        guard !self.movedOverrides.isEmpty else { return self }
        var ranking = FlagRanking(self)
        // Setting an override needs another permission, so other edits leave them.
        guard
            ranking.rows.count(where: \.isException)
                < FlagRanking(before).rows.count(where: \.isException)
        else { return self }
        ranking.restoresOverrides = true
        let flag = FlagRanking(ranking.stored()).stored()
        guard
            let outcome = SwitchOutcome(
                turning: true,
                for: UserGroup([], at: .all),
                from: self,
                to: flag
            ),
            !outcome.hasGains, !outcome.hasLosses, !outcome.hasNewValues
        else { return self }
        return flag
    }
}
