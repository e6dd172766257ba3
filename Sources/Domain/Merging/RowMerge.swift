internal import BanderaReleases
internal import Flags

/// The merge of the overrides, targets and own rules of two edits of a flag; mine takes effect after theirs.
///
/// Two rows keep the order that an edit gave them. Where no edit has both, the one that turns the flag off goes first,
/// except behind the users that they named, as if my edit had been made after theirs.
struct RowMerge {
    let mine: RankedElements
    let theirs: RankedElements
    let base: RankedElements

    /// A rule, or IDs that have one row in each version.
    private struct Node {
        let row: RankedRow
        let inMine: Int?
        let inTheirs: Int?
        let inBase: Int?
        /// The row of theirs that it replaces or precedes.
        var slot = Int.max
    }

    /// The rows in their order; `nil` if both changed an element, or if their orders contradict each other.
    func rows(in groups: FlagGroups) -> [RankedRow]? {
        let merge = ThreeWayMerge(mine: self.mine.contents, theirs: self.theirs.contents) {
            self.base.contents[$0] == $1
        }
        guard merge.conflicts.isEmpty, !self.changesRaisedStop,
            ![self.mine, self.theirs, self.base].contains(where: \.isAmbiguous)
        else { return nil }
        var nodes = self.nodes(of: self.mine, in: groups)
        var slot = Int.max
        for (index, node) in nodes.enumerated().reversed() {
            slot =
                node.inTheirs ?? node.row.own.flatMap { self.theirs.positions[.rule($0.rule.id)] }
                ?? slot
            nodes[index].slot = slot
        }
        nodes.removeAll { $0.inTheirs != nil }
        for var node in self.nodes(of: self.theirs, in: groups) {
            node.slot = node.inTheirs ?? .max
            nodes.append(node)
        }
        nodes.removeAll { merge.merged[$0.row.keys[0]] != $0.row.content }
        nodes.sort { $0.slot < $1.slot }
        var hasCycle = false
        let order = nodes.map(\.row).order {
            Self.swaps(nodes[$0], nodes[$1])
        } breakingCycle: { _ in
            hasCycle = true
            return nil
        }
        return hasCycle ? nil : order.map { nodes[$0].row }
    }

    /// Whether my version, which has their edit too, gives the flag to users of a stop through a row of the other edit.
    ///
    /// - Parameter knowsTheirs: whether the author of my edit knew theirs.
    func passesStop(knowingTheirs knowsTheirs: Bool) -> Bool {
        let added = self.nodes(of: self.mine, in: self.mine.ranking.groups).filter {
            $0.inBase == nil || $0.inTheirs == nil
        }
        // An override that repeats a target decides in its place.
        let repeated = Set(self.mine.ranking.rows.filter { $0.form == .copy }.flatMap(\.listings))
        return added.indices.contains { second in
            let stop = added[second]
            let isHidden =
                stop.row.form == .target && stop.row.listings.allSatisfy(repeated.contains)
            return stop.row.isStop && !isHidden
                && added[..<second].contains {
                    let isUnknown = $0.inTheirs == nil && !knowsTheirs
                    return ($0.inTheirs == nil) != (stop.inTheirs == nil) && $0.row.share > .none
                        && $0.row.overlaps(stop.row) && (isUnknown || !$0.row.goesBefore(stop.row))
                }
        }
    }

    /// Whether I end or change a stop that they have moved before a row which gave the flag to its users.
    private var changesRaisedStop: Bool {
        self.base.ranking.rows.enumerated().contains { index, stop in
            guard stop.isStop,
                let raised = stop.keys.filter({ self.mine.contents[$0] != stop.content })
                    .compactMap({ self.theirs.position(of: $0, as: stop.content) }).min()
            else { return false }
            return self.base.ranking.rows[..<index].contains { row in
                row.share > .none && row.overlaps(stop)
                    && row.keys.contains { self.theirs.positions[$0] ?? 0 > raised }
            }
        }
    }

    private func nodes(of side: RankedElements, in groups: FlagGroups) -> [Node] {
        side.ranking.rows.flatMap { whole in
            let content = whole.content
            let positions = { (id: String) in
                [self.mine, self.theirs, self.base].map {
                    $0.position(of: whole.key(id), as: content)
                }
            }
            return whole.parts(by: positions).map { part in
                var found = positions(part.list?.values.first ?? "")
                // A stop that they have only narrowed is one that the author of my edit knew.
                if found[0] == nil, found[2] == nil, part.isStop, let rule = part.own?.rule,
                    let old = self.base.row(of: .rule(rule.id)), old.isStop,
                    rule.clauses.implies(old.content.clauses)
                {
                    found[0] = self.mine.position(of: .rule(rule.id), as: old.content)
                    found[2] = self.base.positions[.rule(rule.id)]
                }
                var row = self.settled(part, in: groups)
                row.isNew = row.isNew || found[1] == nil
                return Node(row: row, inMine: found[0], inTheirs: found[1], inBase: found[2])
            }
        }
    }

    /// A row with the form and the overlaps of the side that changed them.
    private func settled(_ row: RankedRow, in groups: FlagGroups) -> RankedRow {
        let key = row.key(row.list?.values.first ?? "")
        let (mine, theirs, base) = (
            self.mine.row(of: key), self.theirs.row(of: key), self.base.row(of: key)
        )
        if var own = row.own {
            let yields = [mine, theirs, base].map {
                $0?.own?.rule.serve == own.rule.serve ? $0?.own?.yieldsTo ?? [] : []
            }
            // A side that has changed the share of a group has stated its overlap again.
            let known = yields[2].filter { condition in
                zip([self.mine, self.theirs], yields).allSatisfy { side, own in
                    !own.contains { $0.isSame(as: condition) }
                        || side.share(ofGroup: condition) == self.base.share(ofGroup: condition)
                }
            }
            own.yieldsTo =
                ListMerge(mine: yields[0], theirs: yields[1], base: known, id: \.key).merged
            return RankedRow(own, in: groups)
        }
        let form = (mine?.form == base?.form ? theirs : mine)?.form ?? row.form
        return row.stored(as: form, in: groups.flag)
    }

    private static func swaps(_ first: Node, _ second: Node) -> Bool {
        let isSwapped = { (position: KeyPath<Node, Int?>) -> Bool? in
            guard let one = first[keyPath: position], let other = second[keyPath: position] else {
                return nil
            }
            return other < one
        }
        let (mine, theirs) = (isSwapped(\.inMine), isSwapped(\.inTheirs))
        if let known = mine == isSwapped(\.inBase) ? theirs ?? mine : mine ?? theirs {
            return known
        }
        let stops = { (node: Node, other: Node) in
            node.row.isStop && other.row.share > .none
                && (node.inTheirs != nil || !other.row.goesBefore(node.row))
        }
        if stops(first, second) || stops(second, first) { return stops(second, first) }
        let yields = { (stop: RankedRow, named: RankedRow) in
            stop.isStop && stop.part == .targets && named.goesBefore(stop)
        }
        if yields(first.row, second.row) || yields(second.row, first.row) {
            return yields(first.row, second.row)
        }
        return second.row.storedRank < first.row.storedRank
    }
}

extension RankedElements {
    fileprivate func share(ofGroup condition: [Clause]) -> RolloutPercentage? {
        let groups = self.ranking.groups
        return ([groups.main] + groups.others).first { $0.condition.isSame(as: condition) }?.share
    }
}

extension RankedRow {
    /// The order in which SDKs evaluate its form.
    fileprivate var storedRank: Int {
        switch self.form {
        case .override, .copy: -(self.level?.depth ?? 0)
        case .target: 1
        case .movedOverride, .rule: 2
        }
    }
}
