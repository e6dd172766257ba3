internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// What happened to a flag after a change, and must outlast its undo.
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

    /// Refuses a larger share for other users.
    mutating func checkShares(undoing earlier: Flag, _ later: Flag) throws(Status) {
        guard earlier.rollout > later.rollout else { return }
        let changed = later.definition.changes(since: earlier.definition)
        let then = try self.flagAfterChange()
        guard FlagGroups(then).groups != FlagGroups(self.present).groups else { return }
        let since = self.present.definition.changes(since: then.definition).inOrder.filter {
            Flag.conditionFields.union([.rollout]).contains($0) && !changed.contains($0)
        }
        try self.change.checkUnchanged(since.map(\.rawValue))
    }

    /// The present flag without the change; refuses if somebody has changed one of its elements again.
    ///
    /// - Parameters:
    ///   - earlier: the present flag with the fields that the change has set, as they were before it.
    ///   - later: the same with their values after it.
    mutating func merge(undoing earlier: Flag, _ later: Flag) throws(Status) -> FlagDefinition {
        var (mine, base) = (earlier.definition, later.definition)
        let changed = base.changes(since: mine)
        // A later change can have moved its elements to another field.
        if !changed.isDisjoint(with: FlagMerge.recipientFields), self.isChanged {
            base = try self.flagAfterChange().definition
            mine = base
            for field in changed.inOrder { mine.take(field, from: earlier.definition) }
        }
        let merge = FlagMerge(
            mine: mine,
            theirs: self.present,
            base: base,
            addsGroups: self.change.isSwitch
        )
        try self.change.checkUnchanged(merge.conflicts.inOrder.map(\.rawValue))
        return merge.merged
    }

    /// Refuses to end a stop that somebody has made again.
    func checkStops(lackingIn wanted: FlagDefinition) throws(Status) {
        guard self.isChanged else { return }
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
        if let revision = search?.found.values.map(\.revision).max() {
            throw self.change.refusal(.undoTurnedOffAgain, revision)
        }
    }

    private var isChanged: Bool { self.present.revision > self.change.revisions.upperBound }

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
