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
        let names = ObjectFields.audienceNames
        var found: ObjectRow?
        var (earlier, later) = (flag.document.fields, flag.document.fields)
        try self.visitRows(of: flag, in: place) { row in
            later = earlier
            earlier.merge(row.before.fields) { $1 }
            let fields =
                names
                + (countsShares && row.source == ChangeSet.switchSource
                    ? [Flag.Field.rollout.rawValue] : [])
            if fields.contains(where: { row.before[$0] != row.after[$0] }) { found = row }
            return found == nil
        }
        return found.map { row in
            (
                row,
                FlagShares(members: later).flatMap { FlagShares(members: earlier)?.isKept(by: $0) }
                    ?? true
            )
        }
    }

    /// Whether a flag's rollout was above 0 %, or the switch has named its groups.
    func hasUsedGroups(of flag: Flag, in place: EnvironmentID) throws(Status) -> Bool {
        var (members, isUsed) = (flag.document.fields, false)
        try self.visitRows(of: flag, in: place) { row in
            let later = members
            members.merge(row.before.fields) { $1 }
            isUsed = ![.null, 0].contains(row.before[Flag.Field.rollout.rawValue])
            if !isUsed, row.source == ChangeSet.switchSource {
                let groups = [members, later].map { try? FlagGroups(Flag(members: $0)).groups }
                isUsed = groups[0] != groups[1]
            }
            return !isUsed
        }
        return isUsed
    }

    /// The states of a flag after some of its latest changes, without those that an undo has taken back.
    func lastingStates(
        of flag: Flag,
        in place: EnvironmentID,
        among rows: [HistoryRow]
    ) throws(Status) -> [Flag] {
        var undos: Set<Revision> = []
        try self.visitRows(of: flag, in: place) { row in
            if row.source == UndoRequest.source { undos.insert(row.revision) }
            return row.revision > rows.last?.revision ?? row.revision
        }
        var (states, rest): ([Flag], _) = ([], rows[...])
        while let row = rest.popFirst() {
            states.append(row.after)
            guard undos.contains(row.revision),
                let restored = rest.firstIndex(where: {
                    $0.after.definition == row.after.definition
                })
            else { continue }
            rest = rest[restored...]
        }
        return states
    }

    /// The IDs and groups that the switch or a release has ended or put under a wider share, and not named since.
    func endedGroups(of flag: Flag, in place: EnvironmentID) throws(Status) -> [UserGroup] {
        var members = flag.document.fields
        var named: Set<Set<Clause.Key>> = []
        var ended: [UserGroup] = []
        // The version after the next row, if it is known.
        var last: FlagShares? = FlagShares(flag)
        try self.visitRows(of: flag, in: place) { row in
            let later = members
            members.merge(row.before.fields) { $1 }
            guard
                FlagMerge.recipientFields.inOrder.contains(where: {
                    row.before[$0.rawValue] != row.after[$0.rawValue]
                })
            else { return true }
            guard row.isChosen else {
                last = nil
                return true
            }
            guard let after = last ?? FlagShares(members: later),
                let before = FlagShares(members: members)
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
}

extension FlagShares {
    fileprivate init?(members: [String: Value]) {
        guard let flag = try? Flag(members: members) else { return nil }
        self.init(flag)
    }
}

extension ObjectRow {
    /// Whether it comes from the switch, or from the start, a step or the end of a release.
    var isChosen: Bool {
        let release = Flag.Field.release.rawValue
        return self.source == ChangeSet.switchSource || self.before[release] != self.after[release]
            || [.releaseStep, .releaseApprove, .releaseSkip].contains(self.action)
    }
}
