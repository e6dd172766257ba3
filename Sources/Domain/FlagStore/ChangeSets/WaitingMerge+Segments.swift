internal import BanderaReleases
internal import Flags
internal import Merging

extension WaitingMerge {
    /// The parts of a patch without the IDs that changes have decided otherwise; a conflict if no ID or no segment is left.
    mutating func parts(
        _ parts: [ChangePart],
        of patch: SegmentPatch,
        after changes: [Alteration],
        _ conflicts: inout [ChangeConflict]
    ) -> [ChangePart] {
        let difference = self.difference(by: changes, in: patch.environment)
        var conflict = changes.conflict
        if difference.root.map(patch.fits) == true {
            conflict.isBeyondMergeLimit = !self.budget.spend(on: patch)
            if !conflict.isBeyondMergeLimit {
                let opposites = difference.opposites(in: patch)
                guard let first = opposites.first else { return parts }
                conflict.entry = first
                if opposites.count < patch.count {
                    let ids = difference.passed(by: patch, among: opposites)
                    return parts.compactMap { $0.command.segmentPatch?.without(ids) }
                        .map { ChangePart($0.command) }
                }
            }
        }
        conflicts.append(conflict)
        return parts
    }

    /// The further parts of a later replacement, which remove the IDs that an earlier one has added.
    mutating func removals(
        by patch: SegmentPatch,
        after changes: [Alteration],
        _ conflicts: inout [ChangeConflict]
    ) -> [ChangePart] {
        guard self.isReplacement, patch.isExclusive else { return [] }
        guard self.budget.spend(on: patch) else {
            var conflict = changes.conflict
            conflict.isBeyondMergeLimit = true
            conflicts.append(conflict)
            return []
        }
        var rest = SegmentPatch(
            environment: patch.environment,
            key: patch.key,
            attribute: patch.attribute
        )
        rest.removed = self.difference(by: changes, in: patch.environment).joined(unknownTo: patch)
        return rest.count == 0 ? [] : rest.parts(basedOn: nil)
    }

    /// What changes have done to the IDs of their segment.
    mutating func difference(by changes: [Alteration], in place: EnvironmentID) -> ListDifference {
        if let known = self.differences[changes[0].object] { return known }
        var (before, after) = self.versions(around: changes, in: place)
        if before.isDivided, after.isDivided {
            let keys = Set(changes.map(\.storedSubject))
            (before, after) = (before.excerpt(of: keys), after.excerpt(of: keys))
        }
        let difference = ListDifference(from: before, to: after)
        self.differences[changes[0].object] = difference
        return difference
    }

    /// The parts for a segment after its changes; `nil` if they conflict.
    mutating func segmentParts(
        _ parts: [ChangePart],
        of set: ChangeSet,
        after changes: [Alteration]
    ) -> [ChangePart]? {
        let object = changes[0].object
        guard let place = parts.first?.place else { return nil }
        var (base, theirs) = self.versions(around: changes, in: place)
        let (known, stopped) = (base.root?.excluded ?? [], theirs.root?.excluded ?? [])
        var edited = parts.map(\.object.subject) + changes.map(\.storedSubject)
        for step in self.steps(before: set, of: object) {
            let isPatch = step.new.first?.command.segmentPatch != nil
            guard !isPatch || self.budget.spend(searching: theirs.includedCount),
                let old = base.resolved(step.old), let new = theirs.resolved(step.new)
            else { return nil }
            (base, theirs) = (base.applying(old), theirs.applying(new))
            edited += (old + new).map(\.object.subject)
        }
        var mine = base.applying(parts)
        // Each ID has one part, so the parts that nobody has edited cost nothing.
        let isExcerpt = [base, theirs, mine].allSatisfy(\.isDivided)
        let count = theirs.includedCount
        if isExcerpt {
            let keys = Set(edited)
            (base, theirs, mine) = (
                base.excerpt(of: keys), theirs.excerpt(of: keys), mine.excerpt(of: keys)
            )
        }
        guard let own = mine.whole, let other = theirs.whole,
            mine.isDivided
                || parts.allSatisfy({ $0.object == object || mine[$0.object.subject] == nil }),
            let common = base.whole,
            self.budget.spend(on: own.included.count < other.included.count ? other : own)
        else { return nil }
        let merge = SegmentMerge(mine: own, theirs: other, base: common, isCopy: set.isCopy)
        var merged = merge.merged
        if set.isCopy {
            // An earlier schedule can have had the same exclusion, which this set was to end.
            let kept = IDSet(merged.excluded + known)
            merged.excluded += stopped.filter { !kept.contains($0) }
        }
        let added = merged.included.count - other.included.count
        guard merge.overlap != .conflict,
            added <= 0 || count + added <= FlagsLimits.listedEntriesMax,
            let root = theirs.root,
            let new = try? merged.changes(in: place, isExcerpt: isExcerpt, { theirs[$0] }),
            // An ID that somebody has put into another part would move to one that the excerpt lacks.
            !isExcerpt || Set(edited + [root.key]).isSuperset(of: new.map(\.object.subject))
        else { return nil }
        // As for a flag, files that have nothing left to do are no longer shown as coming.
        let isSpent = new.isEmpty && merge.overlap == .repetition && set.count <= parts.count
        guard !isSpent || set.source != ChangeSet.fileSource else { return nil }
        return (new.isEmpty ? [.putSegment(place, root)] : new.map(\.command)).map {
            ChangePart($0, basedOn: parts[0].basedOn)
        }
    }

    /// A segment before and after its changes, whether or not the state has them.
    private mutating func versions(
        around changes: [Alteration],
        in place: EnvironmentID
    ) -> (before: SegmentVersion, after: SegmentVersion) {
        let object = changes[0].object
        if let known = self.segments[object] { return known }
        var before = SegmentVersion(object.subject) { self.store.segment(place, $0) }
        var after = before
        let rows = changes.compactMap(\.segments)
        for row in rows { after[row.key] = row.after }
        for row in rows.reversed() { before[row.key] = row.before }
        self.segments[object] = (before, after)
        return (before, after)
    }
}
