internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The order of the merged rows.
extension RankingMerge {
    /// A row with its positions in both flags.
    private struct Node {
        let row: RankedRow
        /// The target that a copy repeats, which follows it.
        var repeated: RankedRow?
        let inTarget: Int?
        let inSource: Int?
        /// Whether it stays from the target, and is not there because the source has it.
        let isOwn: Bool
        /// Whether the mixed definition lacked it.
        let isAdded: Bool
        /// Whether it is an exception, or a named rule that stays like one.
        let turnsOff: Bool
    }

    /// Sorts the rows, and says whether that changed their order.
    ///
    /// - Parameter added: the number of first rows that have no position yet.
    func sort(_ ranking: inout FlagRanking, added: Int) -> Bool {
        let nodes = self.nodes(of: ranking, added: added)
        let canMove = ranking.canMoveLists
        let order = nodes.map(\.row).order {
            self.swaps(nodes[$0], nodes[$1], canMove: canMove)
        } breakingCycle: { rest in
            // If the two flags contradict each other, a promoted exception wins, and then the target.
            rest.first { !nodes[$0].isOwn && nodes[$0].row.turnsOff }
                ?? rest.filter { nodes[$0].isOwn }.min {
                    nodes[$0].inTarget ?? 0 < nodes[$1].inTarget ?? 0
                }
        }
        ranking.rows = order.flatMap { [nodes[$0].row, nodes[$0].repeated].compactMap(\.self) }
        ranking.moveOverridesBehindWiderStops()
        return order != Array(nodes.indices)
    }

    /// Two rows keep their order in the target, or else that in the source; an exception of the target precedes all other new rows.
    private func swaps(_ first: Node, _ second: Node, canMove: Bool) -> Bool {
        if first.isOwn || second.isOwn, let one = first.inTarget, let other = second.inTarget {
            return other < one ? !self.passes(first, second) : self.passes(second, first)
        }
        // An override of the target yields only to a promoted exception.
        let holds = { (node: Node, other: Node) in
            self.freezesOverrides
                ? [.override, .copy].contains(node.row.form)
                : node.isOwn && node.row.form == .override && !other.row.turnsOff
        }
        if holds(first, second) || holds(second, first) { return !holds(first, second) }
        if let one = first.inSource, let other = second.inSource { return other < one }
        // Whoever named a user or a company in the source did not know of the target's exception.
        let yields = { (node: Node, other: Node) in
            !(node.isOwn && node.turnsOff)
                && other.row.outranks(
                    node.row,
                    movesCompanies: canMove || node.inTarget != nil,
                    isNamed: \.isNamed
                )
        }
        if second.turnsOff { return !yields(second, first) }
        return (first.turnsOff || first.isAdded) && yields(first, second)
    }

    /// Whether an exception goes before a row that precedes it in the target, because the source has moved it up.
    private func passes(_ exception: Node, _ other: Node) -> Bool {
        guard exception.row.turnsOff, other.row.share > .none,
            !self.kept.contains(exception.row.part),
            !self.freezesOverrides || ![.override, .copy].contains(other.row.form),
            let own = exception.inSource
        else { return false }
        // A rule that the source lacks stays here only for the target's percentages.
        return other.inSource.map { own < $0 }
            ?? (exception.row.isException && other.row.part == .rules && !self.stays(other.row))
    }

    /// An override that was written to repeat a target is one node with it, whichever flag the target is from now.
    private func nodes(of ranking: FlagRanking, added: Int) -> [Node] {
        let listings = { (ranking: FlagRanking, forms: [RankedRow.Form]) in
            Set(ranking.rows.filter { forms.contains($0.form) }.flatMap(\.listings))
        }
        let repeats = listings(self.kept.contains(.overrides) ? self.target : self.source, [.copy])
            .intersection(listings(ranking, [.override, .copy]))
            .intersection(listings(ranking, [.target]))
        let hasOwnRules = ranking.groups.ownRules == self.target.groups.ownRules
        var nodes: [Node] = []
        for (index, whole) in ranking.rows.enumerated() {
            let isRepeat = { (id: String) in
                whole.form != .movedOverride && repeats.contains(whole.listing(id))
            }
            for part in whole.parts(by: isRepeat) {
                let isRepeated = part.list?.values.contains(where: isRepeat) == true
                if isRepeated, part.form == .target { continue }
                let form = isRepeated ? .copy : part.form == .copy ? .override : part.form
                for row in self.parts(of: part.stored(as: form, in: ranking.flag)) {
                    let (inTarget, inSource) = (self.targetRanks[row], self.sourceRanks[row])
                    let isKept =
                        self.kept.contains(row.part) || row.part == .rules && hasOwnRules
                    nodes.append(
                        Node(
                            row: row,
                            repeated: isRepeated ? row.repeatedTarget(in: ranking.flag) : nil,
                            inTarget: inTarget,
                            inSource: inSource,
                            isOwn: inTarget != nil
                                && (isKept || inSource == nil || self.stays(row)
                                    || row.form == .copy && row.share == .none),
                            isAdded: index < added,
                            turnsOff: row.turnsOff
                                || self.stays(row) && row.isNamedStop && row.own?.rule.clauses != []
                        )
                    )
                }
            }
        }
        return nodes
    }
}
