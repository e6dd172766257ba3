internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
package import Flags
internal import Service

/// A write of a segment is one of the whole list, however many segments store that.
extension WriteRequest {
    /// Whether it puts or removes a segment that has or needs parts.
    func isOfLongList(in store: FlagStore) -> Bool {
        switch self.command {
        case .putSegment(let place, let segment)
        where !segment.needsNoParts || segment.copying({ store.segment(place, $0) }) != nil:
            return true
        case .putSegment, .removeSegment:
            guard let place = self.part.place else { return false }
            let lookup = { store.segment(place, $0) }
            return lookup(self.part.object.subject)?.definition.parts(lookup).isEmpty == false
        default: return false
        }
    }

    /// Warns that it removes no ID, because it is a read that lacks those of a long list.
    func warnings(aboutUnreadIDsIn store: FlagStore) -> [Phrase] {
        guard case .putSegment(let place, let segment) = self.command, segment.namesParts else {
            return []
        }
        let lookup = { store.segment(place, $0) }
        let parts = lookup(segment.key)?.definition.parts(lookup) ?? []
        let kept =
            segment.included.isEmpty
            ? parts.reduce(0) { $0 + $1.definition.included.count }
            : ((try? segment.editing(parts))?.included.count ?? 0) - segment.included.count
        return kept > 0 ? [.unreadIDsStay(segment.key, kept)] : []
    }

    /// The writes that store its list; `nil` if it does that alone.
    func divided(in context: PlanningContext) throws(Status) -> [WriteRequest]? {
        guard let place = self.part.place, self.isOfLongList(in: context.store),
            context.caller.authority.permits(.readFlags, in: place)
        else { return nil }
        let (key, lookup) = (self.part.object.subject, { context.store.segment(place, $0) })
        var (wanted, replaced) = (self.command, lookup(key)?.joined(lookup))
        if case .putSegment(_, let segment) = wanted, segment.namesParts, let known = lookup(key) {
            let parts = known.definition.parts(lookup)
            (wanted, replaced) = (.putSegment(place, try segment.editing(parts)), known)
        } else if case .putSegment(_, let segment) = wanted, let copy = segment.copying(lookup) {
            wanted = .putSegment(place, copy)
        }
        try Status.refusing { () throws(Refusal) in
            try FlagStore.checkBase(
                self.basedOn,
                .segment(key),
                changedAt: replaced?.revision,
                by: replaced?.updatedBy ?? ""
            )
        }
        let parts: [ChangePart]
        do {
            parts = try ChangePart(wanted, basedOn: lookup(key)?.revision).divided(lookup)
        } catch {
            throw .invalid(error.phrase)
        }
        let isAlone =
            parts.isEmpty ? wanted != self.command : parts.map(\.command) == [self.command]
        guard !isAlone else { return nil }
        let restated = parts.isEmpty ? lookup(key)?.restatement(in: place) : nil
        return (restated.map { [$0] } ?? parts).map(WriteRequest.init)
    }
}

extension SegmentDefinition {
    /// The whole segment that an edited read means, which has the rule of some parts in place of their IDs.
    ///
    /// Its IDs are added to theirs if it repeats hardly any, and replace them if it repeats most; the rest is refused.
    fileprivate func editing(_ segments: [Segment]) throws(Status) -> SegmentDefinition {
        let parts = segments.map(\.definition)
        let stored = parts.flatMap(\.included)
        var segment = self
        let known = IDSet(self.included.isEmpty ? [] : stored)
        segment.included.removeAll(where: known.contains)
        let repeated = self.included.count - segment.included.count
        if 2 * repeated > stored.count { return self.joined(with: []) }
        guard 100 * repeated <= stored.count else {
            throw .invalid(.listIsUnclear(self.key, repeated, stored.count))
        }
        return segment.joined(with: parts)
    }

    /// The segment with the IDs of another, whose read it repeats under its own key; `nil` if it does not.
    fileprivate func copying(_ lookup: (String) -> Segment?) -> SegmentDefinition? {
        guard let part = self.rules.last?.first?.texts.first, let key = Self.wholeKey(ofPart: part),
            key != self.key
        else { return nil }
        var copy = self
        copy.key = key
        guard !copy.parts(lookup).isEmpty else { return nil }
        copy = copy.joined(lookup)
        copy.key = self.key
        return copy
    }
}

extension [WriteRequest] {
    /// The patch with their result, if they edit the present version of one segment, and only its IDs.
    package func patch(_ lookup: (String) -> Segment?) -> SegmentPatch? {
        guard let place = self.first?.part.place else { return nil }
        let stated = self.compactMap { write -> SegmentDefinition? in
            if case .putSegment(place, let segment) = write.command { segment } else { nil }
        }
        guard stated.count == self.count, let root = lookup(stated[0].wholeKey)?.definition else {
            return nil
        }
        let stored = stated.compactMap { lookup($0.key)?.definition }
        func new(
            _ list: KeyPath<SegmentDefinition, [String]>,
            in later: [SegmentDefinition],
            since earlier: [SegmentDefinition]
        ) -> [String] {
            let known = IDSet(earlier.flatMap { $0[keyPath: list] })
            return later.flatMap { $0[keyPath: list] }.filter { !known.contains($0) }
        }
        var patch = SegmentPatch(environment: place, key: root.key, attribute: root.attribute)
        patch.added = new(\.included, in: stated, since: stored)
        patch.removed = new(\.included, in: stored, since: stated)
        patch.excluded = new(\.excluded, in: stated, since: stored)
        return patch.count > 0 && (try? patch.changes(lookup)) == self.map(\.part) ? patch : nil
    }

    /// The writes with those that store each long list, unless the caller has written its parts.
    func dividingLists(in context: PlanningContext) throws(Status) -> [WriteRequest] {
        let objects = Set(self.lazy.map(\.part.object).filter { $0.kind == .segment })
        guard !objects.isEmpty else { return self }
        var writes: [WriteRequest] = []
        for write in self {
            let object = write.part.object
            let isWhole =
                object.kind == .segment && write.isOfLongList(in: context.store)
                && !SegmentDefinition(key: object.subject).partKeys.contains {
                    objects.contains(ChangedObject(.segment, $0, in: object.environment))
                }
            writes += try (isWhole ? write.divided(in: context) : nil) ?? [write]
        }
        return writes
    }
}
