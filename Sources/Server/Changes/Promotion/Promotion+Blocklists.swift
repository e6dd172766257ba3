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
    /// - Parameter time: that of the promotion; `nil` is now.
    func checkBlocklists(at time: Timestamp?) throws(Status) {
        guard !self.included.contains(.rules) else { return }
        let store = self.context.store
        let source = SegmentIndex { [place = self.source] in store.segment(place, $0) }
        let after = SegmentIndex { [place = self.target] in store.segment(place, $0) }.with(
            self.draft.writes.compactMap {
                if case .putSegment(_, let segment) = $0.command { segment } else { nil }
            }
        )
        for key in self.replacedSegments where store.isBlocklist(key, in: self.target) {
            try self.checkReplacement(
                of: key,
                losing: after.base.ids(of: key).subtracting(after.ids(of: key))
            )
        }
        var known: Set<SegmentBypass> = []
        var all: [(FlagKey, SegmentBypass)] = []
        for (flag, wanted) in self.changed {
            let reach = SegmentReach(of: wanted, in: after)
            for bypass in SegmentBypass.all(from: SegmentReach(of: flag, in: after.base), to: reach)
            where known.insert(bypass).inserted {
                all.append((flag.key, bypass))
                guard bypass.isStop, bypass.lead?.hasNewRule != true else { continue }
                let others = reach.stopping.subtracting([bypass.key])
                let passed = bypass.entries(.added, in: after).filter { id in
                    !source.ids(of: bypass.key).contains(id)
                        || others.contains { source.ids(of: $0).contains(id) }
                }
                guard let ids = passed.names else { continue }
                throw Status(
                    Refusal(
                        code: .illegalTransition,
                        message: .promotionPassesBlock(flag.key, self.target, ids, bypass.key)
                    )
                )
            }
        }
        try Status.refusing { () throws(Refusal) in
            try store.checkScheduledIDs(in: self.target, after: time, passing: (after, all))
        }
    }

    /// The same for a segment that is replaced, and whose IDs no promotion has brought.
    private func checkReplacement(of key: String, losing ids: Set<Value>) throws(Status) {
        let object = ChangedObject(.segment, key, in: self.target.environment)
        var search = SegmentStopSearch(in: object) { $0.source != ChangeSet.promotionSource }
        search.add(.added, of: ids)
        guard search.isOpen else { return }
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
        guard let names = Set(search.found[.added]?.entries ?? []).names else { return }
        throw Status(
            Refusal(code: .illegalTransition, message: .promotionEndsBlock(key, self.target, names))
        )
    }
}
