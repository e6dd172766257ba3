internal import Advice
package import Flags

extension Difference {
    /// Its entries for people: the rules that store a flag's groups are one list of those groups.
    package var readableEntries: [DocumentDiff.Entry] {
        guard self.entries.contains(where: { $0.path.isEmpty || $0.path.hasPrefix("rules") }) else {
            return self.entries
        }
        return Difference(
            kind: self.kind,
            subject: self.subject,
            before: self.before.withGroups,
            after: self.after.withGroups
        ).entries
    }
}

extension Value {
    /// The document of a flag, or of some of its fields, with `groups` in place of their rules.
    fileprivate var withGroups: Value {
        var (own, groups): ([Value], [String]) = ([], [])
        for item in self["rules"].arrayItems ?? [] {
            guard let rule = try? Rule(document: item),
                rule.followsRollout || rule.isRolloutCondition
            else {
                own.append(item)
                continue
            }
            let who =
                rule.clauses.isEmpty && rule.isRolloutCondition ? "all others" : rule.clauses.text
            groups.append("\(who) → \(rule.serve.formula)")
        }
        guard !groups.isEmpty else { return self }
        var fields = self.fields
        (fields["rules"], fields["groups"]) = (own.isEmpty ? nil : .array(own), .texts(groups))
        return .object(
            fields.sorted { $0.key < $1.key }.map { Value.Field(name: $0.key, value: $0.value) }
        )
    }
}
