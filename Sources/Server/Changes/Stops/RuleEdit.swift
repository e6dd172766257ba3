internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging

/// The rules that files give a flag or a segment, compared with earlier ones of their source that others have changed.
struct RuleEdit {
    /// What becomes of the users whom an earlier rule has lost.
    enum Outcome {
        case returns
        /// The rule was taken back as a whole, and the files now have it for other users or for fewer.
        case corrected
    }

    /// The rules of a segment have empty names.
    private typealias Condition = (name: String, clauses: [Clause])

    private let present: [Condition]
    private let added: [Condition]
    /// The conditions whose users keep their value.
    private let settled: [[Clause]]
    private var seen: Set<[Clause]> = []

    init(from start: Flag, to result: Flag) {
        let known = start.givingRules
        self.present = known.map { ($0.id, $0.clauses) }
        self.added = result.givingRules.filter { !known.contains($0) }.map { ($0.id, $0.clauses) }
        let rows =
            FlagRanking(start).rows.filter { $0.share > .none }
            + FlagRanking(result).rows.filter(\.isStop)
        self.settled =
            FlagGroups(start).groups.filter { $0.share == .all }.map(\.condition)
            + rows.compactMap { row in
                row.list.map { [Clause(attribute: $0.field, .isIn, $0.values.map(Value.string))] }
                    ?? row.own?.rule.clauses
            }
    }

    init(from start: SegmentDefinition, to result: SegmentDefinition) {
        self.present = start.rules.map { ("", $0) }
        self.added = result.rules.filter { !start.rules.contains($0) }.map { ("", $0) }
        self.settled = start.rules
    }

    /// Takes a rule of the source, with the newest change that it did not outlast; `nil` if the files bring none of its users back.
    mutating func take(_ old: [Clause], named name: String, endedBy row: ObjectRow?) -> Outcome? {
        guard !self.present.contains(where: { $0.clauses == old }), self.seen.insert(old).inserted,
            row?.source != FilePlan.source
        else { return nil }
        let follows = { (rule: Condition) in
            name.isEmpty
                ? Set(rule.clauses.map(\.attribute)) == Set(old.map(\.attribute))
                : rule.name == name || rule.clauses.isSame(as: old)
        }
        let successors = self.added.filter(follows).map(\.clauses)
        guard !successors.isEmpty else { return nil }
        let wasTakenBack =
            row.map { $0.source == ChangeSet.undoSource || $0.action == .rollback } == true
        if wasTakenBack, !self.present.contains(where: follows),
            !successors.contains(where: old.implies)
        {
            return .corrected
        }
        return successors.compactMap(old.intersection).allSatisfy(self.isSettled) ? nil : .returns
    }

    /// Whether the users of a condition keep their value; several lists can have them together.
    private func isSettled(_ condition: [Clause]) -> Bool {
        var rest = condition
        for index in rest.indices {
            guard let field = rest[index].listedField else { continue }
            let listed = Set(self.settled.filter { $0.listedField == field }.flatMap(\.[0].values))
            rest[index].values.removeAll(where: listed.contains)
            if rest[index].values.isEmpty { return true }
        }
        return self.settled.contains(where: rest.implies)
    }

    /// The refusal of the files.
    static func failure(ofRule rule: String) -> FileFailure {
        .conflict(
            "nothing was changed: somebody has taken users out of \(rule), or removed it, and these files would bring them back",
            next:
                "to keep that, make the same edit in the files; to end it, restore the rule by hand first"
        )
    }
}

extension Flag {
    /// Its own rules that give it to somebody, and that store no list.
    var givingRules: [Rule] {
        FlagGroups(self).ownRules.filter { !$0.isMovedList && self.share(of: $0.serve) > .none }
    }
}

extension [Clause] {
    /// The condition of the users who meet another one too, with one list for each attribute; `nil` if there are none.
    fileprivate func intersection(_ other: [Clause]) -> [Clause]? {
        var both = self
        for clause in other {
            var bare = clause
            let index = both.firstIndex {
                bare.values = $0.values
                return clause.comparison == .isIn && bare == $0
            }
            guard let index else {
                both.append(clause)
                continue
            }
            let (own, values) = (Set(both[index].values), Set(clause.values))
            if clause.isNegated {
                both[index].values += clause.values.filter { !own.contains($0) }
            } else {
                both[index].values.removeAll { !values.contains($0) }
            }
            if both[index].values.isEmpty { return nil }
        }
        return both
    }
}
