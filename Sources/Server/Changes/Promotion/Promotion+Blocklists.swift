internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

extension Promotion {
    /// The segments of the target whose history `checkBlocklists` can need.
    var guardedSegments: Set<ChangedObject> {
        let index = self.context.store.segments(of: self.target)
        let used = self.changed.map { SegmentReach(of: $0.flag, in: index) }.flatMap {
            $0.stopping.union($0.giving)
        }
        return Set(
            (self.replacedSegments + used).map {
                ChangedObject(.segment, $0, in: self.target.environment)
            }
        )
    }

    /// Refuses to lead a flag past the IDs of a segment for which it is off, unless they are those of the source, which has let them through, and past an exclusion.
    ///
    /// - Parameters:
    ///   - time: that of the promotion; `nil` is now.
    ///   - earlier: the schedules before it, as far as they change its segments.
    func checkBlocklists(at time: Timestamp?, after earlier: ScheduledHistory) throws(Status) {
        let store = self.context.store
        let source = store.segments(of: self.source)
        let after = store.segments(of: self.target).with(
            self.draft.writes.compactMap {
                if case .putSegment(_, let segment) = $0.command { segment } else { nil }
            }
        )
        for key in self.replacedSegments { try self.checkReplacement(of: key, in: after, earlier) }
        var known: Set<SegmentBypass> = []
        var all: [(FlagKey, SegmentBypass)] = []
        for (flag, wanted) in self.changed {
            let reach = SegmentReach(of: wanted, in: after)
            for bypass in SegmentBypass.all(from: SegmentReach(of: flag, in: after.base), to: reach)
            where known.insert(bypass).inserted {
                all.append((flag.key, bypass))
                guard !self.included.contains(.rules) else { continue }
                guard bypass.isStop else {
                    try self.refuseReturn(
                        of: bypass.entries(.removed, in: after),
                        to: bypass.key,
                        earlier
                    )
                    let entries = bypass.entries(.excluded, in: after)
                    guard
                        let ids = try self.ownEdits(.excluded, of: entries, in: bypass.key, earlier)
                            .names
                    else { continue }
                    let message = Phrase.promotionPassesExclusion(
                        flag.key,
                        self.target,
                        ids,
                        bypass.key
                    )
                    throw Status(Refusal(code: .illegalTransition, message: message))
                }
                let others = reach.stopping.subtracting([bypass.key])
                let entries = bypass.entries(.added, in: after)
                var passed = entries.filter { id in
                    !source.ids(of: bypass.key).contains(id)
                        || others.contains { source.ids(of: $0).contains(id) }
                }
                if passed.isEmpty {
                    passed = try self.ownEdits(.added, of: entries, in: bypass.key, earlier)
                }
                guard let ids = passed.names else { continue }
                let message: Phrase =
                    bypass.lead?.cause != nil ? .promotionGoesAhead : .promotionPassesBlock
                throw Status(
                    Refusal(
                        code: .illegalTransition,
                        message: message(flag.key, self.target, ids, bypass.key)
                    )
                )
            }
        }
        try Status.refusing { () throws(Refusal) in
            try store.checkScheduledIDs(in: self.target, after: time, passing: (after, all))
        }
    }

    /// The same for a segment that is replaced, and whose blocked or excluded IDs no promotion has brought.
    private func checkReplacement(
        of key: String,
        in after: SegmentIndex,
        _ earlier: ScheduledHistory
    ) throws(Status) {
        let isBlocklist = self.context.store.isBlocklist(key, in: self.target)
        if !isBlocklist { try self.refuseReturn(of: after.ids(joining: key), to: key, earlier) }
        let edit: SegmentBypass.Edit = isBlocklist ? .added : .excluded
        var lost = after.base.entries(edit.list, of: key).subtracting(
            after.entries(edit.list, of: key)
        )
        if !isBlocklist, after.entries(.rules, of: key).isEmpty {
            lost.formIntersection(after.ids(of: key))
        }
        guard let names = try self.ownEdits(edit, of: lost, in: key, earlier).names else { return }
        let message: Phrase = isBlocklist ? .promotionEndsBlock : .promotionEndsExclusion
        throw Status(Refusal(code: .illegalTransition, message: message(key, self.target, names)))
    }

    /// Refuses to bring back those of some IDs that a person has removed from a segment of the target.
    private func refuseReturn(
        of ids: Set<Value>,
        to key: String,
        _ earlier: ScheduledHistory
    ) throws(Status) {
        guard let names = try self.ownEdits(.removed, of: ids, in: key, earlier).names else {
            return
        }
        let message = Phrase.promotionReturnsIDs(names, key, self.target)
        throw Status(Refusal(code: .illegalTransition, message: message))
    }

    /// Gives a flag an exception for each blocklist that its rules no longer negate, if somebody has added to that in the target.
    mutating func keepNegatedBlocks(
        of present: Flag,
        in wanted: inout FlagDefinition
    ) throws(Status) {
        guard !self.included.contains(.rules) else { return }
        let index = self.context.store.segments(of: self.target)
        var keys: [String] = []
        for block in DroppedBlock.all(
            from: present,
            to: present.with(wanted),
            index,
            isChanged: { _ in self.replacesSegments }
        )
        where block.stop == nil {
            let key = try block.editedKey(in: self.target, self.context) {
                $0.source != ChangeSet.promotionSource
            }
            keys += key.map { [$0] } ?? []
        }
        guard wanted.except(segments: keys, replacing: present), self.chosen.contains(present.key)
        else { return }
        let name = ChangedObject(.flag, present.key.rawValue, in: self.target.environment).phrase
        self.draft.warnings += keys.map { .blockStays(name, $0) }
    }

    /// Those of some entries of a segment of the target whose edit no promotion has made; for a removal, only by the edit of a list.
    private func ownEdits(
        _ edit: SegmentBypass.Edit,
        of entries: Set<Value>,
        in key: String,
        _ earlier: ScheduledHistory
    ) throws(Status) -> Set<Value> {
        guard !entries.isEmpty else { return [] }
        let object = ChangedObject(.segment, key, in: self.target.environment)
        var search = SegmentStopSearch(in: object) {
            edit == .removed
                ? $0.source == ChangeSet.listSource : $0.source != ChangeSet.promotionSource
        }
        search.add(edit, of: entries)
        for row in earlier.rows(of: object) { search.take(row) }
        try search.read(
            self.context.ledger,
            of: self.target.organization,
            at: self.context.store.applied
        )
        return Set(search.found[edit]?.entries ?? [])
    }
}
