internal import FlagStore
package import Flags

/// The sentence that says who gets a flag, such as `25 % of users where plan in PREMIUM; company Globex`.
package struct Recipients: Sendable {
    /// Finds the names of an attribute's values.
    package typealias Naming = (_ attribute: String, _ values: [String]) -> [String]

    /// The users, with their conditions; `nobody` if there are certainly none.
    package private(set) var who = Phrase.nobodyGets
    /// The reason why nobody gets it, unless it is simply for nobody yet.
    package private(set) var reason: Phrase?
    package private(set) var isNobody = true
    private let isInverted: Bool
    private var terms: [(entry: Phrase, argument: Phrase)] = []

    /// - Parameters:
    ///   - source: has the prerequisites of the flag.
    ///   - show: writes a time for people.
    package init(
        of flag: Flag,
        in source: FlagSource,
        names: Naming = { $1 },
        show: (Timestamp) -> String
    ) {
        self.isInverted = flag.isTrueWhileOff
        self.reason = Self.closure(of: flag, in: source, show: show)
        let groups = RecipientGroups(of: flag, names: names)
        guard flag.isServing, self.reason == nil, let first = groups.granted.first else { return }
        var who = groups.granted.dropFirst().reduce(first) { .nextReason($0, $1) }
        who = groups.excepted.reduce(who) { .exceptUsers($0, $1) }
        who = groups.exempt.reduce(who) { .alwaysUsers($0, $1) }
        let needed = flag.targeting.prerequisites.map {
            Phrase.flagServes($0.flag, $0.variations.joined(separator: ", "))
        }
        if let one = needed.first {
            self.terms.append((.onlyIf, needed.dropFirst().reduce(one) { .bothOf($0, $1) }))
        }
        if let start = flag.start, start > source.now {
            self.terms.append((.fromDate, .verbatim(show(start))))
        }
        if let end = flag.end { self.terms.append((.untilDate, .verbatim(show(end)))) }
        (self.who, self.isNobody) = (self.qualifying(who), false)
    }

    /// The users, or `nobody` with the reason.
    package var phrase: Phrase {
        let phrase = self.reason.map { Phrase.namelyValue(self.who, $0) } ?? self.who
        return self.isInverted ? .othersGetTrue(phrase) : phrase
    }

    /// Adds the flag's prerequisites and dates to a sentence.
    package func qualifying(_ sentence: Phrase) -> Phrase {
        self.terms.reduce(sentence) { $1.entry($0, $1.argument) }
    }

    private static func closure(
        of flag: Flag,
        in source: FlagSource,
        show: (Timestamp) -> String
    ) -> Phrase? {
        guard !flag.isArchived else { return .isArchivedFlag }
        guard flag.status != .draft else { return nil }
        guard flag.status != .rolledBack else { return .wasRolledBackFlag }
        guard flag.status == .active else { return .hasStatus(flag.status.phrase) }
        guard flag.enabled else { return .isSwitchedOff }
        if let end = flag.end, end <= source.now { return .endedEarlier(show(end)) }
        var open = flag.targeting.prerequisites
        var seen: Set<FlagKey> = []
        while let needed = open.popLast() {
            guard seen.insert(needed.flag).inserted else { continue }
            guard let other = source.flag(needed.flag), other.isServing,
                !other.hasEnded(at: source.now)
            else { return .needsOffFlag(needed.flag) }
            if needed.variations.allSatisfy({ other.givesFeature(variation: $0) }),
                !other.isForAnybody
            {
                return .needsEmptyFlag(needed.flag)
            }
            open += other.targeting.prerequisites
        }
        return nil
    }
}

extension FlagSource {
    /// The keys of segments with the sizes of their lists, such as `beta (1204 IDs)`; `nil` for another attribute.
    package func sizes(of keys: [String], _ attribute: String) -> [String]? {
        guard attribute == ClauseOperator.segment.rawValue else { return nil }
        return keys.map { key in
            guard let segment = self.segment(key) else { return key }
            let parts = segment.partKeys.filter(segment.segmentKeys.contains).compactMap(
                self.segment
            )
            let count = parts.reduce(segment.included.count) { $0 + $1.included.count }
            // With further rules, the list is not the whole segment.
            return segment.rules.count > min(parts.count, 1)
                ? key : "\(key) (\(count) ID\(count == 1 ? "" : "s"))"
        }
    }
}

extension Flag {
    /// Whether its rollout or its targeting gives somebody the feature while it is on.
    package var isForAnybody: Bool { self.recipientRows.contains { !$0.isException } }
}
