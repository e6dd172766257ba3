internal import BanderaReleases
package import Flags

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
    /// What is newly ahead of it, if it stops the flag and is not dropped.
    package private(set) var lead: SegmentReach.Lead?
    /// The other segments in its role; for stops only those behind no new rule, each with the IDs that are newly ahead of it.
    private var others: [String: Set<Value>] = [:]
    /// The segments that are new in its role.
    package let new: Set<String>
    /// Those, and the others in its role that change.
    private let successors: Set<String>
    /// Whether the flag is for everybody, and so needs no list.
    private let isForAll: Bool

    private init(_ key: String, isStop: Bool, from before: SegmentReach, to after: SegmentReach) {
        let (old, all) =
            isStop ? (before.stopping, after.stopping) : (before.giving, after.giving)
        (self.key, self.isStop, self.isDropped) = (key, isStop, !all.contains(key))
        self.new = all.subtracting(old)
        self.successors = self.new.union(all.filter { $0 != key && after.segments.isChanged($0) })
        self.isForAll = after.flag.rollout == .all && after.flag.rolloutAudience.isEverybody
        if isStop, !self.isDropped { self.lead = after.lead(over: key, replacing: key, of: before) }
        for other in all where other != key && (self.isDropped || self.lead?.isEmpty == false) {
            let lead = isStop ? after.lead(over: other, replacing: key, of: before) : .init()
            if !lead.hasNewRule { self.others[other] = lead.ids }
        }
    }

    /// Those of all segments of a flag; none for a segment that it heeds as before.
    package static func all(from before: SegmentReach, to after: SegmentReach) -> [SegmentBypass] {
        let roles =
            before.stopping.sorted().map { ($0, true) }
            + before.giving.sorted().map { ($0, false) }
        return roles.map { SegmentBypass($0, isStop: $1, from: before, to: after) }.filter {
            !$0.successors.isEmpty || $0.isStop && $0.lead?.isEmpty != true
        }
    }

    /// The entries whose edit it would take back, if somebody has made that.
    package func entries(_ edit: Edit, in after: SegmentIndex) -> Set<Value> {
        guard edit != .removed else {
            let arrivals = self.arrivals(in: after)
            return arrivals.isEmpty ? [] : arrivals.subtracting(after.base.ids(of: self.key))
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
            var open = entries
            if let lead = self.lead, !lead.hasNewRule { open.formIntersection(lead.ids) }
            for (other, named) in self.others where !open.isEmpty {
                let kept = after.entries(edit.list, of: other)
                open = open.filter { !kept.contains($0) || named.contains($0) }
            }
            return open
        case .removed:
            return self.arrivals(in: after).intersection(entries).filter {
                !isPending || leaves($0)
            }
        case .excluded where !self.isStop:
            let (field, arrivals) = (after[self.key]?.field ?? "", self.arrivals(in: after))
            let open = self.isDropped ? self.successors.filter { !after.isList($0, of: field) } : []
            return entries.filter { id in
                arrivals.contains(id) && leaves(id)
                    || open.contains { !after.entries(.excluded, of: $0).contains(id) }
            }
        case .excluded: return []
        }
    }

    /// The IDs that other segments bring into its role.
    private func arrivals(in after: SegmentIndex) -> Set<Value> {
        self.successors.reduce(into: []) { ids, other in
            let own = self.new.contains(other) ? after.ids(of: other) : after.ids(joining: other)
            ids.formUnion(own.subtracting(after.entries(.excluded, of: other)))
        }
    }

    /// Whether another list takes its place, rather than that its users lose the flag or no longer need a list.
    private func isReplaced(in after: SegmentIndex) -> Bool {
        self.isDropped && !self.isForAll
            && (!self.new.isEmpty
                || !self.arrivals(in: after).isDisjoint(with: after.base.ids(of: self.key)))
    }
}
