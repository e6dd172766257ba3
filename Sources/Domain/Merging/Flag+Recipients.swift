internal import BanderaReleases
package import Flags

extension Flag {
    /// Whether it has a list, a rule or a group for users whom another version does not name.
    package func hasRecipients(beyond other: Flag) -> Bool {
        let (own, known) = (FlagRanking(self), FlagRanking(other))
        let conditions = known.conditions
        return !own.listedIDs.isSubset(of: known.listedIDs)
            || own.conditions.contains { !conditions.contains(where: $0.implies) }
    }
}

extension FlagRanking {
    /// The IDs that get the flag, each with its field.
    fileprivate var listedIDs: Set<[String]> {
        Set(
            self.rows.filter { $0.share > .none }.flatMap { row in
                row.list?.values.map { [row.field ?? "", $0] } ?? []
            }
        )
    }

    /// Those of the rules and groups that give the flag to somebody.
    fileprivate var conditions: [[Clause]] {
        self.rows.filter { $0.share > .none }.compactMap(\.own).map {
            self.flag.audience.clauses + $0.rule.clauses
        } + self.groups.groups.filter { $0.share > .none }.map(\.condition)
    }
}
