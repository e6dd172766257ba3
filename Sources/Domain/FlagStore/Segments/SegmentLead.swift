internal import BanderaReleases
package import Flags

/// The members of a segment that stops a flag, who can get it in a new version.
///
/// Every way to the flag counts, unless the old version is known to have had it.
package struct SegmentLead: Hashable {
    /// Why members can get the flag whom it does not name.
    package enum Cause: Sendable {
        /// The segment has another attribute.
        case attribute
        /// Its rule has a further limit.
        case narrower
        /// A rule, a segment or a list that they reach has a new group of users, such as a company.
        case group
        /// They reach a rollout with more users.
        case rollout
    }

    /// Those who are named by the segment's attribute.
    package fileprivate(set) var ids: Set<Value> = []
    /// `nil` if no others can.
    package fileprivate(set) var cause: Cause?
    /// Whether lists that they reach have more single users, who can belong to a member.
    package fileprivate(set) var hasMoreUsers = false

    /// Whether it is sure to take nobody from the segment.
    var isEmpty: Bool { self.ids.isEmpty && self.cause == nil && !self.hasMoreUsers }

    /// The members of an earlier version's segment `key` who pass the segment `stop` that has its place.
    init(over stop: String, in after: SegmentReach, replacing key: String, in before: SegmentReach)
    {
        guard let field = before.segments[key]?.field, after.segments[stop]?.field == field else {
            self.cause = .attribute
            return
        }
        var search = LeadSearch(over: stop, in: after, replacing: key, in: before, field: field)
        self = search.run()
    }

    fileprivate init() {}

    /// Without the members who only might get the flag.
    var certain: SegmentLead {
        var lead = SegmentLead()
        lead.ids = self.ids
        return lead
    }
}

private struct LeadSearch {
    private let before: SegmentReach
    private let after: SegmentReach
    private var old: SegmentBlock
    private var new: SegmentBlock
    private let field: String
    private var lead = SegmentLead()
    /// The segments so far whose new members reach the flag, and those whose former members do.
    private var seen: [Bool: Set<String>] = [:]
    /// For each field so far, the lists that the old version had ahead.
    private var named: [String: [Set<Value>]] = [:]

    init(
        over stop: String,
        in after: SegmentReach,
        replacing key: String,
        in before: SegmentReach,
        field: String
    ) {
        (self.before, self.after, self.field) = (before, after, field)
        self.old = SegmentBlock(of: key, in: before.flag, before.segments)
        self.new = SegmentBlock(of: stop, in: after.flag, after.segments)
    }

    mutating func run() -> SegmentLead {
        if !self.new.stopsAll(of: self.old, in: self.before.flag.audience.clauses) {
            self.lead.cause = .narrower
        }
        for limit in self.new.limits { self.follow(limit, gains: false) }
        let excluded = self.after.segments.entries(.excluded, of: self.new.key)
        self.lead.ids.formUnion(
            excluded.subtracting(self.before.segments.entries(.excluded, of: self.old.key))
        )
        for giver in self.new.ahead where !self.old.spares(giver.clauses) {
            if let known = self.old.ahead.first(where: { $0.covers(giver) }) {
                for shield in known.shields { self.follow(shield, gains: false) }
                self.follow(giver.clauses, gains: true)
            } else if let rule = giver.rule {
                let isList =
                    rule.clauses.segmentKeys.isEmpty
                    || self.old.ahead.contains { $0.rule?.id == rule.id }
                    || self.before.flag.targeting.rules.contains(rule)
                        && self.old.excludesMembers(rule.clauses)
                self.add(rule.clauses, isList: isList)
            } else {
                self.note(.rollout)
            }
        }
        if self.after.flag.targeting != self.before.flag.targeting {
            let added = self.after.testers.subtracting(self.before.testers)
            for (field, testers) in Dictionary(grouping: added, by: { $0[0] }) {
                self.add(Set(testers.map { .string($0[1]) }), of: field)
            }
        }
        return self.lead
    }

    private mutating func note(_ cause: SegmentLead.Cause) {
        self.lead.cause = self.lead.cause ?? cause
    }

    /// Adds the values of a field that now reach the flag, unless the old version named them ahead too.
    private mutating func add(_ values: Set<Value>, of field: String, isList: Bool = true) {
        guard !values.isEmpty else { return }
        let lists = self.named[field] ?? self.before.lists(of: field, passing: self.old)
        self.named[field] = lists
        let new = values.subtracting(values.members(of: lists))
        if field == self.field {
            self.lead.ids.formUnion(new)
        } else if !new.isEmpty, isList, field == Flag.targetingKeyName {
            self.lead.hasMoreUsers = true
        } else if !new.isEmpty {
            self.note(.group)
        }
    }

    /// Adds the users of a condition that the old version lacked.
    ///
    /// - Parameter isList: whether its single users are testers, and no new segment.
    private mutating func add(_ condition: [Clause], isList: Bool) {
        let fields = condition.compactMap {
            $0.listedField ?? $0.texts.first.flatMap { self.after.segments[$0]?.field }
        }
        for field in [self.field, Flag.targetingKeyName] + fields {
            guard let lists = self.after.lists(limiting: condition, to: field) else { continue }
            for list in lists { self.add(list, of: field, isList: isList) }
            return
        }
        let segments = self.after.segments
        for clause in condition where clause.comparison == .segment && !clause.isNegated {
            guard clause.texts.allSatisfy({ self.new.admitsOnlyByID($0) }) else { continue }
            for key in clause.texts {
                let ids = segments.ids(of: key).subtracting(segments.entries(.excluded, of: key))
                self.add(ids, of: segments[key]?.field ?? "", isList: isList)
            }
            return
        }
        self.note(.group)
    }

    /// Adds the users who meet a condition because its segments have changed, or else those who cease to meet it.
    private mutating func follow(_ condition: [Clause], gains: Bool) {
        for clause in condition where clause.comparison == .segment {
            for key in clause.texts where key != self.new.key || key != self.old.key {
                self.follow(key, gains: gains != clause.isNegated)
            }
        }
    }

    private mutating func follow(_ key: String, gains: Bool) {
        let segments = self.after.segments
        guard self.seen[gains, default: []].insert(key).inserted, let field = segments[key]?.field
        else { return }
        let (from, to) = gains ? (segments.base, segments) : (segments, segments.base)
        if segments.isChanged(key) {
            guard segments.base[key]?.field == field else { return self.note(.group) }
            self.add(gains ? segments.ids(joining: key) : segments.ids(leaving: key), of: field)
            let excluded = from.entries(.excluded, of: key)
            self.add(excluded.subtracting(to.entries(.excluded, of: key)), of: field)
        }
        let known = from.rules(of: key)
        for rule in to.rules(of: key) where !gains || !self.new.excludesMembers(rule) {
            if !segments.isChanged(key) || known.contains(where: rule.implies) {
                self.follow(rule, gains: gains)
            } else if gains {
                self.add(rule, isList: true)
            } else {
                self.note(.group)
            }
        }
    }
}
