internal import Advice
internal import BanderaClientProtocol
internal import FlagStore
package import Flags

extension AuditRow {
    /// The row as a line of an error message.
    package var line: String {
        let changes = (try? Difference(self))?.sentence ?? ""
        var text =
            "  revision \(self.revision), \(self.time.rfc3339), \(Principal(self.actor).words), \(self.action)"
        if !changes.isEmpty { text += ": \(changes)" }
        if !self.reason.isEmpty { text += " (\(self.reason))" }
        return FileTexts.printable(text)
    }
}

extension Difference {
    /// The changed values in one line.
    package var sentence: String {
        self.readableEntries.filter { !$0.path.isEmpty }.map { "\($0.path) \($0.transition)" }
            .joined(
                separator: "; "
            )
    }
}

extension DocumentDiff.Entry {
    /// The entries of a list that are shown in full.
    private static let listedMax = 50

    /// The values before and after, such as `10 -> 50`; of a list, what joins and leaves it, such as `+ana -luis`.
    package var transition: String {
        guard let old = self.items(self.before), let new = self.items(self.after),
            // An empty list of plans or the like means all, so both sides say more.
            !old.isEmpty && !new.isEmpty
                || ["included", "excluded", "rules", "groups", "targets"].contains(self.list),
            case let (had, has) = (Set(old), Set(new)), had != has
        else {
            return [self.before, self.after].map { self.condition($0) ?? Self.text($0) }.joined(
                separator: " -> "
            )
        }
        let sides = [
            ("+", new.filter { !had.contains($0) }), ("-", old.filter { !has.contains($0) }),
        ]
        return sides.filter { !$1.isEmpty }.map { sign, entries in
            guard entries.count > Self.listedMax else {
                return FileTexts.printable(entries.map { sign + $0 }.joined(separator: ", "))
            }
            // An answer has only the first IDs of a long list.
            let isCut =
                self.list == ObjectFields.included && entries.count == FileLimits.idsListedMax
            return FileTexts.printable(entries.shortList(isCut: isCut) { sign + $0 })
        }.joined(separator: ", ")
    }

    /// A value in one line; of a long list of strings, only the start.
    package static func text(_ value: Value) -> String {
        guard let texts = Self.entries(value), texts.count > Self.listedMax else {
            return FileTexts.printable(json: value)
        }
        return FileTexts.printable("[\(texts.shortList { Value.string($0).json })]")
    }

    /// The name of the list that it is, or of which it is one whole item.
    private var list: String {
        self.path.hasSuffix("]") && !self.path.contains("/")
            ? String(self.path.prefix { $0 != "[" }) : self.path
    }

    /// The clauses of a rule as they are typed.
    private func condition(_ value: Value) -> String? {
        guard self.path.hasPrefix("rules"), self.path.hasSuffix("/clauses"),
            let clauses = try? value.arrayItems?.map(Clause.init(document:))
        else { return nil }
        return FileTexts.printable(clauses.text)
    }

    /// The strings of a list, or its rules or targets as they are typed.
    private func items(_ value: Value) -> [String]? {
        if let texts = Self.entries(value) { return texts }
        var texts: [String] = []
        for item in value.arrayItems ?? [value] {
            if self.list == "rules", let rule = try? Rule(document: item) {
                texts.append(rule.text)
            } else if self.list == "targets", item["attribute"] == .null,
                case .string(let variation) = item["variation"],
                let users = Self.entries(item["values"])
            {
                texts += users.map { "\(variation)=\($0)" }
            } else {
                return nil
            }
        }
        return texts
    }

    /// The strings of a list; `nil` for any other value.
    private static func entries(_ value: Value) -> [String]? {
        guard let items = value == .null ? [] : value.arrayItems else { return nil }
        let texts = items.compactMap {
            if case .string(let text) = $0 { text } else { nil as String? }
        }
        return texts.count == items.count ? texts : nil
    }
}
