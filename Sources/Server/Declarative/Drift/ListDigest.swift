internal import BanderaCrypto
internal import BanderaReleases
package import Flags

/// The elements of a list as hashes, which stand for the base of a merge without naming any user.
package struct ListDigest: Equatable, Sendable {
    /// For each element the hash of its key, and then that of its content if it has more; separated by commas.
    package let text: String

    package init(text: String) { self.text = text }

    package init(of list: [Value]) {
        self.text = ListElement.all(in: list).map { $0.key + $0.content }.joined(separator: ",")
    }

    /// The key and the content of each element.
    var entries: [(key: String, content: String)] {
        self.text.utf8.split(separator: UInt8(ascii: ",")).map {
            (
                String(decoding: $0.prefix(Self.hashDigits), as: UTF8.self),
                String(decoding: $0.dropFirst(Self.hashDigits), as: UTF8.self)
            )
        }
    }

    /// Whether its rules store targets or overrides.
    var hasMovedLists: Bool {
        self.entries.contains { $0.content.hasSuffix(ListElement.movedMark) }
    }

    /// Whether its rules store groups.
    var hasGroupRules: Bool {
        self.entries.contains { $0.content.hasSuffix(ListElement.groupMark) }
    }

    /// The list as far as two edits of it still have it.
    ///
    /// An element that they have changed differently has their value, so that my edit decides it; it is then contested.
    ///
    /// - Parameter elsewhere: the items that other fields of their object stand for.
    package func base(
        of mine: [Value],
        _ theirs: [Value],
        elsewhere: [Value]
    ) -> (list: [Value], isContested: Bool) {
        let byKey = { (all: [ListElement]) in
            Dictionary(all.map { ($0.key, $0) }) { first, _ in first }
        }
        let theirElements = ListElement.all(in: theirs)
        var (own, other) = (byKey(ListElement.all(in: mine)), byKey(theirElements))
        let moved = byKey(ListElement.all(in: elsewhere))
        let hasRules = (mine + theirs).contains { $0["id"] != .null }
        var base: [ListElement] = []
        var isContested = false
        for (key, content) in self.entries {
            let (first, second) = (own.removeValue(forKey: key), other.removeValue(forKey: key))
            if let kept = [first, second, moved[key]].lazy.compactMap(\.self).first(where: {
                $0.content == content
            }) {
                base.append(kept)
                continue
            }
            // Two versions of a rule without a name look like its removal by both.
            if content == ListElement.nameless, mine != theirs { return (theirs, true) }
            let isRule = hasRules && !content.hasSuffix(ListElement.movedMark)
            if first?.content != second?.content || isRule && first == nil && mine != theirs {
                isContested = true
            }
            if let second { base.append(second) }
            // An empty audience has not lost this entry, but means everybody.
            if mine.isEmpty || theirs.isEmpty, content.isEmpty {
                base.append(ListElement(key: key, content: content, item: .string(key)))
            }
        }
        for added in theirElements where other[added.key] != nil {
            guard let rival = own[added.key], rival.content != added.content else { continue }
            isContested = true
            base.append(added)
        }
        return (ListElement.list(of: base), isContested)
    }

    /// The list with those edits of a later version that another one has too.
    func adopting(_ later: ListDigest, sharedWith other: ListDigest) -> ListDigest {
        let (old, new) = (self.entries, later.entries)
        let contents = [old, new, other.entries].map {
            Dictionary($0.map { ($0.key, $0.content) }) { first, _ in first }
        }
        let entries = (old + new.filter { contents[0][$0.key] == nil }).compactMap { key, _ in
            let isShared = contents[1][key] == contents[2][key]
            return contents[isShared ? 1 : 0][key].map { key + $0 }
        }
        return ListDigest(text: entries.joined(separator: ","))
    }

    /// The keys of the entries that only one of two lists has, or that have another content.
    static func keys(
        differing first: [(key: String, content: String)],
        _ second: [(key: String, content: String)]
    ) -> Set<String> {
        let sides = [first, second].map { Set($0.map { [$0.key, $0.content] }) }
        return Set(sides[0].symmetricDifference(sides[1]).map { $0[0] })
    }

    private static let hashDigits = 12

    /// A hash that is short, and still unlikely to repeat among the elements of the longest list.
    static func hash(_ text: String) -> String {
        String(SHA256.hex(Array(text.utf8)).prefix(Self.hashDigits))
    }
}

extension Flag {
    /// The items of a list that its other fields can store: rules store targets and audiences, until they move back.
    package func items(standingFor list: String) -> [Value] {
        guard list == Field.rules.rawValue else {
            return self.targeting.rules.flatMap { rule in
                rule.movedList.map { [$0.document] } ?? rule.clauses.flatMap(\.values)
            }
        }
        let overrides = self.targeting.overrides.map {
            Target(variation: $0.variation, attribute: $0.level.attribute, values: [$0.subject])
        }
        return
            (self.targeting.targets.flatMap { Rule.moving($0, from: .targets) }
            + overrides.flatMap { Rule.moving($0, from: .overrides) }).map(\.document)
    }
}
