internal import BanderaClientProtocol
internal import Declarative
internal import FlagStore
internal import Flags

/// The IDs that scheduled files will put in segments or take out, so that files without a source do neither early.
struct AwaitedIDs: Sendable {
    private struct Edit {
        let set: Revision
        let list: SegmentIndex.List
        let joining: IDSet
        let leaving: [String]
    }

    private var edits: [ChangedObject: [Edit]] = [:]

    /// Adds the edits that a schedule makes in some whole segments.
    mutating func add(
        _ stored: StoredChangeSet,
        about objects: Set<ChangedObject>,
        in store: FlagStore
    ) {
        let own = stored.parts.filter {
            $0.object.kind == .segment && objects.contains($0.object.shown)
        }
        for part in own.joined(store.segment) {
            guard case .putSegment(let place, let later) = part.command,
                case let lookup = { store.segment(place, $0) },
                let present = lookup(later.key)?.definition.joined(lookup)
            else { continue }
            for list in [SegmentIndex.List.included, .excluded] {
                let (old, new) = (present[keyPath: list.ids], later[keyPath: list.ids])
                let (had, has) = (IDSet(old), IDSet(new))
                self.edits[part.object, default: []].append(
                    Edit(
                        set: stored.set.id,
                        list: list,
                        joining: IDSet(new.filter { !had.contains($0) }),
                        leaving: old.filter { !has.contains($0) }
                    )
                )
            }
        }
    }

    /// Whether a schedule adds one of some IDs to a segment.
    func adds(_ ids: [String], to segment: ChangedObject, in set: Revision) -> Bool {
        (self.edits[segment] ?? []).contains {
            $0.set == set && $0.list == .included && ids.contains(where: $0.joining.contains)
        }
    }

    /// Forgets some segments.
    mutating func remove(_ objects: Set<ChangedObject>) {
        self.edits = self.edits.filter { !objects.contains($0.key) }
    }

    /// The schedule of each list in which the difference of a stored segment makes a scheduled edit.
    func causes(of change: ObjectChange) -> [String: DriftCause] {
        guard let edits = self.edits[change.object.shown] else { return [:] }
        let (old, new) = (
            try? SegmentDefinition(document: change.before),
            try? SegmentDefinition(document: change.after)
        )
        var causes: [String: DriftCause] = [:]
        for edit in edits where causes[edit.list.rawValue] == nil {
            let ids = new?[keyPath: edit.list.ids] ?? []
            let (had, has) = (IDSet(old?[keyPath: edit.list.ids] ?? []), IDSet(ids))
            if ids.contains(where: { edit.joining.contains($0) && !had.contains($0) })
                || edit.leaving.contains(where: { had.contains($0) && !has.contains($0) })
            {
                causes[edit.list.rawValue] = .scheduled(edit.set)
            }
        }
        return causes
    }

    /// Takes the scheduled edits out of the segment of a file, and returns the schedule of each list that had some.
    func leave(in segment: inout SegmentDefinition, of environment: String) -> [String: DriftCause]
    {
        guard !segment.namesParts else { return [:] }
        var causes: [String: DriftCause] = [:]
        for edit in self.edits[ChangedObject(.segment, segment.key, in: environment)] ?? [] {
            let ids = segment[keyPath: edit.list.ids]
            let known = IDSet(ids)
            let rest =
                ids.filter { !edit.joining.contains($0) }
                + edit.leaving.filter { !known.contains($0) }
            guard rest != ids else { continue }
            segment[keyPath: edit.list.ids] = rest
            causes[edit.list.rawValue] = causes[edit.list.rawValue] ?? .scheduled(edit.set)
        }
        return causes
    }
}

extension SegmentIndex.List {
    fileprivate var ids: WritableKeyPath<SegmentDefinition, [String]> {
        self == .excluded ? \.excluded : \.included
    }
}
