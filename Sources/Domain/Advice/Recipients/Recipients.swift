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
            who = .onlyIf(who, needed.dropFirst().reduce(one) { Phrase.bothOf($0, $1) })
        }
        if let start = flag.start, start > source.now { who = .fromDate(who, show(start)) }
        if let end = flag.end { who = .untilDate(who, show(end)) }
        (self.who, self.isNobody) = (who, false)
    }

    /// The users, or `nobody` with the reason.
    package var phrase: Phrase {
        let phrase = self.reason.map { Phrase.namelyValue(self.who, $0) } ?? self.who
        return self.isInverted ? .othersGetTrue(phrase) : phrase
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

extension Flag {
    /// Whether its rollout or its targeting gives somebody the feature while it is on.
    package var isForAnybody: Bool { !RecipientGroups(of: self, names: { $1 }).granted.isEmpty }

    /// The share of a rule's users who get the feature.
    package func share(of serve: Serve) -> RolloutPercentage {
        switch serve {
        case .variation(let name): return self.givesFeature(variation: name) ? .all : .none
        case .split(let split):
            let parts = split.weights.filter { self.givesFeature(variation: $0.variation) }
            return RolloutPercentage(thousandths: parts.reduce(0) { $0 + $1.weight }) ?? .all
        }
    }
}

extension Audience {
    /// The attributes of a context, each with its list.
    package static var fields: [(attribute: String, list: WritableKeyPath<Audience, [String]>)] {
        [("plan", \.plans), ("role", \.roles), ("company", \.companies), ("region", \.regions)]
    }

    /// The condition that its users meet.
    package var clauses: [Clause] {
        Self.fields.filter { !self[keyPath: $0.list].isEmpty }.map {
            Clause(attribute: $0.attribute, .isIn, self[keyPath: $0.list].map(Value.string))
        }
    }
}
