internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// The later decisions in other segments, which no merge of one object can see.
extension Undoing {
    /// The result for a flag, with the blocklists to which somebody has added since its change.
    mutating func keepingBlocks(
        of present: Flag,
        in wanted: FlagDefinition,
        _ change: PastChange,
        in place: EnvironmentID
    ) throws(Status) -> FlagDefinition {
        let result = present.with(wanted)
        let isDecision = Self.isDecision(after: change.revisions.upperBound)
        let blocks = DroppedBlock.all(
            from: present,
            to: result,
            self.context.store.segments(of: place)
        ) {
            self.changed.contains(ChangedObject(.segment, $0, in: place.environment))
        }
        var (stops, named, negated): (Set<FlagStop>, [String], [String]) = ([], [], [])
        // The undo of an exception is meant for its users.
        for block in blocks where block.stop == nil || change.source != ChangeSet.switchSource {
            guard let key = try block.editedKey(in: place, self.context, isDecision: isDecision)
            else { continue }
            if let stop = block.stop {
                stops.insert(stop)
                named.append(key)
            } else {
                negated.append(key)
            }
        }
        var flag = wanted
        flag.keep(stops, of: present, against: result, kept: [])
        if flag.except(segments: negated, replacing: present) { named += negated }
        self.warnings += named.map { .blockStays(change.object.phrase, $0) }
        return flag
    }

    /// Whether a row is a decision after some revision.
    private static func isDecision(after last: Revision) -> @Sendable (ObjectRow) -> Bool {
        { $0.revision > last && $0.source != UndoRequest.source }
    }

    /// Refuses writes that give a flag to somebody whom a person has kept from it after some changes.
    func checkLaterBlocks(
        passedBy writes: [WriteRequest],
        since changes: [PastChange]
    ) throws(Status) {
        let last = changes.map(\.revisions.upperBound).max() ?? .zero
        // The undo of an exception is meant for its users, also in a segment.
        let isOfSwitch = changes.allSatisfy { $0.source == ChangeSet.switchSource }
        let store = self.context.store
        let lists = writes.map(\.part).filter { $0.object.kind == .segment }
        for place in Set(lists.compactMap(\.place)).union(self.reverted.keys).sorted() {
            let stated = lists.filter { $0.place == place }.compactMap(\.command.statedSegment)
            let index = store.segments(of: place).with(stated)
            let flags = self.reverted[place] ?? [:]
            let users = store.flags(reachedFrom: stated.map { .segment($0.key) }, in: place)
            lazy var stops = store.stops(in: self.organization)
            var known: Set<SegmentBypass> = []
            for key in Set(flags.keys).union(users).sorted() {
                guard let flag = store.flag(place, key)?.flag, !flag.targeting.segmentKeys.isEmpty
                else { continue }
                let old = SegmentReach(of: flag, in: index.base)
                let new = SegmentReach(of: flags[key] ?? flag, in: index)
                let object = ChangedObject(.flag, key.rawValue, in: place.environment)
                for whole in SegmentBypass.all(from: old, to: new)
                where known.insert(whole).inserted {
                    guard let bypass = isOfSwitch && whole.isStop ? whole.byName : whole else {
                        continue
                    }
                    let ids = try self.ids(passing: bypass, in: place, index, since: last)
                    try object.refuseUndo(for: ids, in: bypass.key, isBlocklist: bypass.isStop)
                }
                guard !stated.isEmpty, !new.stopping.isEmpty else { continue }
                for set in stops[object] ?? [] where set.revision > last {
                    for segment in new.stopping.intersection(
                        set.intent?.exception?.clauses.segmentKeys ?? []
                    ).sorted() {
                        try object.refuseUndo(
                            for: new.members(leaving: segment, since: old),
                            in: segment
                        )
                    }
                }
            }
        }
    }

    /// The IDs whose later edit in a segment a flag would no longer heed.
    private func ids(
        passing bypass: SegmentBypass,
        in place: EnvironmentID,
        _ index: SegmentIndex,
        since last: Revision
    ) throws(Status) -> Set<Value> {
        var search = SegmentStopSearch(
            in: ChangedObject(.segment, bypass.key, in: place.environment),
            mustStay: Self.isDecision(after: last)
        )
        if !bypass.isStop {
            search.add(.excluded, of: bypass.entries(.excluded, in: index))
            search.add(.removed, of: bypass.entries(.removed, in: index))
        } else {
            search.add(.added, of: bypass.entries(.added, in: index))
        }
        try search.read(self.ledger, of: self.organization, at: self.context.store.applied)
        return Set(search.found.values.flatMap(\.entries))
    }
}

extension ChangedObject {
    /// Refuses an undo that gives this flag to some members whom a segment has kept from it.
    fileprivate func refuseUndo(
        for members: Set<Value>,
        in segment: String,
        isBlocklist: Bool = false
    ) throws(Status) {
        guard !members.isEmpty else { return }
        let name = Phrase.objectOf(self.phrase, self.environment)
        let passing: Phrase = isBlocklist ? .undoPassesBlock : .undoPassesRemoval
        let cause =
            members.subtracting([.null]).names.map { passing(name, $0, segment) }
            ?? .ruleLeavesException(self.subject, segment)
        throw Status(Refusal(code: .illegalTransition, message: .nothingUndone(cause)))
    }
}
