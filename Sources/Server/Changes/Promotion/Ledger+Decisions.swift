internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// The decisions about a flag that only its history shows.
extension Ledger {
    /// The last change of a flag's plans, roles, companies or regions; `nil` if its recent history has none.
    ///
    /// - Parameter countsShares: whether a share that the switch has given them counts too.
    /// - Returns: its row, and whether it left the earlier groups their shares.
    func lastAudienceChange(
        of flag: Flag,
        in place: EnvironmentID,
        countingShares countsShares: Bool = false
    ) throws(Status) -> (row: ObjectRow, isAddition: Bool)? {
        var found: (row: ObjectRow, isAddition: Bool)?
        try self.visitVersions(of: flag, in: place) { row, earlier, later in
            let isShare =
                countsShares && row.source == ChangeSet.switchSource && row.changes([.rollout])
            guard isShare || row.changes(Flag.audienceFields) else { return true }
            let isKept = FlagShares(members: later).flatMap {
                FlagShares(members: earlier)?.isKept(by: $0)
            }
            found = (row, isKept ?? true)
            return false
        }
        return found
    }

    /// Whether a flag's rollout was above 0 %, or the switch has named its groups.
    func hasUsedGroups(of flag: Flag, in place: EnvironmentID) throws(Status) -> Bool {
        try self.lastChange(of: flag, in: place) { row, hasOtherGroups in
            ![.null, 0].contains(row.before[Flag.Field.rollout.rawValue])
                || hasOtherGroups && row.source == ChangeSet.switchSource
        } != nil
    }

    /// The last change of a flag that passes a test, which also learns whether it changed the users of its groups.
    func lastChange(
        of flag: Flag,
        in place: EnvironmentID,
        where isFound: (ObjectRow, _ hasOtherGroups: Bool) -> Bool
    ) throws(Status) -> ObjectRow? {
        var found: ObjectRow?
        try self.visitVersions(of: flag, in: place) { row, earlier, later in
            let groups = (row.changes(Flag.conditionFields) ? [earlier, later] : []).map {
                try? FlagGroups(Flag(members: $0)).groups.map(\.condition.key)
            }
            if isFound(row, groups.first != groups.last) { found = row }
            return found == nil
        }
        return found
    }

    /// The last state among some of a flag's latest changes in which anybody had it; a time that an undo has ended counts last.
    func lastServed(
        _ flag: Flag,
        in place: EnvironmentID,
        among rows: [HistoryRow]
    ) throws(Status) -> Flag? {
        var undos: Set<Revision> = []
        try self.visitRows(of: flag, in: place) { row in
            if row.source == UndoRequest.source { undos.insert(row.revision) }
            return row.revision > rows.last?.revision ?? row.revision
        }
        var (undone, isUndone): (Flag?, Bool) = (nil, false)
        for row in rows {
            guard row.after.isServing, row.after.isForAnybody else {
                isUndone = undos.contains(row.revision)
                continue
            }
            guard isUndone else { return row.after }
            undone = undone ?? row.after
        }
        return undone
    }

    /// Whether files have taken back the last share of a flag at 0 %, also if somebody had stopped it before them.
    func isRolloutReverted(
        of flag: Flag,
        in place: EnvironmentID,
        _ store: FlagStore
    ) throws(Status) -> Bool {
        var isReverted = false
        try self.visitRows(of: flag, in: place) { row in
            guard row.changes([.rollout]) else { return true }
            let isOfFiles = row.source == ChangeSet.fileSource && row.before != .null
            guard ![.null, 0].contains(row.after[Flag.Field.rollout.rawValue]) else {
                isReverted = isOfFiles
                return !isOfFiles
            }
            guard !row.sourceName.isEmpty else { return false }
            let object = ChangedObject(.flag, flag.key.rawValue, in: place.environment)
            let sent = SourceRecords(of: place.organization, in: store).elements(of: object)
            isReverted = sent?.hasNoRollout == true
            return false
        }
        return isReverted
    }

    /// The IDs and groups that the switch has named only to end their exception, within a group at 100 %.
    func readmittedGroups(of flag: Flag, in place: EnvironmentID) throws(Status) -> [UserGroup] {
        let whole = FlagGroups(flag).groups.filter { $0.share == .all }
        var open = Set(
            flag.recipientRows.flatMap(\.singles).map(\.group).filter {
                $0.share == .all && $0.isInside(whole)
            }
        )
        var found: [UserGroup] = []
        guard !open.isEmpty else { return [] }
        try self.visitVersions(of: flag, in: place) { row, earlier, later in
            guard row.changes(FlagMerge.recipientFields) else { return true }
            guard let before = FlagShares(members: earlier), let after = FlagShares(members: later)
            else { return false }
            let added = open.filter { before.share(of: $0.condition) < .all }
            if row.source == ChangeSet.switchSource, before.hasExceptions(beyond: after) {
                found += added
            }
            open.subtract(added)
            return !open.isEmpty
        }
        return found.map { UserGroup($0.condition, at: .none) }
    }

    /// The IDs and groups that the switch or a release has ended or put under a wider share, and not named since.
    func endedGroups(of flag: Flag, in place: EnvironmentID) throws(Status) -> [UserGroup] {
        var named: Set<Set<Clause.Key>> = []
        var ended: [UserGroup] = []
        // The version after the next row, if it is known.
        var last: FlagShares? = FlagShares(flag)
        try self.visitVersions(of: flag, in: place) { row, earlier, later in
            guard row.changes(FlagMerge.recipientFields) else { return true }
            guard row.isChosen else {
                last = nil
                return true
            }
            guard let after = last ?? FlagShares(members: later),
                let before = FlagShares(members: earlier)
            else {
                return false
            }
            ended += after.ended(since: before).filter { !named.contains($0.condition.key) }
            named.formUnion(before.named.symmetricDifference(after.named))
            last = before
            return true
        }
        return ended
    }

    /// Visits the recent changes of a flag, newest first, while `visit` returns `true`.
    func visitRows(
        of flag: Flag,
        in place: EnvironmentID,
        _ visit: (ObjectRow) -> Bool
    ) throws(Status) {
        let object = ChangedObject(.flag, flag.key.rawValue, in: place.environment)
        try Status.reading { () throws(LedgerError) in
            try self.visitRows(
                of: [(object, flag.revision)],
                in: place.organization,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { visit($1) }
        }
    }

    /// The same, with the members of its document before and after each.
    func visitVersions(
        of flag: Flag,
        in place: EnvironmentID,
        _ visit: (ObjectRow, _ earlier: [String: Value], _ later: [String: Value]) -> Bool
    ) throws(Status) {
        var members = flag.document.fields
        try self.visitRows(of: flag, in: place) { row in
            let later = members
            members.merge(row.before.fields) { $1 }
            return visit(row, members, later)
        }
    }
}

extension FlagShares {
    fileprivate init?(members: [String: Value]) {
        guard let flag = try? Flag(members: members) else { return nil }
        self.init(flag)
    }
}

extension ObjectRow {
    func changes(_ fields: FieldSet<Flag.Field>) -> Bool {
        fields.inOrder.contains { self.before[$0.rawValue] != self.after[$0.rawValue] }
    }

    /// Whether it comes from the switch, or from the start, a step or the end of a release.
    var isChosen: Bool {
        let release = Flag.Field.release.rawValue
        return self.source == ChangeSet.switchSource || self.before[release] != self.after[release]
            || [.releaseStep, .releaseApprove, .releaseSkip].contains(self.action)
    }
}
