extension SegmentEdit {
    /// The edit between two states; `nil` if few entries stay, or they change their order.
    package init?(from before: Segment, to after: SegmentDefinition) {
        let old = before.definition
        let count = old.included.count + old.excluded.count
        guard count >= FlagsLimits.editedEntriesMin,
            let included = ListEdit(from: old.included, to: after.included),
            let excluded = ListEdit(from: old.excluded, to: after.excluded),
            count - included.removed.count - excluded.removed.count >= FlagsLimits.editedEntriesMin
        else { return nil }
        self.init(base: before.revision, included: included, excluded: excluded)
    }

    /// A segment that arrived without lists, with the edited lists of its base; `nil` if that is another revision.
    package func completing(_ segment: Segment, from base: Segment?) -> Segment? {
        guard let base, base.revision == self.base else { return nil }
        var whole = segment
        whole.definition.included = self.included.applied(to: base.definition.included)
        whole.definition.excluded = self.excluded.applied(to: base.definition.excluded)
        return whole
    }
}

extension ListEdit {
    /// The edit between two lists; `nil` if an entry moves, or is repeated more or less often.
    package init?(from old: [String], to new: [String]) {
        let start = zip(old, new).prefix { $0.isSame(as: $1) }.count
        var (before, after) = (old[start...], new[start...])
        while let last = before.last, after.last?.isSame(as: last) == true {
            (before, after) = (before.dropLast(), after.dropLast())
        }
        let (had, has) = (Set(before), Set(after))
        self.init(
            added: after.filter { !had.contains($0) },
            removed: before.filter { !has.contains($0) }
        )
        let (added, removed) = (Set(self.added), Set(self.removed))
        guard before.filter(has.contains).isSame(as: after.filter(had.contains)),
            added.isEmpty || !old.contains(where: added.contains),
            removed.isEmpty || !new.contains(where: removed.contains)
        else { return nil }
    }

    /// The list without the removed entries, and with the added ones at its end.
    package func applied(to list: [String]) -> [String] {
        let removed = Set(self.removed)
        return (removed.isEmpty ? list : list.filter { !removed.contains($0) }) + self.added
    }
}

extension Change {
    /// The change for a watch: with its edit in place of the lists, or without the edit.
    package func delivered(asEdit: Bool) -> Change {
        guard let edit = self.edit, case .segment(var segment) = self.item else { return self }
        if asEdit { (segment.definition.included, segment.definition.excluded) = ([], []) }
        return self.replacing(.segment(segment), edit: asEdit ? edit : nil)
    }

    /// The same change with another form of its object.
    package func replacing(_ item: Item, edit: SegmentEdit?) -> Change {
        Change(
            revision: self.revision,
            environment: self.environment,
            item: item,
            isUrgent: self.isUrgent,
            edit: edit
        )
    }
}
