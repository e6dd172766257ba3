internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

/// A file that joins a list for a time can have IDs that are there for another reason too.
extension EditSegmentRequest {
    /// Whether it removes the IDs of a file, which its author need not have read.
    var removesFile: Bool { self.isRemoval && !self.file.isEmpty }

    /// Names the members among its IDs that did not join with most of them, or that a person or a source has added again.
    func warnings(
        aboutStraysAmong ids: [String],
        in place: EnvironmentID,
        _ present: PlanningContext
    ) throws(Status) -> [Phrase] {
        guard self.removesFile, ids.count > 1 else { return [] }
        let members = IDSet(ids).values.intersection(
            present.store.segments(of: place).ids(of: self.key)
        )
        // The others can join before a scheduled removal.
        var cohort: Set<Value> = []
        if self.terms.at.isEmpty || 2 * members.count > ids.count {
            guard let addition = try self.addition(ofMost: members, in: place, present) else {
                return []
            }
            let repeated = present.store.confirmations(of: self.key, in: place).filter {
                $0.revision > addition.revision && $0.confirmedIDs.count < members.count
            }
            cohort = addition.ids.subtracting(IDSet(repeated.flatMap(\.confirmedIDs)).values)
            let sent = SourceRecords(of: self.organization, in: present.store)
                .elements(of: ChangedObject(.segment, self.key, in: place.environment))
            let unsent = cohort.filter { sent?.contains($0, in: ObjectFields.included) != true }
            if !unsent.isEmpty { cohort = unsent }
        }
        return members.subtracting(cohort).names.map { [.removesStrays($0, self.key)] } ?? []
    }

    /// The last change that has brought or named at least half of some members, with those that it has brought.
    private func addition(
        ofMost members: Set<Value>,
        in place: EnvironmentID,
        _ context: PlanningContext
    ) throws(Status) -> (ids: Set<Value>, revision: Revision)? {
        var (open, found): (_, (ids: Set<Value>, revision: Revision)?) = (members, nil)
        let confirmations = context.store.confirmations(of: self.key, in: place)
        try Status.reading { () throws(LedgerError) in
            try context.ledger?.visitChanges(
                of: ChangedObject(.segment, self.key, in: place.environment),
                in: self.organization,
                at: context.store.applied,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { row in
                let lists = [row.before, row.after].map {
                    $0[ObjectFields.included].arrayItems ?? []
                }
                let added = open.intersection(lists[1]).subtracting(lists[0])
                open.subtract(added)
                let known = confirmations.first {
                    $0.firstRevision <= row.revision && row.revision <= $0.revision
                }?
                .confirmedIDs.count { members.contains(.string($0)) }
                if !added.isEmpty, 2 * (added.count + (known ?? 0)) >= members.count {
                    found = (added, row.revision)
                }
                return found == nil && !open.isEmpty
            }
        }
        return found
    }
}
