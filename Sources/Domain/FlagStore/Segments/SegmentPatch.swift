internal import BanderaReleases
package import Flags

/// The edit of a list as a change set keeps it: only the IDs that join, leave or are excluded.
///
/// It becomes changes of stored segments when the set runs, so whatever else happens to the list until then stays.
extension SegmentPatch {
    /// The patch that some parts store; `nil` if they have other commands.
    package init?(_ parts: some Sequence<ChangePart>) {
        var pieces = parts.makeIterator()
        guard let first = pieces.next()?.command.segmentPatch else { return nil }
        self = first
        while let part = pieces.next() {
            guard let piece = part.command.segmentPatch, piece.key == first.key,
                piece.environment == first.environment
            else { return nil }
            for list in Self.lists { self[keyPath: list] += piece[keyPath: list] }
        }
    }

    private static var lists: [WritableKeyPath<SegmentPatch, [String]>] {
        [\.added, \.removed, \.readmitted, \.awaited, \.excluded]
    }

    /// The IDs that it edits.
    package var ids: [String] { self.added + self.removed + self.excluded }

    /// Their number.
    package var count: Int { self.added.count + self.removed.count + self.excluded.count }

    /// The numbers of the IDs that it adds, removes and excludes.
    package var tallies: [ChangeTally] {
        [("add", self.added), ("remove", self.removed), ("exclude", self.excluded)].filter {
            !$1.isEmpty
        }.map {
            ChangeTally(action: $0, kind: "ID", count: .init($1.count))
        }
    }

    /// Whether it only removes or excludes, and so creates no segment.
    fileprivate var needsSegment: Bool { self.added.isEmpty && self.count > 0 }

    /// The parts that store it, none of them larger than a segment.
    package func parts(basedOn basis: Revision?) -> [ChangePart] {
        var pieces = [
            SegmentPatch(environment: self.environment, key: self.key, attribute: self.attribute)
        ]
        pieces[0].isExclusive = self.isExclusive
        let empty = pieces[0]
        var (count, bytes) = (0, 0)
        for list in Self.lists {
            for id in self[keyPath: list] {
                if count == FlagsLimits.segmentEntriesMax
                    || bytes + id.utf8.count > FlagsLimits.segmentBytesMax
                {
                    pieces.append(empty)
                    (count, bytes) = (0, 0)
                }
                pieces[pieces.count - 1][keyPath: list].append(id)
                (count, bytes) = (count + 1, bytes + id.utf8.count + 3)
            }
        }
        return pieces.map { ChangePart($0.command, basedOn: basis) }
    }

    var command: Command { .tenancy(TenancyCommand(kind: .patchSegment(self))) }

    /// The changes of stored segments that make it, each based on the revision that it replaces.
    package func changes(_ lookup: (String) -> Segment?) throws(FlagsError) -> [ChangePart] {
        let root = lookup(self.key)?.definition ?? self.newSegment
        var stored = root.parts(lookup).map(\.definition) + [root]
        // Dividing a long list again would take longer than the edit itself.
        let staysDivided =
            stored.count > 1
            && stored.includedCount - self.removed.count > FlagsLimits.segmentEntriesMax
        if !staysDivided { stored = [root.joined(lookup)] }
        var missing = IDSet(self.added)
        let (removed, readmitted) = (IDSet(self.removed), IDSet(self.readmitted))
        for index in stored.indices {
            for id in stored[index].included where !missing.isEmpty { missing.remove(id) }
            stored[index].included.removeAll(where: removed.contains)
            stored[index].excluded.removeAll(where: readmitted.contains)
        }
        for id in self.added where missing.remove(id) {
            stored[staysDivided ? SegmentDefinition.partIndex(of: id) : 0].included.append(id)
        }
        var excluded = IDSet(root.excluded)
        stored[stored.count - 1].excluded += self.excluded.filter { excluded.insert($0) }
        guard staysDivided else { return try stored[0].changes(in: self.environment, lookup) }
        try SegmentDefinition.checkListed(stored.includedCount)
        return stored.compactMap { wanted in
            guard let present = lookup(wanted.key), wanted != present.definition else { return nil }
            return ChangePart(.putSegment(self.environment, wanted), basedOn: present.revision)
        }
    }

    /// The patch without some IDs.
    package func without(_ ids: IDSet) -> SegmentPatch {
        var patch = self
        for list in Self.lists { patch[keyPath: list].removeAll(where: ids.contains) }
        return patch
    }

    /// About its bytes in the log.
    var sizeInBytes: Int {
        Self.lists.flatMap { self[keyPath: $0] }.reduce(0) { $0 + $1.utf8.count + 3 }
    }

    /// Whether the IDs of a segment are of the same attribute.
    func fits(_ segment: SegmentDefinition) -> Bool { segment.field == self.newSegment.field }

    /// The segment that it starts from if there is none.
    var newSegment: SegmentDefinition {
        SegmentDefinition(key: self.key, attribute: self.attribute)
    }

    /// About the IDs that it stores again, which are its cost.
    func storedCount(_ lookup: (String) -> Segment?) -> Int {
        guard let root = lookup(self.key)?.definition else { return self.count }
        let parts = root.parts(lookup).map(\.definition)
        // The search of all parts costs about as much as storing one.
        let share = parts.includedCount * min(self.count + 1, parts.count) / max(parts.count, 1)
        return self.count + root.included.count + root.excluded.count + share
    }
}

extension [SegmentDefinition] {
    fileprivate var includedCount: Int { self.reduce(0) { $0 + $1.included.count } }
}

extension Command {
    /// The segment or the part that it stores; `nil` for other commands.
    package var statedSegment: SegmentDefinition? {
        if case .putSegment(_, let segment) = self { segment } else { nil }
    }

    /// `nil` for other commands.
    package var segmentPatch: SegmentPatch? {
        guard case .tenancy(let command) = self, case .patchSegment(let patch) = command.kind else {
            return nil
        }
        return patch
    }
}

extension StoredChangeSet {
    /// Whether its parts are those of a `SegmentPatch`.
    package var isSegmentPatch: Bool { self.parts.first?.command.segmentPatch != nil }
}

extension FlagStore {
    /// The parts that run in this state: other parts as they are, and for a patch at least one that stores its segment.
    package func resolved(_ parts: [ChangePart]) throws(Refusal) -> [ChangePart] {
        guard let patch = SegmentPatch(parts) else { return parts }
        let (place, key) = (patch.environment, patch.key)
        let lookup = { self.segment(place, $0) }
        guard let root = lookup(key)?.definition ?? (patch.needsSegment ? nil : patch.newSegment)
        else { throw .missing(.segment(key), in: place) }
        guard patch.fits(root) else {
            throw Refusal(code: .invalid, message: .segmentHasAttribute(key, root.field))
        }
        let changes = try Refusal.checking { () throws(FlagsError) in try patch.changes(lookup) }
        for change in changes {
            // Waiting sets run without bases, and another segment can have the key of a part.
            let present = lookup(change.object.subject)
            try Self.checkBase(change.basedOn, change.object.phrase, changedAt: present?.revision)
        }
        return changes.isEmpty
            ? [ChangePart(.putSegment(place, root))] : changes.map { ChangePart($0.command) }
    }

    /// The same for a set, also one with an intent; it then counts those parts.
    package func resolved(_ stored: StoredChangeSet) throws(Refusal) -> StoredChangeSet {
        // The parts of a switch that runs at once are based on this state.
        if let intent = stored.set.intent, stored.set.state != .staging || !stored.set.isSwitch {
            return stored.with(portions: [
                try self.resolved(Array(stored.parts), for: intent, of: stored.set)
            ])
        }
        guard stored.isSegmentPatch else { return stored }
        return stored.with(portions: [try self.resolved(Array(stored.parts))])
    }

    /// The edit of one list that a waiting set would make in this state, also if it states whole segments; `nil` if it has none.
    package func patch(of list: ChangedObject, in stored: StoredChangeSet) -> SegmentPatch? {
        guard !stored.isSegmentPatch else {
            return stored.parts.first?.object == list ? SegmentPatch(stored.parts) : nil
        }
        // An ID can move to another part of the list.
        let own = stored.parts.filter {
            $0.object.kind == .segment && $0.object.environment == list.environment
                && SegmentDefinition.shownKey(of: $0.object.subject) == list.subject
        }
        guard let place = own.first?.place else { return nil }
        let old = own.compactMap { self.segment(place, $0.object.subject)?.definition }
        let new = own.compactMap(\.command.statedSegment)
        let (members, excluded) = (
            [old, new].map { $0.flatMap(\.included) }, [old, new].map { $0.flatMap(\.excluded) }
        )
        var patch = SegmentPatch(environment: place, key: list.subject, attribute: "")
        patch.added = members[1].lacking(in: members[0])
        patch.removed = members[0].lacking(in: members[1])
        patch.excluded = excluded[1].lacking(in: excluded[0])
        patch.readmitted = new.isEmpty ? [] : excluded[0].lacking(in: excluded[1])
        return patch
    }

    /// Refuses a patch that is based on an earlier state of its whole list.
    func checkBase(ofPatch part: ChangePart?) throws(Refusal) {
        guard let patch = part?.command.segmentPatch else { return }
        let lookup = { self.segment(patch.environment, $0) }
        let known = lookup(patch.key)?.stamped(lookup)
        try Self.checkBase(
            part?.basedOn,
            .segment(patch.key),
            changedAt: known?.revision,
            by: known?.updatedBy ?? "",
            at: known?.updatedAt
        )
    }

    /// About the IDs that the patch among some parts stores again; 0 if they have none.
    func storedCount(byPatch parts: some Sequence<ChangePart>) -> Int {
        SegmentPatch(parts).map { patch in
            patch.storedCount { self.segment(patch.environment, $0) }
        } ?? 0
    }
}
