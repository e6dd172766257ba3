package import BanderaReleases
package import Flags
internal import Merging

extension Flag {
    /// In longer lists, only rows for everybody hide others, so that the work stays linear.
    private static let comparedRowsMax = 50
    /// Longer lists of exceptions stay one row.
    private static let singleExceptionsMax = 10

    /// Its groups and exceptions in the order of their priority, without those that others hide.
    package var recipientRows: [RecipientRow] {
        let groups = FlagGroups(self)
        var shares = groups.groups.enumerated().map {
            RecipientRow($1, $0 == 0 ? .rollout : .group)
        }
        let weights = self.targeting.weights
        let inside = self.share(
            of: weights.isEmpty ? .variation(self.onVariation) : .split(Split(weights: weights))
        )
        let (rollout, total) = (
            UInt64(groups.main.share.thousandths), UInt64(WeightedVariation.total)
        )
        let served = (rollout * UInt64(inside.thousandths) + total - 1) / total
        shares[0].group.share = RolloutPercentage(thousandths: UInt32(served)) ?? .all
        for index in shares.indices.dropFirst() where self.isDivided {
            shares[index].variation = self.onVariation
        }
        // A rule comes after the groups to which it yields.
        var all = self.entries(with: [])
        let rules = groups.rules.compactMap { RecipientRow(.rule($0.rule), of: self) }
        let conditions =
            groups.ownRules.map(\.clauses) + ([groups.main] + groups.others).map(\.condition)
        let keyed =
            groups.rules.allSatisfy(\.yieldsTo.isEmpty)
            ? [] : Array(zip(conditions.map(\.key), rules + shares))
        let widest = Dictionary(keyed) { $0.group.share >= $1.group.share ? $0 : $1 }
        for (own, row) in zip(groups.rules, rules) {
            let raised = own.yieldsTo.compactMap { widest[$0.key] }.filter {
                $0.group.share > row.group.share
            }
            if !raised.contains(where: { $0.group.covers(row.group) }) {
                all += (row.group.condition.isEmpty || row.isException ? raised : []) + [row]
            }
        }
        // Weights divide only the users whom no other group with the same share has.
        all += (self.isDivided ? shares.dropFirst() + [shares[0]] : shares).filter {
            !$0.isException
        }
        .sorted { $0.group.share > $1.group.share }
        var rows: [RecipientRow] = []
        for row in all where rows.last?.group.condition.isEmpty != true {
            let isHidden =
                all.count <= Self.comparedRowsMax
                && rows.contains {
                    $0.isException || $0.group.share >= row.group.share
                        ? row.group.condition.implies($0.group.condition) : false
                }
            if !isHidden { rows.append(row) }
        }
        return rows
    }

    /// Whether weights divide its rollout among variations, and stand for no imported percentage.
    package var isDivided: Bool {
        !self.targeting.weights.isEmpty && self.definition.importedOffWeight == nil
    }

    /// The same for a list: each exception of a short list has its own row, and so has a group that a wider one covers.
    package var listedRecipients: [RecipientRow] {
        let rows = self.recipientRows
        let covered = FlagGroups(self).groups.dropFirst().filter { group in
            group.share > .none
                && !rows.contains {
                    $0.group == group
                        || $0.isException && group.condition.implies($0.group.condition)
                }
        }
        return (rows + covered.map { RecipientRow($0, .group) }).flatMap {
            $0.isException
                && $0.group.condition.first?.values.count ?? 0 <= Self.singleExceptionsMax
                ? $0.singles : [$0]
        }
    }

    /// The rows that it has and an earlier state lacks; `nil` if these do not tell the whole change.
    package func recipientRows(
        since before: Flag
    ) -> [(row: RecipientRow, was: RolloutPercentage?)]? {
        func shares(_ rows: [RecipientRow]) -> [Set<Clause>: RolloutPercentage] {
            Dictionary(rows.flatMap(\.singles).map { (Set($0.group.condition), $0.group.share) }) {
                first,
                _ in first
            }
        }
        let (oldRows, newRows) = (before.recipientRows, self.recipientRows)
        let (old, new) = (shares(oldRows), shares(newRows))
        let changed = newRows.compactMap { row -> RecipientRow? in
            let fresh = row.singles.filter { single in
                let key = Set(single.group.condition)
                // What is left of a longer exception is not new.
                return old[key] != new[key] && new[key] == row.group.share
                    && !(row.isException && !row.isList
                        && oldRows.contains { $0.isException && $0.group.covers(row.group) })
            }
            guard !fresh.isEmpty else { return nil }
            return row.isList ? row.listing(fresh.map { $0.group.condition[0].values[0] }) : row
        }
        let isTold = old.allSatisfy { condition, share in
            share == .none || new[condition] != nil
                || changed.contains { Array(condition).implies($0.group.condition) }
        }
        guard isTold, Set(changed.map(\.isException)).count == 1 else { return nil }
        return changed.map { ($0, old[Set($0.group.condition)]) }
    }

    /// The exceptions of an earlier state that it lacks; `nil` if these do not tell the whole change.
    package func exceptions(endedSince before: Flag) -> [RecipientRow]? {
        guard self.recipientRows(since: before) == nil,
            let rows = before.recipientRows(since: self)?.map(\.row), rows[0].isException
        else { return nil }
        return rows
    }

    /// Its overrides and targets, and some rules.
    func entries(with rules: [Rule]) -> [RecipientRow] {
        var targets = self.targeting.targets
        for (index, target) in targets.enumerated() where !self.targeting.overrides.isEmpty {
            // An override comes first, and can repeat a target.
            guard let level = target.level else { continue }
            targets[index].values = self.withoutOverride(target.values, at: level)
        }
        let lists =
            self.rankedOverrides.map(Decider.overrides)
            + targets.filter { !$0.values.isEmpty }.map(Decider.target)
        return (lists + rules.map(Decider.rule)).compactMap { RecipientRow($0, of: self) }
    }
}

extension FlagGroups {
    /// Whether a rule is the form of a group at 100 %.
    package func isWholeGroup(_ rule: Rule) -> Bool {
        !rule.isNamed && !rule.isMovedList && rule.serve == self.serve(.all)
    }
}
