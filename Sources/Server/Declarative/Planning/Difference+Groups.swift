internal import Advice
internal import BanderaReleases
package import Flags

extension Difference {
    /// Its entries for people: the rules that store a flag's groups are one list of those groups.
    package var readableEntries: [DocumentDiff.Entry] {
        guard self.entries.contains(where: { $0.path.isEmpty || $0.path.hasPrefix("rules") }) else {
            return self.entries
        }
        let (before, after) = Value.comparingGroups(self.before, self.after, GroupWording())
        return Difference(kind: self.kind, subject: self.subject, before: before, after: after)
            .entries
    }
}

/// The words for a group in a list; by default those of the command line.
package struct GroupWording {
    package var condition: ([Clause]) -> String = \.text
    package var share: (RolloutPercentage) -> String = { "\($0) %" }
    package var separator = " → "

    package init() {}

    fileprivate func line(_ condition: [Clause], _ result: String) -> String {
        self.condition(condition) + self.separator + result
    }
}

extension Value {
    /// Two documents of a flag, or of its changed fields, with `groups` in place of the rules that store them.
    ///
    /// In whole documents, the groups also replace the rollout and the audience, if they tell how the rules differ.
    package static func comparingGroups(
        _ before: Value,
        _ after: Value,
        _ wording: GroupWording
    ) -> (before: Value, after: Value) {
        guard before["rules"] != after["rules"] else { return (before, after) }
        if let old = before.groups, let new = after.groups,
            old.flag.hasGroupRules || new.flag.hasGroupRules,
            old.rules.flatMap(\.yieldsTo) == new.rules.flatMap(\.yieldsTo)
        {
            let (was, now) = (before.listing(old, wording), after.listing(new, wording))
            if ["groups", "rules"].contains(where: { was[$0] != now[$0] }) { return (was, now) }
        }
        return (before.listingRules(wording), after.listingRules(wording))
    }

    /// The whole document of a flag, with `groups` in place of the rollout, the audience and the rules that store them.
    package func listingGroups(_ wording: GroupWording) -> Value {
        self.groups.map { self.listing($0, wording) } ?? self
    }

    /// Whether the rollouts of two whole documents of a flag are shares of different groups.
    ///
    /// - Parameter isStoredInRules: whether only groups that rules store count.
    func hasOtherRolloutGroup(than other: Value, isStoredInRules: Bool) -> Bool {
        guard let own = self.groups, let theirs = other.groups else { return false }
        return (!isStoredInRules || own.flag.hasGroupRules || theirs.flag.hasGroupRules)
            && !own.groups[0].condition.isSame(as: theirs.groups[0].condition)
    }

    private static let groupedFields = [
        Flag.Field.rollout, .plans, .roles, .companies, .regions, .rules,
    ].map(\.rawValue)

    /// The groups of a flag; `nil` unless it is the whole document of one.
    private var groups: FlagGroups? {
        let names =
            Self.groupedFields
            + [Flag.Field.variations, .onVariation, .offVariation, .hashing].map(\.rawValue)
        guard case .string(let salt) = self["salt"], case .string(let unit) = self["bucket_by"],
            self["key"] != .null,
            let patch = try? FlagPatch(
                document: Self.object(
                    of: self.fields.filter { names.contains($0.key) && $0.value != .null }
                )
            )
        else { return nil }
        var definition = FlagDefinition(key: FlagKey(""), salt: salt, bucketBy: unit)
        patch.fill(&definition)
        return FlagGroups(Flag(unstored: definition))
    }

    private func listing(_ read: FlagGroups, _ wording: GroupWording) -> Value {
        let flag = read.flag
        var (own, groups) = ([Rule](), read.groups.filter { $0 != UserGroup([], at: .none) })
        // The order of the last rules does not matter while all give the flag.
        let whole = read.ownRules.reversed().prefix(while: read.isWholeGroup)
        groups += whole.map { UserGroup(flag.audience.clauses + $0.clauses, at: .all) }
        for var rule in read.ownRules.dropLast(whole.count) + read.fallbacks {
            if flag.share(of: rule.serve) > .none {
                rule.clauses = flag.audience.clauses + rule.clauses
            }
            own.append(rule)
        }
        var fields = self.fields.filter { !Self.groupedFields.contains($0.key) }
        (fields["rules"], fields["groups"]) = (
            .array(own.map(\.readableDocument)),
            .texts(groups.map { wording.line($0.condition, wording.share($0.share)) }.sorted())
        )
        return .object(of: fields)
    }

    /// The document of some fields of a flag, with `groups` in place of their rules.
    private func listingRules(_ wording: GroupWording) -> Value {
        var (own, groups): ([Value], [String]) = ([], [])
        var limits: [Rule] = []
        for item in self["rules"].arrayItems ?? [] {
            let read = try? Rule(document: item)
            guard let rule = read, rule.isGenerated else {
                own.append(read?.isMovedList == true ? read?.readableDocument ?? item : item)
                continue
            }
            if rule.isRolloutCondition {
                if !rule.clauses.isEmpty { limits.append(rule) }
            } else {
                groups.append(wording.line(rule.clauses, rule.serve.formula))
            }
        }
        guard own != self["rules"].arrayItems ?? [] else { return self }
        if !limits.isEmpty {
            groups +=
                FlagGroups.condition(limitedBy: limits).map { [wording.line($0, "rollout")] }
                ?? limits.map { wording.line($0.clauses, $0.serve.formula) }
        }
        var fields = self.fields
        (fields["rules"], fields["groups"]) = (own.isEmpty ? nil : .array(own), .texts(groups))
        return .object(of: fields)
    }
}

extension Rule {
    /// Its document; a list that it stores is named after the field that it belongs to, as in `company targets`.
    fileprivate var readableDocument: Value {
        guard let field = self.movedFrom, let list = self.movedList else { return self.document }
        let number = self.id.prefix(while: \.isNumber)
        let subject = list.attribute.isEmpty ? "user" : list.attribute
        let name = "\(subject) \(field.rawValue)" + (number.isEmpty ? "" : " \(number)")
        return self.document.setting("id", to: .string(name))
    }
}
