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

    /// The proposals and schedules of a flag that can still run, oldest first, each with the flag that it would leave now.
    package func waitingResults(
        for flag: Flag,
        in place: EnvironmentID
    ) -> [(id: Revision, isProposed: Bool, at: Timestamp?, result: Flag)] {
        let (owner, key) = (place.organization, flag.key.rawValue)
        let object = ChangedObject(.flag, key, in: place.environment)
        var all = self.changeSets(changing: object, of: owner).map { set in
            let parts = self.changeSets[owner, set.id]?.parts.filter { $0.object == object } ?? []
            return (set.id, set.state == .proposed, set.at, flag.stating(parts, of: set))
        }
        guard let proposals = self.tenants[owner]?.proposals, proposals.hasUnended else {
            return all
        }
        for proposal in proposals.values
        where proposal.state == .open && proposal.environment == place && proposal.subject == key {
            guard let wanted = proposal.flag, self.change(since: proposal) == nil else { continue }
            all.append((proposal.id, true, nil, flag.with(wanted)))
        }
        return all.sorted { $0.0 < $1.0 }
    }
}

extension StoredChangeSet {
    /// A version of one of its flags after it.
    package func result(of flag: Flag, _ object: ChangedObject) -> Flag {
        flag.stating(self.parts.filter { $0.object == object }, of: self.set)
    }
}
