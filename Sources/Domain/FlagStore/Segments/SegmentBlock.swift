internal import BanderaReleases
internal import Flags
internal import Merging

/// A flag as the members of a segment that stops it meet it, whether its rules name that segment, negate it or nest it.
struct SegmentBlock {
    /// A rule that can give the flag to a member, or its rollout.
    struct Giver {
        /// `nil` for the rollout.
        let rule: Rule?
        let clauses: [Clause]
        let share: RolloutPercentage
        /// The conditions of the earlier rules that are off.
        let stops: [[Clause]]
        /// The number of those that decide before the segment matters.
        let unrelatedCount: Int

        /// The others, which keep members from it.
        var shields: ArraySlice<[Clause]> { self.stops.dropFirst(self.unrelatedCount) }

        /// Whether it gives the flag to every member to whom another does, as long as their segments stay.
        func covers(_ other: Giver) -> Bool {
            self.share >= other.share && other.clauses.implies(self.clauses)
                && (self.stops == other.stops
                    || SegmentBlock.are(self.shields, within: other.stops))
        }
    }

    /// Bounds the conditions that are compared one by one.
    private static let limitsMax = 16

    let key: String
    /// The members who are stopped meet one of these conditions.
    private(set) var limits: [[Clause]] = []
    /// What they can reach nevertheless.
    private(set) var ahead: [Giver] = []
    /// Whether no rule stops them all, so that they go on to the rollout.
    private(set) var reachesRollout = false
    /// The rules that give it its `limits`.
    private var stopRules: [Rule] = []
    /// Whether they have more conditions than it has kept.
    private var isPartial = false
    private let segments: SegmentIndex
    /// For each segment so far, the conditions under which a member is in it.
    private var entrances: [String: [[Clause]]]
    /// For each segment so far, whether no member is in it.
    private var closed: [String: Bool] = [:]
    /// For each segment so far, whether it depends on this one.
    private var concerned: [String: Bool]

    init(of key: String, in flag: Flag, _ segments: SegmentIndex) {
        (self.key, self.segments, self.entrances) = (key, segments, [key: [[]]])
        self.concerned = [key: true]
        var (stopped, isAvoided) = (0, false)
        var (stops, unrelatedCount): ([[Clause]], Int?) = ([], nil)
        func giver(_ rule: Rule?, _ clauses: [Clause], _ share: RolloutPercentage) -> Giver {
            let count = unrelatedCount ?? stops.count
            return Giver(
                rule: rule,
                clauses: clauses,
                share: share,
                stops: stops,
                unrelatedCount: count
            )
        }
        for rule in flag.targeting.rules where self.limits.last != [] {
            let share = flag.share(of: rule.serve)
            let isConcerned = self.isConcerned(by: rule.clauses)
            if isConcerned { unrelatedCount = unrelatedCount ?? stops.count }
            let limits = share == .none ? self.limits(of: rule.clauses) : []
            self.limits += limits
            if !limits.isEmpty {
                stopped = self.ahead.count
                self.stopRules.append(rule)
            } else if isConcerned {
                // The rule names the segment without stopping anybody, as one that negates it does.
                isAvoided = true
            }
            guard !self.excludesMembers(rule.clauses) else { continue }
            if share == .none {
                stops.append(rule.clauses)
            } else {
                self.ahead.append(giver(rule, rule.clauses, share))
            }
        }
        guard self.limits.isEmpty || isAvoided && self.limits.last != [] else {
            self.ahead.removeLast(self.ahead.count - stopped)
            return
        }
        if flag.rollout > .none {
            self.ahead.append(giver(nil, flag.audience.clauses, flag.rollout))
        }
        (self.limits, self.reachesRollout) = ([[]], true)
    }

    /// Whether the users of some conditions all meet one of some others.
    private static func are(
        _ conditions: some Collection<[Clause]>,
        within others: [[Clause]]
    ) -> Bool {
        conditions.count <= Self.limitsMax
            && conditions.allSatisfy { others.contains(where: $0.implies) }
    }

    /// Whether it stops all members whom an earlier version has stopped within its audience.
    func stopsAll(of earlier: SegmentBlock, in audience: [Clause]) -> Bool {
        guard self.limits.last != [] else { return true }
        guard !earlier.isPartial || earlier.limits.last == [] else { return self.repeats(earlier) }
        return self.limits == earlier.limits
            || Self.are(earlier.limits.map { $0 + audience }, within: self.limits)
    }

    /// Whether it has the same rules as an earlier version, and all that they depend on besides the members.
    private func repeats(_ earlier: SegmentBlock) -> Bool {
        var (keys, open): (Set, _) = ([self.key], self.stopRules.flatMap(\.clauses.segmentKeys))
        while let key = open.popLast() {
            guard keys.insert(key).inserted else { continue }
            if self.segments.isChanged(key) { return false }
            open += self.segments.rules(of: key).flatMap(\.segmentKeys)
        }
        return self.key == earlier.key
            && self.stopRules.map(\.clauses) == earlier.stopRules.map(\.clauses)
    }

    /// Whether it stops none of the members who meet a condition.
    func spares(_ condition: [Clause]) -> Bool {
        !self.isPartial && self.limits.count <= Self.limitsMax
            && self.limits.allSatisfy(condition.excludes)
    }

    /// Whether a member is in another segment only if that includes an ID of the member.
    mutating func admitsOnlyByID(_ key: String) -> Bool {
        key != self.key && self.segments.rules(of: key).allSatisfy { self.excludesMembers($0) }
    }

    /// Whether no member meets a condition.
    mutating func excludesMembers(_ condition: [Clause]) -> Bool {
        condition.contains { $0.comparison == .segment && self.isMet($0) == false }
    }

    /// Whether a condition depends on the segment.
    private mutating func isConcerned(by condition: [Clause]) -> Bool {
        condition.segmentKeys.contains { key in
            if let known = self.concerned[key] { return known }
            self.concerned[key] = false
            let isConcerned = self.segments.rules(of: key).contains { self.isConcerned(by: $0) }
            self.concerned[key] = isConcerned
            return isConcerned
        }
    }

    /// What a member must meet besides, to meet a condition by being one.
    private mutating func limits(of condition: [Clause]) -> [[Clause]] {
        var limits: [[Clause]] = []
        for clause in condition where clause.comparison == .segment {
            let rest = condition.filter { $0 != clause }
            if self.isMet(clause) == true {
                limits.append(rest)
            } else if !clause.isNegated {
                limits += clause.texts.flatMap { self.entrances(to: $0) }.map { $0 + rest }
            }
        }
        return self.bounded(limits)
    }

    private mutating func bounded(_ conditions: [[Clause]]) -> [[Clause]] {
        guard !conditions.contains([]) else { return [[]] }
        if conditions.count > Self.limitsMax { self.isPartial = true }
        return Array(conditions.prefix(Self.limitsMax))
    }

    /// Whether all members meet a clause about segments, or none; `nil` if they differ.
    private mutating func isMet(_ clause: Clause) -> Bool? {
        if clause.texts.contains(where: { self.entrances(to: $0).contains([]) }) {
            return !clause.isNegated
        }
        return clause.texts.allSatisfy { self.isClosed($0) } ? clause.isNegated : nil
    }

    private mutating func entrances(to key: String) -> [[Clause]] {
        if let known = self.entrances[key] { return known }
        self.entrances[key] = []
        let all = self.segments.rules(of: key).flatMap { self.limits(of: $0) }
        var found = self.bounded(all)
        if !found.isEmpty, let segment = self.segments[key], !segment.excluded.isEmpty {
            let excluded = segment.excluded.map(Value.string)
            let others = Clause(attribute: segment.field, .isIn, excluded, isNegated: true)
            found = found.map { $0 + [others] }
        }
        self.entrances[key] = found
        return found
    }

    private mutating func isClosed(_ key: String) -> Bool {
        if let known = self.closed[key] { return known }
        self.closed[key] = false
        let isClosed =
            !self.segments.rules(of: key).isEmpty && self.admitsOnlyByID(key)
            && self.segments.ids(of: key).isEmpty
        self.closed[key] = isClosed
        return isClosed
    }
}
