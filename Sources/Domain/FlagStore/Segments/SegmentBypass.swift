internal import BanderaReleases
package import Flags
internal import Merging

/// The way in which a new version of a flag and its segments can take back edits of a segment that the flag has used.
///
/// It follows the IDs, so that it does not matter whether lists are renamed, split or merged.
package struct SegmentBypass: Hashable {
    /// What somebody can have done with an entry of the segment.
    package enum Edit: CaseIterable, Sendable {
        case excluded, added, removed, addedRule

        /// The list that it changes.
        package var list: SegmentIndex.List {
            switch self {
            case .excluded: .excluded
            case .added, .removed: .included
            case .addedRule: .rules
            }
        }
    }

    package let key: String
    /// Whether the flag has been off for its members, and not on.
    package let isStop: Bool
    /// Whether the flag no longer names it in that role.
    package let isDropped: Bool
    /// The members who can newly get the flag, if it has stopped that; `nil` if it is dropped.
    package private(set) var lead: SegmentLead?
    /// The other segments in its role; for stops only those that no group passes, each with the IDs that are newly ahead of it.
    private var others: [String: Set<Value>] = [:]
    /// The segments that were in its role.
    private let old: Set<String>
    /// Those that are new in it.
    package let new: Set<String>
    /// Those, and the others in its role that change.
    private let successors: Set<String>
    /// The IDs that the flag newly names itself, if the segment gave it.
    private var named: Set<Value> = []
    /// Those of its exclusions that the flag lacks, if that has taken over one of its rules.
    private var lostExclusions: Set<Value> = []
    /// The IDs for which the flag is off by name, and so needs no segment that stops it.
    private var excepted: Set<Value> = []
    /// Whether the flag is for everybody, and so needs no list.
    private let isForAll: Bool

    private init(_ key: String, isStop: Bool, from before: SegmentReach, to after: SegmentReach) {
        let (old, all) =
            isStop ? (before.stopping, after.stopping) : (before.giving, after.giving)
        (self.key, self.isStop, self.isDropped) = (key, isStop, !all.contains(key))
        (self.old, self.new) = (old, all.subtracting(old))
        self.successors = self.new.union(all.filter { $0 != key && after.segments.isChanged($0) })
        self.isForAll = after.flag.rollout == .all && after.flag.rolloutAudience.isEverybody
        let lead = { SegmentLead(over: $0, in: after, replacing: key, in: before) }
        if isStop, !self.isDropped { self.lead = lead(key) }
        if isStop, self.lead?.isEmpty != true, let field = before.segments[key]?.field {
            self.excepted = after.exceptions(of: field).subtracting(after.testers(of: field))
        }
        if !isStop, let field = before.segments[key]?.field,
            after.flag.definition != before.flag.definition
        {
            self.named = after.values(of: field).subtracting(before.values(of: field))
        }
        if !isStop, self.isDropped, after.hasRule(ofSegment: key, unlike: before) {
            let excluded = before.segments.entries(.excluded, of: key)
            self.lostExclusions = excluded.subtracting(
                after.ids(exceptedFrom: key, among: excluded)
            )
        }
        for other in all where other != key && (self.isDropped || self.lead?.isEmpty == false) {
            let own = isStop ? lead(other) : nil
            if own?.cause == nil { self.others[other] = own?.ids ?? [] }
        }
    }

    /// Those of all segments of a flag; none for a segment that it heeds as before.
    package static func all(from before: SegmentReach, to after: SegmentReach) -> [SegmentBypass] {
        let roles =
            before.stopping.sorted().map { ($0, true) }
            + before.giving.sorted().map { ($0, false) }
        return roles.map { SegmentBypass($0, isStop: $1, from: before, to: after) }.filter {
            !$0.successors.isEmpty || !$0.named.isEmpty || $0.isDropped || $0.lead?.isEmpty == false
        }
    }

    /// The same for the IDs that a flag names ahead of a segment that still stops it; `nil` for other segments.
    package var byName: SegmentBypass? {
        var bypass = self
        bypass.lead = self.lead?.certain
        return bypass.lead == nil ? nil : bypass
    }

    /// The entries whose edit it would take back, if somebody has made that.
    package func entries(_ edit: Edit, in after: SegmentIndex) -> Set<Value> {
        guard edit != .removed else {
            let named = self.named.filter { !after.base.ids(of: self.key).contains($0) }
            return after.members(of: self.successors, lackingIn: self.old).union(named)
        }
        guard edit == .excluded || self.isDropped || self.lead?.isEmpty == false else { return [] }
        return self.passed(edit, among: after.base.entries(edit.list, of: self.key), in: after)
    }

    /// Those of some entries whose edit would no longer decide the flag.
    ///
    /// - Parameter isPending: whether the new version was written while the segment had them, and so can also give one another list on purpose.
    package func passed(
        _ edit: Edit,
        among entries: Set<Value>,
        in after: SegmentIndex,
        isPending: Bool = false
    ) -> Set<Value> {
        guard !entries.isEmpty else { return [] }
        let leaves = { (id: Value) in
            self.isDropped || after.isChanged(self.key) && !after.ids(of: self.key).contains(id)
        }
        switch edit {
        case .added, .addedRule:
            guard self.isStop || edit == .added && self.isReplaced(in: after) else { return [] }
            var open = entries.subtracting(self.excepted)
            if let lead = self.lead, lead.cause == nil { open.formIntersection(lead.ids) }
            for (other, named) in self.others where !open.isEmpty {
                let kept = after.entries(edit.list, of: other)
                open = open.filter { !kept.contains($0) || named.contains($0) }
            }
            return open
        case .removed:
            return entries.filter { self.arrives($0, in: after) && (!isPending || leaves($0)) }
        case .excluded where !self.isStop:
            let field = after[self.key]?.field ?? ""
            let open = self.isDropped ? self.successors.filter { !after.isList($0, of: field) } : []
            return entries.filter { id in
                (self.arrives(id, in: after) || self.named.contains(id)
                    || self.lostExclusions.contains(id))
                    && (!isPending || leaves(id))
                    || open.contains { !after.entries(.excluded, of: $0).contains(id) }
            }
        case .excluded: return []
        }
    }

    /// Those of some IDs that the flag has in other segments of its role, once it is dropped.
    package func held(among ids: Set<Value>, in segments: SegmentIndex) -> Set<Value> {
        guard self.isDropped, self.isStop || !self.isForAll else { return [] }
        return ids.filter { id in self.others.keys.contains { segments.ids(of: $0).contains(id) } }
    }

    /// Whether another segment brings an ID into its role, where no other had it.
    private func arrives(_ id: Value, in after: SegmentIndex) -> Bool {
        self.successors.contains { after.lists(id, in: $0) }
            && !self.old.contains { $0 != self.key && after.base.lists(id, in: $0) }
    }

    /// Whether another list takes its place, rather than that its users lose the flag or no longer need a list.
    private func isReplaced(in after: SegmentIndex) -> Bool {
        self.isDropped && !self.isForAll
            && (!self.new.isEmpty
                || self.successors.contains {
                    !after.ids(joining: $0).isDisjoint(with: after.base.ids(of: self.key))
                })
    }
}
