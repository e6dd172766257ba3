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
        let joining: Set<Value>
        /// The first revision of the edits by hand that the cluster remembers.
        let start: Revision
        let mustStay: @Sendable (ObjectRow) -> Bool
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
            $0.source == ChangeSet.listSource && $0.state == .applied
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
            self.searches[whole] = Search(
                joining: joining,
                start: start,
                mustStay: mustStay(changes[0])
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
        for (whole, search) in self.searches {
            var (open, removed) = (search.joining, [Value: Revision]())
            var isRestored = false
            try Status.reading { () throws(LedgerError) in
                try ledger?.visitChanges(
                    of: whole,
                    in: organization,
                    at: revision,
                    limit: ChangeLimits.objectHistoryRowsMax
                ) { row in
                    let lists = [row.before, row.after].map {
                        Set($0[ObjectFields.included].arrayItems ?? [])
                    }
                    for id in lists[1].subtracting(lists[0]) {
                        guard let end = removed.removeValue(forKey: id),
                            row.source == FilePlan.source
                        else { continue }
                        let last = max(end, found[whole]?.revision ?? end)
                        found[whole, default: ([], last)].ids.insert(id)
                        found[whole]?.revision = last
                    }
                    let left = open.intersection(lists[0]).subtracting(lists[1])
                    open.subtract(left)
                    if row.source == FilePlan.source, !left.isEmpty { isRestored = true }
                    if isRestored, row.source == ChangeSet.listSource, search.mustStay(row) {
                        for id in left { removed[id] = row.revision }
                    }
                    return !removed.isEmpty || !open.isEmpty && row.revision > search.start
                }
            }
        }
        return found
    }
}
