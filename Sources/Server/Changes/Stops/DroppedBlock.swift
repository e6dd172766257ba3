internal import Advice
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// A blocklist that files, a promotion or an undo take from a flag; it stays if people have added to the list.
struct DroppedBlock: Sendable {
    /// The rule that is off for it; `nil` if rules have negated it, so that it needs an exception.
    let stop: FlagStop?
    /// The keys of the segments whose members it stops.
    let keys: [String]

    /// Those that another version lacks; none if another blocklist can have taken their IDs.
    ///
    /// - Parameter isChanged: whether that version comes with another version of a segment.
    static func all(
        from flag: Flag,
        to other: Flag,
        _ index: SegmentIndex,
        isChanged: (String) -> Bool
    ) -> [DroppedBlock] {
        guard !flag.targeting.segmentKeys.isEmpty else { return [] }
        let (old, new) = (SegmentReach(of: flag, in: index), SegmentReach(of: other, in: index))
        guard new.stopping.isStrictSubset(of: old.stopping),
            !new.stopping.contains(where: isChanged)
        else { return [] }
        var single = flag
        var negated = old.stopping.subtracting(new.stopping.union(old.giving).union(new.giving))
        let rules: [DroppedBlock] = FlagRanking(flag).rows.compactMap { row in
            guard row.list == nil, let stop = row.stops.first, let rule = row.own?.rule else {
                return nil
            }
            single.targeting.rules = [rule]
            let keys = SegmentReach(of: single, in: index).stopping
            negated.subtract(keys)
            return keys.isEmpty || !keys.isDisjoint(with: new.stopping)
                ? nil : DroppedBlock(stop: stop, keys: keys.sorted())
        }
        return rules + negated.sorted().map { DroppedBlock(stop: nil, keys: [$0]) }
    }

    /// The first of its segments to which somebody has added.
    ///
    /// - Parameter isDecision: whether the entries that a change has added must stay.
    func editedKey(
        in place: EnvironmentID,
        _ context: PlanningContext,
        isDecision: @escaping @Sendable (ObjectRow) -> Bool
    ) throws(Status) -> String? {
        let index = context.store.segments(of: place)
        for key in self.keys {
            let whole = ChangedObject(.segment, key, in: place.environment)
            var search = SegmentStopSearch(in: whole, mustStay: isDecision)
            search.addMembers(in: index)
            try search.read(context.ledger, of: place.organization, at: context.store.applied)
            if search.lastAddition != nil { return key }
        }
        return nil
    }
}

extension FlagDefinition {
    /// Turns it off for some segments, behind the rules that it has as the present flag does, and returns whether it has.
    ///
    /// It does only if a launch is taken back: a negation can be the other side of a list of pilots, who are to get it now.
    mutating func except(segments keys: [String], replacing present: Flag) -> Bool {
        let flag = present.with(self)
        guard !keys.isEmpty, !flag.isServing || !FlagShares(present).isKept(by: FlagShares(flag))
        else {
            return false
        }
        var rules = FlagGroups(flag).ownRules
        rules.insert(
            contentsOf: keys.map {
                Rule(
                    if: [Clause(attribute: "", .segment, [.string($0)])],
                    serve: .variation(flag.offVariation)
                )
            },
            at: rules.lastIndex(where: present.targeting.rules.contains).map { $0 + 1 } ?? 0
        )
        self.targeting.rules = flag.rules(withOwn: rules)
        return true
    }
}

extension SegmentStopSearch {
    /// Also searches for the authors of all members and rules of the segment.
    mutating func addMembers(in index: SegmentIndex) {
        for edit in [Edit.added, .addedRule] {
            self.add(edit, of: index.entries(edit.list, of: self.whole.subject))
        }
    }

    /// The last revision that has added a member or a rule which must stay.
    var lastAddition: Revision? {
        [Edit.added, .addedRule].compactMap { self.found[$0]?.revision }.max()
    }
}
