package import Flags

/// The two documents in a segment's row of history, whose long lists have only the entries that changed.
///
/// Both then have the member `unchanged`, with the number of other entries and the positions of the removed ones.
package struct SegmentRow: Equatable, Sendable {
    package private(set) var before: Value
    package private(set) var after: Value

    private static let mark = "unchanged"
    private static let lists = ["included", "excluded"]

    package init(before: Value, after: Value) { (self.before, self.after) = (before, after) }

    /// One row for the changes of a segment and its parts, by key; its list can lack the entries that stayed.
    package init(joining rows: [String: SegmentRow], of key: String) throws {
        var root: [Segment?]?
        var parts: [[Segment?]] = []
        for (name, row) in rows.mapValues(\.excerpt).sorted(by: { $0.key < $1.key }) {
            let versions = try [row.before, row.after].map {
                $0 == .null ? nil : try Segment(document: $0)
            }
            if name == key { root = versions } else { parts.append(versions) }
        }
        // Without a change of the segment itself, any equal fields do.
        var unchanged = parts.first.flatMap { $0[0] ?? $0[1] }
        let attribute = unchanged?.definition.attribute ?? ""
        unchanged?.definition = SegmentDefinition(key: key, attribute: attribute)
        var sides = root ?? [unchanged, unchanged]
        for side in sides.indices {
            guard let own = sides[side]?.definition else { continue }
            sides[side]?.definition = own.joined(with: parts.compactMap { $0[side]?.definition })
        }
        // The entries that have only moved to or from the parts are in another order there.
        if !parts.isEmpty, let old = sides[0]?.definition.included,
            let new = sides[1]?.definition.included
        {
            let kept = Set(old.map(Value.string)).intersection(new.map(Value.string))
            for side in sides.indices {
                sides[side]?.definition.included.removeAll { kept.contains(.string($0)) }
            }
        }
        self.init(before: sides[0]?.document ?? .null, after: sides[1]?.document ?? .null)
    }

    /// Whether its lists lack the entries that stayed.
    package var isAbridged: Bool { self.after[Self.mark] != .null }

    /// Leaves out the entries that an edit keeps.
    package func abridged(to edit: SegmentEdit) -> SegmentRow {
        var (before, after) = (self.before.fields, self.after.fields)
        var unchanged: [String: Value] = [:]
        for (name, edit) in zip(Self.lists, [edit.included, edit.excluded]) {
            let (list, removed) = (
                Self.list(name, self.before), Set(edit.removed.map(Value.string))
            )
            let positions =
                removed.isEmpty ? [] : list.indices.filter { removed.contains(list[$0]) }
            (before[name], after[name]) = (.texts(edit.removed), .texts(edit.added))
            unchanged[name] = list.isEmpty ? nil : .number(Double(list.count - positions.count))
            guard !positions.isEmpty else { continue }
            unchanged["\(name)_removed_at"] = .array(positions.map { .number(Double($0)) })
        }
        before[Self.mark] = Self.document(unchanged)
        after[Self.mark] = before[Self.mark]
        return SegmentRow(before: Self.document(before), after: Self.document(after))
    }

    /// The row as one between two segments that have no other entries.
    package var excerpt: SegmentRow {
        guard self.isAbridged else { return self }
        let sides = [self.before, self.after].map { side in
            Self.document(side.fields.filter { $0.key != Self.mark })
        }
        return SegmentRow(before: sides[0], after: sides[1])
    }

    /// The row with whole lists, given the document of the segment that it led to.
    package func whole(given later: Value) -> SegmentRow {
        guard self.isAbridged else { return self }
        var (before, after) = (self.before.fields, self.after.fields)
        for name in Self.lists {
            let added = Set(Self.list(name, self.after))
            var kept = Self.list(name, later).filter { !added.contains($0) }[...]
            var list: [Value] = []
            let positions = Self.list("\(name)_removed_at", self.after[Self.mark])
            for case (let entry, .number(let position)) in zip(
                Self.list(name, self.before),
                positions
            ) {
                while Double(list.count) < position, let next = kept.popFirst() {
                    list.append(next)
                }
                list.append(entry)
            }
            list += kept
            (before[name], after[name]) = (list.isEmpty ? .null : .array(list), later[name])
        }
        (before[Self.mark], after[Self.mark]) = (nil, nil)
        return SegmentRow(before: Self.document(before), after: Self.document(after))
    }

    /// The lists of a later document that lack an entry which this row added, or have one which it removed.
    package func lists(changedAgainIn later: Value) -> [String] {
        guard self.isAbridged else { return [] }
        return Self.lists.filter { name in
            let entries = Set(Self.list(name, later))
            return !entries.isSuperset(of: Self.list(name, self.after))
                || !entries.isDisjoint(with: Self.list(name, self.before))
        }
    }

    private static func list(_ name: String, _ document: Value) -> [Value] {
        document[name].arrayItems ?? []
    }

    private static func document(_ members: [String: Value]) -> Value {
        .object(of: members.filter { $1 != .null })
    }
}

extension ObjectHistoryRow {
    /// The row as the record store keeps it.
    package var recorded: ObjectHistoryRow {
        guard let edit else { return self }
        let values = SegmentRow(before: self.before, after: self.after).abridged(to: edit)
        return ObjectHistoryRow(
            organization: self.organization,
            environment: self.environment,
            kind: self.kind,
            subject: self.subject,
            revision: self.revision,
            time: self.time,
            actor: self.actor,
            action: self.action,
            reason: self.reason,
            before: values.before,
            after: values.after,
            token: self.token
        )
    }
}
