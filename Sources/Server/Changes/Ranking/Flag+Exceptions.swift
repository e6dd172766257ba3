internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// What a change means for the exceptions of a flag, where no answer of the switch says it.
extension Flag {
    /// The exceptions of an earlier version that it lacks.
    func exceptions(lostSince before: Flag) -> [RecipientRow] {
        guard
            before.targeting.targets != self.targeting.targets
                || before.targeting.rules != self.targeting.rules,
            case let stops = FlagRanking(before).rows.filter(\.turnsOff), !stops.isEmpty
        else { return [] }
        let rows = FlagRanking(self).rows
        let kept = rows.filter(\.isStop).recipientRows(of: self)
        return stops.compactMap(Ranks(rows).lacking).recipientRows(of: before).filter { row in
            !kept.contains { $0.group.covers(row.group) }
        }
    }

    /// The IDs that a target of an earlier version turned off and an override now turns on, or the reverse.
    func exceptions(passedSince before: Flag) -> [RecipientRow] {
        let stops = FlagRanking(before).rows.filter { $0.list != nil && $0.share == .none }
        guard !stops.isEmpty else { return [] }
        let giving = FlagRanking(self).rows.filter { $0.list != nil && $0.share > .none }
        return stops.compactMap { stop in
            let ids = stop.ids.intersection(
                giving.filter { $0.field == stop.field && $0.part != stop.part }.flatMap(\.ids)
            )
            return ids.isEmpty ? nil : stop.keeping(ids.contains)
        }.recipientRows(of: before)
    }

    /// The rows that go before those which it has gained since an earlier version, and decide otherwise for some of their users.
    func rows(stayingSince before: Flag) -> [RecipientRow] {
        let (rows, known) = (self.recipientRows, Set(before.recipientRows.flatMap(\.singles)))
        let added = rows.map { $0.without(known.contains) }
        return rows.indices.filter { index in
            added[index...].contains {
                $0?.isException == !rows[index].isException
                    && $0?.group.condition.excludes(rows[index].group.condition) == false
            }
        }.map { rows[$0] }
    }
}
