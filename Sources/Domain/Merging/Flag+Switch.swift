internal import BanderaReleases
package import Flags

/// The switch as the state machine makes it, from format level 5 on; a change of its results needs a new level.
extension Flag {
    /// The flag after a request; `nil` if a company would pass an exception that outranks it.
    package func switched(by intent: SwitchIntent) -> Flag? {
        guard !intent.removesException else {
            return intent.lists.reduce(self) {
                $0.removingExceptions(for: $1.ids, of: $1.level.attribute)
            }
            .withoutSpareCopies(since: self)
        }
        var flag = self
        // As in the plan, a second edit settles the form of the rules.
        for (level, ids) in intent.lists {
            guard
                let next = flag.naming(ids, at: level, isOn: intent.isOn)?.naming(
                    ids,
                    at: level,
                    isOn: intent.isOn
                )
            else { return nil }
            flag = next
        }
        if let rule = intent.exception { flag = flag.excepting(rule).excepting(rule) }
        if intent.isOn { (flag.enabled, flag.status) = (true, .active) }
        if intent.isForEverybody { flag.enabled = false }
        return flag.withoutSpareCopies(since: self)
    }

    /// Whether a request to turn it on gives it only to those whom that names: it is on, or is a draft for nobody.
    package var canTakeUsers: Bool {
        self.isServing
            || self.status == .draft && self.rollout == .none && !self.isControlled
                && FlagRanking(self).rows.allSatisfy { $0.share == .none }
                && FlagGroups(self).groups.allSatisfy { $0.share == .none }
    }

    /// The flag without the targets that turn it off for some IDs; overrides stay.
    package func withoutStoppingTargets(for ids: [String], of field: String) -> Flag {
        let targeted =
            self.targeting.targets
            + self.targeting.rules.filter { $0.movedFrom == .targets }.compactMap(\.movedList)
        let stopped = Set(
            targeted.filter { $0.field == field && !self.isOn($0.variation) }.flatMap(\.values)
        )
        var flag = self
        flag.unlist(ids.filter(stopped.contains), of: field) { !self.isOn($0) }
        let ended = Set(self.targeting.overrides).subtracting(flag.targeting.overrides)
            .intersection(self.neededCopies)
        flag.targeting.overrides = self.targeting.overrides.filter { !ended.contains($0) }
        return flag
    }

    private func removingExceptions(for ids: [String], of field: String) -> Flag {
        let flag = self.withoutStoppingTargets(for: ids, of: field)
        return flag == self
            ? flag : FlagRanking(flag).stored { $0.openAudience { $0.clauses = $1 } }
    }

    private func naming(_ ids: [String], at level: OverrideLevel, isOn: Bool) -> Flag? {
        var flag = self
        flag.unlist(ids, of: level.attribute) { self.isOn($0) != isOn }
        var ranking = FlagRanking(flag)
        let variation = isOn ? flag.onVariation : flag.offVariation
        do {
            try ranking.name(ids, at: level, as: variation, isNamed: \.lacksHash)
        } catch {
            return nil
        }
        return ranking.stored { $0.openAudience { $0.clauses = $1 } }
    }

    private func excepting(_ rule: Rule) -> Flag {
        var flag = self
        if let field = rule.clauses.listedField {
            flag.unlist(rule.clauses[0].texts, of: field, where: self.isOn)
        }
        var ranking = FlagRanking(flag)
        ranking.except(rule, isNamed: \.lacksHash)
        return ranking.stored { $0.openAudience { $0.clauses = $1 } }
    }

    /// The flag without the overrides that only kept a target ahead of a wider override that has ended.
    package func withoutSpareCopies(since before: Flag) -> Flag {
        guard self.targeting.overrides != before.targeting.overrides else { return self }
        let spare = before.neededCopies.intersection(self.copies(wherePassing: false))
        var flag = self
        flag.targeting.overrides.removeAll(where: spare.contains)
        return flag
    }

    /// The overrides that keep a target ahead of a wider one; another that repeats a target is somebody's own decision.
    package var neededCopies: Set<Override> { self.copies(wherePassing: true) }

    /// The overrides that repeat a target, by whether they put its ID ahead of a list with another variation.
    private func copies(wherePassing passes: Bool) -> Set<Override> {
        let overrides = Set(self.targeting.overrides.filter { !$0.isLocked })
        let targets = self.targeting.targets
        var listed: Set<[String]> = []
        let copies = targets.enumerated().flatMap { index, target -> [Override] in
            guard let level = target.level else { return [] }
            let ahead =
                overrides.filter { $0.level < level }.map(\.variation)
                + targets[..<index].filter { $0.field != target.field }.map(\.variation)
            let isPassing = ahead.contains { $0 != target.variation }
            let ids = target.values.filter { listed.insert([target.field, $0]).inserted }
            return isPassing == passes ? ids.compactMap(target.override) : []
        }
        return overrides.intersection(copies)
    }
}

extension SwitchIntent {
    /// The IDs that it names, with their levels.
    package var lists: [(level: OverrideLevel, ids: [String])] {
        [(.user, self.users), (.company, self.companies)].filter { !$0.ids.isEmpty }
    }

    /// One condition for each of its IDs, and that of its exception.
    package var conditions: [[Clause]] {
        self.lists.flatMap { level, ids in ids.map { [Clause](listing: $0, of: level.attribute) } }
            + (self.exception.map { [$0.clauses] } ?? [])
    }

    /// The number of its IDs, and of the values in its exception.
    package var count: Int {
        self.users.count + self.companies.count
            + (self.exception?.clauses.reduce(0) { $0 + $1.values.count } ?? 0)
    }

    /// The request without some IDs.
    package func without(users: Set<String>, companies: Set<String>) -> SwitchIntent {
        var rest = self
        rest.users.removeAll(where: users.contains)
        rest.companies.removeAll(where: companies.contains)
        return rest
    }

    /// Whether it turns the flag on, and names users.
    package var addsUsers: Bool { self.isOn && !self.removesException }

    /// Whether it turns the whole flag off.
    package var isForEverybody: Bool { !self.isOn && self.lists.isEmpty && self.exception == nil }
}

extension Rule {
    /// Whether its ID is a person's, judged by its form: the hash of a generated one is of a text that can change between versions.
    fileprivate var lacksHash: Bool {
        let hash = self.id.split(separator: "-").dropFirst().last ?? ""
        return !(hash.count > 4 && UInt32(hash, radix: 16) != nil) && !self.isMovedList
            && !self.isGenerated
    }
}
