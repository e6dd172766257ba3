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

    /// Whether the change has turned the flag on for a first group, and others were added since.
    private mutating func hasAddedGroups(
        undoing earlier: Flag,
        _ later: Flag
    ) throws(Status) -> Bool {
        let changed = later.definition.changes(since: earlier.definition)
        guard !earlier.isServing, later.isServing, self.present.isServing,
            !changed.isDisjoint(with: Flag.conditionFields.union([.rollout, .targets]))
        else { return false }
        return FlagShares(self.present).exceeds(FlagShares(try self.flagAfterChange()))
    }

    /// A version that was off as one that is on for nobody, so that later groups keep the flag.
    private func staying(
        on earlier: FlagDefinition,
        since later: FlagDefinition
    ) throws(Status) -> FlagDefinition {
        var flag = self.present.with(earlier).withoutGroups(everything: false)
        (flag.enabled, flag.status) = (later.enabled, later.status)
        // Its lists and rules would come on.
        if flag.isForAnybody {
            let fields = self.present.definition.changes(since: later)
            try self.change.checkUnchanged(fields.inOrder.map(\.rawValue))
        }
        return flag.definition
    }

    /// Refuses a result that pairs the share of one version with the users of the other.
    private mutating func checkShares(of result: Flag, undoing earlier: Flag) throws(Status) {
        // The shares of a flag that was off were served to nobody.
        let versions =
            earlier.isServing || !self.present.isServing ? [earlier, self.present] : [self.present]
        guard self.isChanged, !result.hasOnlyShares(of: versions) else { return }
        let since = self.present.definition.changes(since: try self.flagAfterChange().definition)
        let fields = Flag.conditionFields.union([.rollout, .enabled, .status])
        try self.change.checkUnchanged(since.inOrder.filter(fields.contains).map(\.rawValue))
    }

    /// The present flag without the change; refuses if somebody has changed one of its elements again.
    ///
    /// - Parameters:
    ///   - earlier: the present flag with the fields that the change has set, as they were before it.
    ///   - later: the same with their values after it.
    mutating func merge(
        undoing earlier: Flag,
        _ later: Flag,
        in store: FlagStore
    ) throws(Status) -> FlagDefinition {
        var (mine, base) = (earlier.definition, later.definition)
        let changed = base.changes(since: mine)
        // A later change can have moved its elements to another field.
        if !changed.isDisjoint(with: FlagMerge.recipientFields), self.isChanged {
            base = try self.flagAfterChange().definition
            mine = base
            for field in changed.inOrder { mine.take(field, from: earlier.definition) }
        }
        if try self.hasAddedGroups(undoing: earlier, later) {
            mine = try self.staying(on: mine, since: base)
        }
        let merge = FlagMerge(
            mine: mine,
            theirs: self.present,
            base: base,
            addsGroups: self.change.source == ChangeSet.switchSource
        )
        if !merge.hasBothEdits || !self.hasEditedRule(behindExceptionOf: base, since: mine) {
            try self.change.checkUnchanged(merge.conflicts.inOrder.map(\.rawValue))
        }
        try self.checkShares(of: self.present.with(merge.merged), undoing: self.present.with(mine))
        let (result, owner) = (self.present.with(merge.merged), self.environment.organization)
        if self.isChanged,
            store.listsCompanyInVain(
                result,
                of: owner,
                after: self.present,
                since: self.present.with(base)
            )
        {
            try self.change.checkUnchanged(
                self.present.definition.changes(since: base).inOrder.map(\.rawValue)
            )
        }
        return try self.withoutEndedCopies(result, since: base).definition
    }

    /// Whether the change has put an exception ahead of a named rule for the same users, and somebody has edited that rule since.
    private func hasEditedRule(
        behindExceptionOf later: FlagDefinition,
        since earlier: FlagDefinition
    ) -> Bool {
        let shares = [earlier, later].map { FlagShares(self.present.with($0)) }
        return later.targeting.rules.contains {
            $0.isNamed && !self.present.targeting.rules.contains($0)
                && earlier.targeting.rules.contains($0)
                && shares[1].excepts($0.clauses) && !shares[0].excepts($0.clauses)
        }
    }

    /// A result without the overrides by which later changes have repeated a target that it ends.
    private func withoutEndedCopies(
        _ result: Flag,
        since base: FlagDefinition
    ) throws(Status) -> Flag {
        guard self.isChanged, result.targeting.targets != self.present.targeting.targets else {
            return result
        }
        let ended = self.present.targetsAsOverrides
            .subtracting(result.withListsInPlace().targetsAsOverrides)
            .subtracting(base.targeting.overrides)
            .intersection(self.present.targeting.overrides)
        // One that is off, and that never had to keep its target ahead, is somebody's own decision.
        var own = ended.filter { !self.present.isOn($0.variation) }
        var members = self.present.document.fields
        if !own.isEmpty {
            try self.ledger.visitRows(of: self.present, in: self.environment) { row in
                guard row.revision > self.change.revisions.upperBound else { return false }
                own.subtract((try? Flag(members: members))?.neededCopies ?? [])
                members.merge(row.before.fields) { $1 }
                return !own.isEmpty
            }
        }
        var flag = result
        flag.targeting.overrides.removeAll(where: ended.subtracting(own).contains)
        return flag
    }

    /// Refuses to end a stop that somebody has made again.
    func checkStops(lackingIn wanted: FlagDefinition) throws(Status) {
        guard self.isChanged else { return }
        let last = self.change.revisions.upperBound
        // An override that repeats a target is no stop of its own.
        let copies = Set(
            FlagRanking(self.present).rows.filter { $0.form == .copy }.flatMap(\.listings)
        )
        var present = self.present
        present.targeting.overrides.removeAll {
            copies.contains([$0.level.attribute, $0.subject, $0.variation])
        }
        var search = StopSearch(from: present, to: wanted) {
            $0.revision > last && $0.source != UndoRequest.source
        }
        guard search != nil else { return }
        try self.ledger.visitRows(of: self.present, in: self.environment) { row in
            search?.take(row)
            return row.revision > last && search?.isOpen == true
        }
        search?.finish()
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
