internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Service

extension Promotion {
    /// Refuses to lead a flag past the IDs of a segment for which it is off, unless the source has let them through.
    func checkBlocklists() throws(Status) {
        guard !self.included.contains(.rules) else { return }
        let store = self.context.store
        let source = SegmentIndex { [place = self.source] in store.segment(place, $0) }
        let after = SegmentIndex { [place = self.target] in store.segment(place, $0) }.with(
            self.draft.writes.compactMap {
                if case .putSegment(_, let segment) = $0.command { segment } else { nil }
            }
        )
        var known: Set<SegmentBypass> = []
        for (flag, wanted) in self.changed {
            let reach = SegmentReach(of: wanted, in: after)
            for bypass in SegmentBypass.all(from: SegmentReach(of: flag, in: after.base), to: reach)
            where bypass.isStop && bypass.lead?.hasNewRule != true && known.insert(bypass).inserted
            {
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
    }
}
