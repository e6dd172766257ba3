internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

extension Undoing {
    /// Refuses to end a stop that somebody has made again, and puts a list that returns behind the later ones.
    func keepLaterStops(
        of present: Flag,
        in wanted: inout FlagDefinition,
        undoing change: PastChange,
        _ environment: EnvironmentID
    ) throws(Status) {
        let last = change.revisions.upperBound
        guard present.revision > last, case let stops = present.stops, !stops.isEmpty else {
            return
        }
        var search = StopSearch(from: present, to: Flag(unstored: wanted)) {
            $0.revision > last && $0.source != UndoRequest.source
        }
        try Status.reading { () throws(LedgerError) in
            try self.ledger.visitRows(
                of: search == nil ? [] : [(change.object, present.revision)],
                in: self.organization,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { _, row in
                search?.take(row)
                return row.revision > last && search?.isOpen == true
            }
        }
        if let revision = search?.found.values.map(\.revision).max() {
            throw change.refusal(.undoTurnedOffAgain, revision)
        }
        let undone = wanted.changes(since: present.definition)
        guard !undone.isDisjoint(with: [.overrides, .targets]) else { return }
        let then = try self.ledger.pastFlag(present.key, in: environment, asOf: last)
        wanted.keep(
            Set(stops.keys).subtracting(then.stops.keys),
            of: present,
            against: try then.document.fields.merging(change.before ?? [:]) { $1 }.object(),
            kept: FieldSet([.overrides, .targets, .rules].filter { !undone.contains($0) })
        )
    }
}
