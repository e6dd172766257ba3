internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

extension Promotion {
    /// Refuses to lead a flag past the IDs of a segment for which it is off, unless the source has let them through.
    ///
    /// - Parameters:
    ///   - time: that of the promotion; `nil` is now.
    ///   - earlier: the schedules before it, as far as they change the replaced segments.
    func checkBlocklists(at time: Timestamp?, after earlier: ScheduledHistory) throws(Status) {
        let store = self.context.store
        let source = SegmentIndex { [place = self.source] in store.segment(place, $0) }
        let after = SegmentIndex { [place = self.target] in store.segment(place, $0) }.with(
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
                guard bypass.isStop, !self.included.contains(.rules)
                else { continue }
                let others = reach.stopping.subtracting([bypass.key])
                let passed = bypass.entries(.added, in: after).filter { id in
                    !source.ids(of: bypass.key).contains(id)
                        || others.contains { source.ids(of: $0).contains(id) }
                }
                guard let ids = passed.names else { continue }
                let message: Phrase =
                    bypass.lead?.hasNewRule == true ? .promotionGoesAhead : .promotionPassesBlock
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
        let object = ChangedObject(.segment, key, in: self.target.environment)
        var search = SegmentStopSearch(in: object) { $0.source != ChangeSet.promotionSource }
        if self.context.store.isBlocklist(key, in: self.target) {
            search.add(.added, of: after.base.ids(of: key).subtracting(after.ids(of: key)))
        } else {
            let ended = after.base.entries(.excluded, of: key)
                .subtracting(after.entries(.excluded, of: key))
            let hasRules = !after.entries(.rules, of: key).isEmpty
            search.add(.excluded, of: hasRules ? ended : ended.intersection(after.ids(of: key)))
        }
        guard search.isOpen else { return }
        for row in earlier.rows(of: object) { search.take(row) }
        try Status.reading { () throws(LedgerError) in
            try self.context.ledger?.visitChanges(
                of: object,
                in: self.target.organization,
                at: self.context.store.applied,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { row in
                search.take(row)
                return search.isOpen
            }
        }
        guard let (edit, found) = search.found.first, let names = Set(found.entries).names else {
            return
        }
        let message: Phrase = edit == .added ? .promotionEndsBlock : .promotionEndsExclusion
        throw Status(Refusal(code: .illegalTransition, message: message(key, self.target, names)))
    }
}
