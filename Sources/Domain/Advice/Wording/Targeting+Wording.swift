internal import BanderaReleases
internal import FlagStore
package import Flags

extension Flag {
    /// One sentence for each group of overrides, target, rule and segment of its rules.
    ///
    /// Listed users are only counted, because notifications carry these sentences to other systems.
    func targetingPhrases(in source: FlagSource) -> [Phrase] {
        var phrases: [Phrase] = []
        let levels = Dictionary(grouping: self.targeting.overrides, by: \.level)
        for (level, overrides) in levels.sorted(by: { $0.key < $1.key }) {
            let groups = Dictionary(grouping: overrides, by: \.variation)
            for (variation, group) in groups.sorted(by: { $0.key < $1.key }) {
                let users: Phrase =
                    level < .plan
                    ? .allUsers : .units(level == .user ? "" : level.rawValue, group.map(\.subject))
                phrases.append(.liveOverride(self.key, variation, users))
            }
        }
        phrases += self.targeting.targets.map {
            .liveTarget(self.key, $0.variation, Phrase.units($0.attribute, $0.values))
        }
        let groups = FlagGroups(self)
        phrases += (groups.others + (groups.main.condition.isEmpty ? [] : [groups.main])).map {
            .liveGroup(self.key, $0.share, Phrase.condition($0.condition))
        }
        phrases += groups.ownRules.map {
            .liveRule(
                $0.phrase,
                self.key,
                $0.serve.formula.cut(to: 100),
                Phrase.condition($0.clauses)
            )
        }
        var seen: Set<String> = []
        for key in self.targeting.segmentKeys where seen.insert(key).inserted {
            guard let segment = source.segment(key) else { continue }
            var parts = segment.rules.prefix(Phrase.conditionsMax).map { Phrase.condition($0) }
            if segment.rules.count > parts.count { parts.append(.verbatim("…")) }
            if !segment.included.isEmpty || parts.isEmpty {
                parts.insert(.units(segment.attribute, segment.included), at: 0)
            }
            let members = parts.dropFirst().reduce(parts[0]) { .nextReason($0, $1) }
            phrases.append(.liveSegment(key, self.key, members))
        }
        return phrases
    }
}

extension Phrase {
    /// The clauses of a rule, and the rules of a segment, that a sentence names.
    fileprivate static let conditionsMax = 6

    static func condition(_ clauses: [Clause], names: Recipients.Naming = { $1 }) -> Phrase {
        var parts = clauses.prefix(Self.conditionsMax).map { $0.phrase(names: names) }
        if clauses.count > parts.count { parts.append(.verbatim("…")) }
        guard let first = parts.first else { return .allUsers }
        return parts.dropFirst().reduce(first) { .bothOf($0, $1) }
    }

    fileprivate static func units(_ attribute: String, _ units: [String]) -> Phrase {
        guard !attribute.isEmpty, attribute != Flag.targetingKeyName, !units.isEmpty else {
            return .namedUsers(units.count)
        }
        return .namedGroup(
            Phrase.noun(attribute.cut(to: 60), count: units.count),
            units.shortList { $0 }.cut(to: 160)
        )
    }
}

extension Array {
    static var shortListMax: Int { 10 }

    /// The texts of the first ten elements, and the count if there are more.
    ///
    /// - Parameter isCut: whether these are only the first of a longer list.
    package func shortList(isCut: Bool = false, _ text: (Element) -> String) -> String {
        let shown = self.prefix(Self.shortListMax).map(text).joined(separator: ", ")
        guard self.count > Self.shortListMax else { return shown }
        return "\(shown)… (\(self.count)\(isCut ? "+" : ""))"
    }
}

extension Set<String> {
    /// The first names in order, and the count if there are more.
    package var firstNames: String {
        let shown = self.sorted().prefix(ChangeSetLimits.flagsNamedMax)
        return shown.joined(separator: ", ")
            + (shown.count < self.count ? ", … (\(self.count))" : "")
    }
}

extension Value {
    /// The start of its JSON, for a sentence.
    package var excerpt: String { self.json.cut(to: 60) }
}

extension String {
    /// Counts bytes, as the limit of a message does.
    package func cut(to bytes: Int) -> String {
        guard self.utf8.count > bytes else { return self }
        var room = bytes
        let start = self.unicodeScalars.prefix {
            room -= $0.utf8.count
            return room >= 0
        }
        return String(start) + "…"
    }
}
