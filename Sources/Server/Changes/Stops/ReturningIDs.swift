internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

/// Finds the IDs that files have given a list, that a person has removed, and that a source restores with others after a revert.
///
/// Its record has forgotten them, so no merge keeps them out. An ID that returns alone is a new decision.
struct ReturningIDs: Sendable {
    /// Those of one segment, with the last revision that has removed one.
    typealias Found = (ids: Set<Value>, revision: Revision)

    private struct Search: Sendable {
        let mustStay: @Sendable (ObjectRow) -> Bool
        /// The first revision of the edits by hand that the cluster remembers.
        let start: Revision
        /// The last revisions at which people have named joining IDs without changing them.
        let confirmed: [Value: Revision]
        /// The joining IDs whose removal is not known yet.
        var open: Set<Value>
        /// Those that a person has removed, and whose origin is not known yet.
        var removed: [Value: Revision] = [:]
        /// Whether files have removed one of them in the rows so far.
        var isRestored = false
        var found: [Value: Revision] = [:]

        /// Takes the next older change of the segment, and returns whether it needs more.
        mutating func take(_ row: ObjectRow) -> Bool {
            let lists = [row.before, row.after].map {
                Set($0[ObjectFields.included].arrayItems ?? [])
            }
            let isOfFiles = row.source == FilePlan.source
            for id in lists[1].subtracting(lists[0]) {
                if let end = self.removed.removeValue(forKey: id), isOfFiles {
                    self.found[id] = end
                }
            }
            let left = self.open.intersection(lists[0]).subtracting(lists[1])
            self.open.subtract(left)
            if isOfFiles {
                // A person can also have removed an ID while the revert kept it out.
                for id in left where left.count > 1 && self.confirmed[id] ?? .zero > row.revision {
                    self.found[id] = self.confirmed[id]
                }
                if !left.isEmpty { self.isRestored = true }
            } else if self.isRestored, row.source == ChangeSet.listSource, self.mustStay(row) {
                for id in left { self.removed[id] = row.revision }
            }
            return !self.removed.isEmpty
                || !self.open.isEmpty
                    && (row.revision > self.start
                        || self.confirmed.keys.contains(where: self.open.contains))
        }
    }

    private var searches: [ChangedObject: Search] = [:]

    /// Takes the segments of one environment.
    ///
    /// - Parameter isSent: whether the last files of the source had an ID in a segment.
    mutating func add(
        _ edit: EnvironmentEdit,
        isSent: (Value, ChangedObject) -> Bool,
        _ mustStay: (ObjectChange) -> @Sendable (ObjectRow) -> Bool
    ) {
        guard !edit.lists.isEmpty else { return }
        let sets = edit.store.changeSets(of: edit.place.organization).filter {
            [ChangeSet.listSource, ChangeSet.confirmationSource].contains($0.source)
                && $0.state == .applied
                && $0.environments == [edit.place.environment]
        }
        let starts = Dictionary(
            sets.flatMap { set in set.segments.map { ($0, set.firstRevision) } },
            uniquingKeysWith: min
        )
        lazy var blocklists = edit.blocklists
        for (whole, changes) in Dictionary(grouping: edit.lists, by: \.object.shown) {
            guard let start = starts[whole.subject] else { continue }
            let joining = edit.segments.ids(joining: whole.subject).filter { !isSent($0, whole) }
            // A block holds, whoever has ended it before.
            guard !joining.isEmpty, !blocklists.contains(whole.subject) else { continue }
            let confirmed = edit.store.confirmations(of: whole.subject, in: edit.place).flatMap {
                set in
                set.confirmedIDs.map(Value.string).filter(joining.contains).map {
                    ($0, set.revision)
                }
            }
            self.searches[whole] = Search(
                mustStay: mustStay(changes[0]),
                start: start,
                confirmed: Dictionary(confirmed, uniquingKeysWith: max),
                open: joining
            )
        }
    }

    /// By their segments.
    func found(
        in ledger: Ledger?,
        of organization: String,
        at revision: Revision
    ) throws(Status) -> [ChangedObject: Found] {
        var found: [ChangedObject: Found] = [:]
        for (whole, var search) in self.searches {
            try Status.reading { () throws(LedgerError) in
                try ledger?.visitChanges(
                    of: whole,
                    in: organization,
                    at: revision,
                    limit: ChangeLimits.objectHistoryRowsMax
                ) { search.take($0) }
            }
            found[whole] = search.found.values.max().map { (Set(search.found.keys), $0) }
        }
        return found
    }
}
