internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

/// What happened to a flag after a change, and must outlast its undo although other fields store it.
struct LaterChanges {
    private let present: Flag
    private let environment: EnvironmentID
    private let change: PastChange
    private let ledger: Ledger
    private var past: Flag?

    init(to present: Flag, in environment: EnvironmentID, after change: PastChange, ledger: Ledger)
    {
        (self.present, self.environment) = (present, environment)
        (self.change, self.ledger) = (change, ledger)
    }

    /// Refuses to end the groups that were added to the first one.
    mutating func checkAddedGroups(undoing earlier: Flag, _ later: Flag) throws(Status) {
        let changed = later.definition.changes(since: earlier.definition)
        guard !earlier.isServing, later.isServing, self.present.isServing,
            !changed.isDisjoint(with: Flag.conditionFields.union([.rollout, .targets]))
        else { return }
        let then = try self.flagAfterChange()
        guard !self.present.recipientRows.groups(lackingIn: then).isEmpty else { return }
        let fields = self.present.definition.changes(since: then.definition)
        try self.change.checkUnchanged(fields.inOrder.map(\.rawValue))
    }

    /// Refuses a larger share for other users, and groups without the rollout that they follow.
    mutating func checkShares(undoing earlier: Flag, _ later: Flag) throws(Status) {
        let changed = later.definition.changes(since: earlier.definition)
        let hasGroups = [earlier, later, self.present].contains(where: \.targeting.storesGroups)
        guard
            earlier.rollout > later.rollout
                || hasGroups && !changed.isDisjoint(with: [.rollout, .rules])
        else { return }
        let then = try self.flagAfterChange()
        guard FlagGroups(then).groups != FlagGroups(self.present).groups else { return }
        let since = self.present.definition.changes(since: then.definition).inOrder.filter {
            Flag.conditionFields.union([.rollout]).contains($0) && !changed.contains($0)
        }
        try self.change.checkUnchanged(since.map(\.rawValue))
    }

    /// Refuses to end a stop that somebody has made again, and puts a list that returns behind the later ones.
    mutating func keepStops(in wanted: inout FlagDefinition) throws(Status) {
        let present = self.present
        guard present.revision > self.change.revisions.upperBound, case let stops = present.stops,
            !stops.isEmpty
        else { return }
        if let revision = try self.lastStop(lackingIn: wanted) {
            throw self.change.refusal(.undoTurnedOffAgain, revision)
        }
        let undone = wanted.changes(since: present.definition)
        guard !undone.isDisjoint(with: [.overrides, .targets]) else { return }
        let then = try self.flagAfterChange()
        wanted.keep(
            Set(stops.keys).subtracting(then.stops.keys),
            of: present,
            against: try then.document.fields.merging(self.change.before ?? [:]) { $1 }.object(),
            kept: FieldSet([.overrides, .targets, .rules].filter { !undone.contains($0) })
        )
    }

    /// The revision of the last stop since the change that a definition would end.
    private func lastStop(lackingIn wanted: FlagDefinition) throws(Status) -> Revision? {
        let last = self.change.revisions.upperBound
        var search = StopSearch(from: self.present, to: wanted) {
            $0.revision > last && $0.source != UndoRequest.source
        }
        try Status.reading { () throws(LedgerError) in
            try self.ledger.visitRows(
                of: search == nil ? [] : [(self.change.object, self.present.revision)],
                in: self.environment.organization,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { _, row in
                search?.take(row)
                return row.revision > last && search?.isOpen == true
            }
        }
        return search?.found.values.map(\.revision).max()
    }

    /// The change has only the fields that it has set, so the whole flag is read from the history, once.
    private mutating func flagAfterChange() throws(Status) -> Flag {
        if let past = self.past { return past }
        let past = try self.ledger.pastFlag(
            self.present.key,
            in: self.environment,
            asOf: self.change.revisions.upperBound
        )
        self.past = past
        return past
    }
}
