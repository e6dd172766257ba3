internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// Turns a flag on or off for one group, and checks the result against the laws of the switch.
struct FlagSwitch {
    /// A flag that keeps the laws.
    struct Result {
        var flag: Flag
        /// `nil` if the flag has too many conditions to compare its rules.
        var outcome: SwitchOutcome?
        /// The exceptions that stay against `on`, or the users and companies that stay against `off`.
        var staying: [RecipientRow] = []
    }

    /// The part of a flag that makes the request impossible.
    struct Obstacle: Error {
        enum Kind {
            case opposing
            /// It could be replaced only by changing the values of other users.
            case servingOthers
            /// It is an exception behind which a company cannot be stored.
            case passed(company: String)
            /// They are other groups, whose larger shares the end of an exception would bring back.
            case exceeding([RecipientRow])
        }

        let decider: Decider
        var kind = Kind.opposing
    }

    let isOn: Bool
    let group: UserGroup
    /// Whether the group is that of the rollout, which other groups follow.
    var isRollout = false
    /// The plans of the group's companies; `nil` unless it names companies, and each has one.
    var plans: Set<String>?

    /// The level of the IDs that it puts into a list; `nil` if it makes a group or a rule.
    var listedLevel: OverrideLevel? {
        guard self.group.share == .all, !self.isRollout else { return nil }
        return self.group.condition.listedField.flatMap(OverrideLevel.init(naming:))
    }

    /// Its group with the plans of its companies, in which their users are.
    var users: UserGroup {
        let plans = self.plans.map { [Clause(attribute: "plan", .isIn, $0.map(Value.string))] }
        return UserGroup(self.group.condition + (plans ?? []), at: self.group.share)
    }

    /// Its condition, or one for each user or company if it only lists those.
    var conditions: [[Clause]] {
        let isNamed = self.group.condition.listedField.flatMap(OverrideLevel.init(naming:)) != nil
        return isNamed ? self.parts : [self.group.condition]
    }

    /// One condition for each value, if it only lists the values of one field.
    private var parts: [[Clause]] {
        self.group.condition.listedField.map { field in
            self.group.condition[0].texts.map { [Clause](listing: $0, of: field) }
        } ?? []
    }

    /// The rule that turns a flag off for its group.
    func exception(of flag: Flag) -> Rule {
        Rule(if: self.group.condition, serve: .variation(flag.offVariation))
    }

    func applied(to flag: Flag) throws(Obstacle) -> Result {
        // Weights divide one group with one share, into which the switch joins lists.
        if self.isOn, !flag.targeting.weights.isEmpty, self.group.share < flag.rollout,
            case let groups = FlagGroups(flag), groups.lists(self.group),
            !groups.others.contains(self.group)
        {
            throw Obstacle(decider: .rollout)
        }
        // Limits that an edit leaves as the last rules are read as the rollout's; a second edit settles that, so a repetition changes nothing.
        return try self.checking(self.editing(self.editing(flag)), from: flag)
    }

    private func editing(_ present: Flag) throws(Obstacle) -> Flag {
        var flag = present
        let (condition, share) = (self.group.condition, self.group.share)
        if self.isRollout {
            var groups = FlagGroups(flag)
            groups.moveRollout(to: share)
            groups.putAboveRules(groups.main.condition, passesLimits: false)
            return groups.stored()
        }
        // Together with others, a named company or plan is in another group, whose share takes nothing from it.
        let keepsLists =
            share < .all && self.parts.count > 1
            && self.parts.map(FlagShares(present).share).contains { $0 < .all }
        let named = self.withoutExceptions(of: present)
        if let field = condition.listedField {
            flag.unlist(named[0].texts, of: field) {
                share < .all && !keepsLists || present.isOn($0) != self.isOn
            }
        }
        let level = self.listedLevel
        if self.isOn, level == nil {
            var groups = FlagGroups(flag)
            groups.add(self.group, endingExceptionFor: named, keepsLists: keepsLists)
            flag = groups.stored(isMeasured: flag.isDivided && groups.groups[0] == self.group)
        }
        var ranking = FlagRanking(flag)
        if let level {
            let variation = self.isOn ? flag.onVariation : flag.offVariation
            do {
                try ranking.name(named[0].texts, at: level, as: variation, isNamed: \.isNamed)
            } catch {
                throw Obstacle(
                    decider: error.stop.decider ?? .rollout,
                    kind: .passed(company: error.id)
                )
            }
        } else if !self.isOn {
            ranking.except(self.exception(of: flag), isNamed: \.isNamed)
        }
        return ranking.stored()
    }

    /// Its condition; a new share for a list that is a group already leaves out those of its values that were stopped.
    private func withoutExceptions(of flag: Flag) -> [Clause] {
        var condition = self.group.condition
        guard self.isOn, let field = condition.listedField, condition[0].values.count > 1,
            FlagShares(flag).share(of: condition) > .none
        else { return condition }
        let stops = FlagRanking(flag).rows.filter { $0.isStop && $0.field == field }
        let stopped = Set(stops.flatMap { $0.listed[field] ?? [] }.map(Value.string))
        condition[0].values.removeAll(where: stopped.contains)
        return condition[0].values.isEmpty ? self.group.condition : condition
    }

    private func checking(_ flag: Flag, from before: Flag) throws(Obstacle) -> Result {
        if self.leavesWeights(in: flag, from: before) { throw Obstacle(decider: .rollout) }
        var result = Result(
            flag: flag,
            outcome: SwitchOutcome(turning: self.isOn, for: self.group, from: before, to: flag)
        )
        var opposing = result.outcome?.opposing ?? []
        if let outcome = result.outcome {
            if !self.isRollout, let decider = outcome.displaced.first {
                throw Obstacle(decider: decider, kind: .servingOthers)
            }
            if self.isOn ? outcome.hasLosses && self.group.share == .all : outcome.hasGains {
                throw Obstacle(decider: opposing.first ?? .rollout)
            }
        } else {
            // Lists alone can always be compared, and only they precede a new exception.
            var lists = flag
            (lists.targeting.rules, lists.targeting.weights) = ([], [])
            (lists.audience, lists.rollout) = (Audience(), self.isOn ? .all : .none)
            opposing =
                SwitchOutcome(turning: self.isOn, for: self.group, from: lists, to: lists)?.opposing
                ?? []
        }
        for decider in opposing {
            guard let row = RecipientRow(decider, of: flag).flatMap(self.staying) else {
                throw Obstacle(decider: decider)
            }
            result.staying.append(row)
        }
        if self.isOn, !self.isRollout, self.group.share < .all {
            try self.checkShare(result, from: before)
        }
        return result
    }

    /// Refuses a percentage that an exception would turn into nobody, or whose end would bring a larger one back.
    private func checkShare(_ result: Result, from before: Flag) throws(Obstacle) {
        guard let outcome = result.outcome,
            outcome.hasLossesWithinShare || !outcome.exceeding.isEmpty,
            let own = self.plans == nil
                ? outcome
                : SwitchOutcome(turning: true, for: self.users, from: before, to: result.flag)
        else { return }
        if !own.exceeding.isEmpty, FlagShares(before).hasExceptions(beyond: FlagShares(result.flag))
        {
            throw Obstacle(decider: .rollout, kind: .exceeding(result.flag.rows(of: own.exceeding)))
        }
        // A list or a rule can have preceded an exception, which no share does.
        if own.hasLossesWithinShare { throw Obstacle(decider: own.opposing.first ?? .rollout) }
    }

    /// Whether the order of the commands would decide whom the weights divide.
    ///
    /// SDKs apply them only to the rollout's own group. Any other is a pilot, which gets the on variation.
    private func leavesWeights(in flag: Flag, from before: Flag) -> Bool {
        guard self.isOn, !self.isRollout, self.listedLevel == nil, before.isDivided, flag != before
        else { return false }
        let (old, new) = (FlagGroups(before), FlagGroups(flag))
        let (earlier, main) = (old.groups[0], new.groups[0])
        if earlier.share > .none, old.reachesRollout, !main.covers(earlier),
            !main.condition.isSame(as: earlier.condition)
        {
            return true
        }
        guard self.group.share < .all else {
            return self.group.condition.isAudience && main.share == .all && !flag.isControlled
                && !main.covers(self.group)
        }
        let isKnown = old.groups.contains {
            $0.share > .none && $0.condition.isSame(as: self.group.condition)
        }
        return self.group.share > .none && !isKnown
            && (!new.reachesRollout || !main.covers(self.group) || new.others.contains(self.group))
    }

    /// The part of an opposing row that concerns the group; `nil` unless the laws let it stay.
    func staying(_ row: RecipientRow) -> RecipientRow? {
        let condition = row.group.condition
        guard let first = condition.first, row.group.share == (self.isOn ? .none : .all) else {
            return nil
        }
        guard let field = condition.listedField else {
            return self.isOn || row.origin == .list ? row : nil
        }
        if field == "plan", row.origin == .lock, let plans = self.plans {
            return plans.isDisjoint(with: first.texts) ? row : nil
        }
        if let named = self.group.condition.first(where: { $0.listedField == field }) {
            let mayStay = self.isOn && (row.origin != .lock || self.isRollout)
            return mayStay ? row.listing(first.values.filter(Set(named.values).contains)) : nil
        }
        return self.isOn || [Flag.targetingKeyName, "company"].contains(field) ? row : nil
    }
}

extension FlagSwitch {
    /// The switch that moves the rollout of a flag.
    init(rolloutOf flag: Flag, to share: RolloutPercentage) {
        self.init(
            isOn: true,
            group: UserGroup(FlagGroups(flag).groups[0].condition, at: share),
            isRollout: true
        )
    }
}

extension Flag {
    /// The rows that people see for some of its parts; the rules of a group stand for the whole group.
    fileprivate func rows(of deciders: [Decider]) -> [RecipientRow] {
        let rows = self.recipientRows.filter { !$0.isException }
        let main = RecipientRow(FlagGroups(self).groups[0], .rollout)
        var seen: Set<UserGroup> = []
        return deciders.map { decider in
            let own = RecipientRow(decider, of: self) ?? main
            guard case .rule(let rule) = decider, rule.isGenerated else { return own }
            return rows.first { $0.group.covers(own.group) } ?? own
        }.filter { seen.insert($0.group).inserted }
    }

    /// The flag with the shares that it had before its rollout went to 0 %; `nil` if somebody has chosen other users since.
    func restoringShares(of past: Flag) -> Flag? {
        var (stopped, flag) = (past, self)
        stopped.moveRollout(to: .none)
        if past.audience == self.audience,
            [past.targeting, stopped.targeting].contains(self.targeting)
        {
            (flag.rollout, flag.targeting) = (past.rollout, past.targeting)
            return flag
        }
        let given = [self, stopped].map {
            Set(
                $0.recipientRows.flatMap(\.singles).filter { !$0.isException }.map(
                    \.group.condition.key
                )
            )
        }
        var groups = FlagGroups(self)
        // After a rollback, nobody has chosen 0 %.
        guard past.rollout > .none, self.status == .rolledBack || given[0].isSubset(of: given[1]),
            groups.restoreShares(of: FlagGroups(past))
        else { return nil }
        return groups.stored()
    }

    /// The flag without any users but those of its locks, which must be within the groups that it gets next.
    func withoutUsers(
        for groups: [UserGroup],
        keepsLimit: Bool
    ) throws(FlagSwitch.Obstacle) -> Flag {
        var flag = self.withoutGroups(everything: true, keepsLimit: keepsLimit)
        flag.targeting.overrides = self.targeting.overrides.filter {
            $0.isLocked || !self.isOn($0.variation)
        }
        for lock in flag.targeting.overrides where self.isOn(lock.variation) {
            guard let row = RecipientRow(.overrides([lock]), of: self),
                !groups.contains(where: { $0.covers(row.group) })
            else { continue }
            throw FlagSwitch.Obstacle(decider: .overrides([lock]))
        }
        return flag
    }

    /// The flag without its percentages; with `everything`, also without the lists and rules that give it to anybody.
    func withoutGroups(everything: Bool, keepsLimit: Bool = true) -> Flag {
        var groups = FlagGroups(self)
        groups.removeGroups(andRules: everything)
        if !keepsLimit {
            (groups.flag.audience, groups.main.condition) = (Audience(), [])
            groups.rules.removeAll(where: \.rule.isRolloutCondition)
        }
        var flag = groups.stored()
        flag.targeting.overrides.removeAll { everything && self.isOn($0.variation) }
        flag.targeting.targets.removeAll { everything && self.isOn($0.variation) }
        return flag
    }
}
