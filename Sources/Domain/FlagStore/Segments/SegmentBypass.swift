internal import BanderaReleases
package import Flags

/// The way in which a new version of a flag and its segments can take back edits of a segment that the flag has used.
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
    /// Whether the flag still names it, behind a new rule that only a context can decide.
    package private(set) var isBehindRule = false
    /// The segments for which the flag is off, each with the IDs that are newly named ahead of it.
    private var stops: [String: Set<Value>] = [:]
    /// The segments that are new in its place.
    private var successors: Set<String> = []
    /// The new and the changed segments that give the flag, once it does not.
    private var givers: Set<String> = []

    /// Those of all segments of a flag; none for a segment that it heeds as before.
    package static func all(from before: SegmentReach, to after: SegmentReach) -> [SegmentBypass] {
        let stops = before.stopping.sorted().compactMap { key -> SegmentBypass? in
            var bypass = SegmentBypass(key: key, isStop: true)
            let remains = after.stopping.contains(key)
            let own = remains ? after.ids(passing: key, replacing: key, of: before) : nil
            guard own?.isEmpty != true else { return nil }
            (bypass.stops[key], bypass.isBehindRule) = (own, remains && own == nil)
            for other in after.stopping where other != key {
                bypass.stops[other] = after.ids(passing: other, replacing: key, of: before)
            }
            if !remains { bypass.successors = after.stopping.subtracting(before.stopping) }
            return bypass
        }
        let new = after.giving.subtracting(before.giving)
        let givers = new.union(after.giving.filter(after.segments.isChanged))
        return stops
            + (givers.isEmpty ? [] : before.giving.subtracting(after.giving).sorted()).map {
                SegmentBypass(key: $0, isStop: false, successors: new, givers: givers)
            }
    }

    /// The entries whose edit it would take back, if somebody has made that.
    package func entries(
        _ edit: Edit,
        from before: SegmentIndex,
        to after: SegmentIndex
    ) -> Set<
        Value
    > {
        guard edit != .removed else {
            return self.successors.reduce(into: Set<Value>()) {
                $0.formUnion(after.entries(.included, of: $1))
            }.subtracting(before.entries(.included, of: self.key))
        }
        guard self.isStop != (edit == .excluded) else { return [] }
        return self.passed(edit, among: before.entries(edit.list, of: self.key), in: after)
    }

    /// Those of some entries whose edit would no longer decide the flag.
    package func passed(
        _ edit: Edit,
        among entries: Set<Value>,
        in after: SegmentIndex
    ) -> Set<
        Value
    > {
        let isListed = { (id: Value, key: String) in
            after.entries(.included, of: key).contains(id)
                && !after.entries(.excluded, of: key).contains(id)
        }
        switch edit {
        case .added where self.isStop, .addedRule where self.isStop:
            return self.stops.reduce(entries) { open, stop in
                let kept = stop.key == self.key ? open : after.entries(edit.list, of: stop.key)
                return open.filter { !kept.contains($0) || stop.value.contains($0) }
            }
        case .added where !self.successors.isEmpty:
            return entries.filter { id in !self.successors.contains { isListed(id, $0) } }
        case .removed:
            return entries.filter { id in self.successors.contains { isListed(id, $0) } }
        case .excluded:
            let field = after[self.key]?.field ?? ""
            let open = self.givers.filter { !after.isList($0, of: field) }
            return entries.filter { id in
                self.givers.contains { isListed(id, $0) }
                    || open.contains { !after.entries(.excluded, of: $0).contains(id) }
            }
        case .added, .addedRule: return []
        }
    }
}
