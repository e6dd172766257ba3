package import BanderaReleases
package import Flags

extension Authority {
    /// Whether it may read the object that a part changes.
    package func mayRead(_ part: ChangePart) -> Bool {
        part.place.map { self.permits(.readFlags, in: $0) }
            ?? self.permits(.readTenancy, organization: part.command.organization)
    }

    /// Whether it may read all that a set changes, and so its plan.
    package func mayRead(_ stored: StoredChangeSet) -> Bool {
        stored.set.places.allSatisfy { self.permits(.readFlags, in: $0) }
            && stored.parts.allSatisfy(self.mayRead)
    }

    /// The same for a proposal.
    package func mayRead(_ proposal: Proposal, in store: FlagStore) -> Bool {
        store.changeSet(of: proposal).map(self.mayRead)
            ?? self.permits(.readFlags, in: proposal.environment)
    }
}
