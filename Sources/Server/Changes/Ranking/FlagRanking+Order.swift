internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The order of rows, as the switch and promotions change and compare it.
extension FlagRanking {
    /// Whether another flag has its rows and groups, and differs only in orders that decide nothing.
    func isRearranged(in other: Flag) -> Bool {
        let ranking = FlagRanking(other)
        let contents = [self, ranking].map { ranking in
            let rows = ranking.rows
            return (
                Set(rows.flatMap { row in row.listings.map { $0 + [row.part.rawValue] } }),
                Set(rows.compactMap(\.own?.rule)),
                ranking.flag.targeting.overrides.filter(\.isLocked),
                ranking.flag.audience
            )
        }
        guard contents[0] == contents[1],
            case let rules = other.rules(withOwn: self.groups.ownRules),
            rules == self.flag.targeting.rules || rules == self.groups.stored().targeting.rules
        else { return false }
        let ranks = Ranks(self.rows)
        let rows = ranking.rows.flatMap { row in row.parts { ranks.ids[Ranks.Entry($0, of: row)] } }
        let positions = rows.map { ranks[$0] ?? 0 }
        return rows.indices.allSatisfy { second in
            !(0..<second).contains {
                positions[$0] > positions[second] && rows[$0].conflicts(with: rows[second])
            }
        }
    }

    /// The flag that serves its rows in their order.
    ///
    /// - Parameter keepsAudience: whether the flag's audience stays, and limits the lists that become rules.
    func stored(keepsAudience: Bool = false) -> Flag {
        self.stored { if !keepsAudience { $0.openAudience() } }
    }
}
