internal import BanderaReleases
package import Flags
internal import Merging

/// In a merge, a new exception also holds for the users whom the other edit names, because its author did not know it.
extension FlagStore {
    /// Whether a merge has listed a company behind an exception for its plan that the other edit has added.
    ///
    /// Its author asked for something that nobody would get, and the exception must not end by the way.
    package func listsCompanyInVain(
        _ merged: Flag,
        of organization: String,
        after theirs: Flag,
        since base: Flag
    ) -> Bool {
        let (old, new) = (FlagShares(base), FlagShares(theirs))
        let (company, plan) = (OverrideLevel.company.attribute, OverrideLevel.plan.attribute)
        var stopped: Set<String> = []
        return FlagRanking(merged).rows.contains { row in
            if row.isStop {
                let clauses = row.own?.rule.clauses ?? []
                guard row.list?.field ?? clauses.listedField == plan else { return false }
                stopped.formUnion(
                    (row.list?.values ?? clauses[0].texts).filter {
                        !old.excepts([Clause](listing: $0, of: plan))
                    }
                )
                return false
            }
            guard !stopped.isEmpty, let list = row.list, list.field == company else { return false }
            return list.values.contains { id in
                new.share(of: [Clause](listing: id, of: company)) < .all
                    && stopped.contains(self.company(id, of: organization)?.plan ?? "")
            }
        }
    }

    /// The waiting sets that will end some of a flag's exceptions, each with those; an empty one stands for the whole flag.
    package func waitingSets(
        ending exceptions: [[Clause]],
        of flag: Flag,
        in place: EnvironmentID
    ) -> [(set: ChangeSet, ended: [[Clause]])] {
        let object = ChangedObject(.flag, flag.key.rawValue, in: place.environment)
        guard !exceptions.isEmpty, let claims = self.changeSets.claims[place.organization] else {
            return []
        }
        return claims.filter { $0.value.objects[object] != nil }.map(\.key).sorted().compactMap {
            id in
            guard let stored = self.changeSets[place.organization, id] else { return nil }
            let parts = stored.parts.filter { $0.object == object }
            let result = flag.stating(Array(parts), of: stored.set)
            let shares = FlagShares(result)
            let ended = exceptions.filter { $0.isEmpty ? result.isServing : !shares.excepts($0) }
            return ended.isEmpty ? nil : (stored.set, ended)
        }
    }

    /// Whether a change adds an exception that also holds for the users to whom a waiting switch gives the flag.
    package func addsException(_ effects: [Effect], against stored: StoredChangeSet) -> Bool {
        guard self.rules.mergesWaitingChanges, stored.set.isSwitch else { return false }
        return effects.compactMap(Alteration.init).contains { change in
            guard stored.parts.first?.object == change.object, let row = change.row,
                let before = row.before
            else { return false }
            let old = FlagShares(before)
            return FlagShares(row.after).hasExceptions(beyond: old)
                && FlagShares(before.stating(Array(stored.parts), of: stored.set)).exceeds(old)
        }
    }
}
