internal import Advice
package import BanderaReleases
package import Flags

extension Difference {
    /// Its entries for people: the rules that store a flag's groups are one list of those groups.
    package var readableEntries: [DocumentDiff.Entry] {
        guard self.entries.contains(where: { $0.path.isEmpty || $0.path.hasPrefix("rules") }) else {
            return self.entries
        }
        let whole = Value.comparingGroups(self.before, self.after) {
            "\($0.condition.text) → \($0.share) %"
        }
        return Difference(
            kind: self.kind,
            subject: self.subject,
            before: whole?.before ?? self.before.withGroups,
            after: whole?.after ?? self.after.withGroups
        ).entries
    }
}

extension Value {
    /// Two whole documents of a flag, with `groups` in place of the rollout, the audience and the rules that store them.
    ///
    /// - Returns: `nil` unless such rules differ, and the groups tell how.
    package static func comparingGroups(
        _ before: Value,
        _ after: Value,
        wording: (UserGroup) -> String
    ) -> (before: Value, after: Value)? {
        guard before["rules"] != after["rules"], let old = before.groupedFlag,
            let new = after.groupedFlag,
            old.hasGroupRules || new.hasGroupRules,
            FlagGroups(old).rules.flatMap(\.yieldsTo) == FlagGroups(new).rules.flatMap(\.yieldsTo)
        else { return nil }
        let (was, now) = (
            before.listingGroups(of: old, wording), after.listingGroups(of: new, wording)
        )
        return ["groups", "rules"].contains { was[$0] != now[$0] } ? (was, now) : nil
    }

    private static let groupedFields = [
        Flag.Field.rollout, .plans, .roles, .companies, .regions, .rules,
    ].map(\.rawValue)

    /// The part of a flag that its groups depend on; `nil` unless it is the whole document of one.
    private var groupedFlag: Flag? {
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
        return Flag(
            creating: definition,
            time: Timestamp(milliseconds: 0),
            actor: "",
            revision: .zero
        )
    }

    private func listingGroups(of flag: Flag, _ wording: (UserGroup) -> String) -> Value {
        let read = FlagGroups(flag)
        var (own, groups) = (
            [Rule](), read.groups.filter { $0 != UserGroup([], at: .none) } + read.dormant
        )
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
            .array(own.map(\.document)), .texts(groups.map(wording).sorted())
        )
        return .object(of: fields)
    }

    private static func object(of fields: [String: Value]) -> Value {
        .object(
            fields.sorted { $0.key < $1.key }.map { Value.Field(name: $0.key, value: $0.value) }
        )
    }

    /// The document of some fields of a flag, with `groups` in place of their rules.
    fileprivate var withGroups: Value {
        var (own, groups): ([Value], [String]) = ([], [])
        var limits: [Rule] = []
        for item in self["rules"].arrayItems ?? [] {
            guard let rule = try? Rule(document: item),
                rule.isGenerated
            else {
                own.append(item)
                continue
            }
            if rule.isRolloutCondition {
                if !rule.clauses.isEmpty { limits.append(rule) }
            } else if !rule.isDormant {
                groups.append("\(rule.clauses.text) → \(rule.serve.formula)")
            }
        }
        guard own.count != self["rules"].arrayItems?.count ?? 0 else { return self }
        if !limits.isEmpty {
            groups +=
                FlagGroups.condition(limitedBy: limits).map { ["\($0.text) → rollout"] }
                ?? limits.map { "\($0.clauses.text) → \($0.serve.formula)" }
        }
        var fields = self.fields
        (fields["rules"], fields["groups"]) = (own.isEmpty ? nil : .array(own), .texts(groups))
        return .object(of: fields)
    }
}
