internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

/// A change of who gets a flag, analyzed once for all the sets that wait.
struct RecipientChange {
    private let object: ChangedObject
    private let before: Flag
    private let after: Flag
    /// The conditions that have another share.
    private let keys: Set<Set<Clause.Key>>
    private let old: FlagShares
    private let new: FlagShares
    private let lowersGroups: Bool
    private let raisesGroups: Bool
    private let onlyEditsIDs: Bool
    /// The levels of its new exceptions; `nil` stands for groups.
    private let stoppedLevels: Set<OverrideLevel?>

    init(of object: ChangedObject, from before: Flag, to after: Flag) {
        let (old, new) = (FlagShares(before), FlagShares(after))
        (self.object, self.before, self.after) = (object, before, after)
        (self.old, self.new) = (old, new)
        self.keys = new.keys(differingFrom: old)
        self.lowersGroups = !old.isKept(by: new)
        self.raisesGroups = !new.isKept(by: old)
        self.onlyEditsIDs =
            !self.lowersGroups && !self.raisesGroups
            && after.definition.changes(since: before.definition).isSubset(
                of: FlagMerge.recipientFields
            )
        let stops = after.stoppedLists(since: before)
        var rest = after
        for stop in stops { rest.unlist(Array(stop.ids), of: stop.field ?? "") { _ in true } }
        self.stoppedLevels = Set(
            stops.map(\.level) + (FlagShares(rest).hasExceptions(beyond: old) ? [nil] : [])
        )
    }

    /// Whether it adds an exception that can hold for users to whom a waiting set gives the flag.
    func addsException(against stored: StoredChangeSet) -> Bool {
        if let intent = stored.set.intent {
            return intent.addsUsers
                && self.stoppedLevels.contains { level in
                    intent.lists.contains { $0.level != level }
                }
        }
        let isSwitch = stored.set.source == ChangeSet.switchSource
        guard isSwitch ? !self.stoppedLevels.isEmpty : self.stoppedLevels.contains(.company) else {
            return false
        }
        let result = stored.result(of: self.before, self.object)
        guard !isSwitch else { return FlagShares(result).exceeds(self.old) }
        return Set(result.rolloutAudience.companies).subtracting(
            self.before.rolloutAudience.companies
        ).contains {
            let company = [Clause](listing: $0, of: OverrideLevel.company.attribute)
            return self.new.excepts(company) && !self.old.excepts(company)
        }
    }

    /// The reminders of a scheduled switch, at most one; `nil` if only the fields of both can tell.
    func reminders(of set: ChangeSet, show: (Timestamp) -> Phrase) -> [Phrase]? {
        guard set.at != nil, let affected = set.intent.flatMap(self.conditions) else { return nil }
        return affected.isEmpty ? [] : [set.reminder(for: affected, of: self.after.key, show: show)]
    }

    /// The conditions of a request that its author should know of; `nil` if only the fields of both can tell.
    private func conditions(of intent: SwitchIntent) -> [[Clause]]? {
        let reversed = intent.conditions(opposing: self.new).filter {
            self.keys.contains($0.key)
        }
        guard reversed.isEmpty else { return reversed }
        let runsAgainst = intent.isOn ? intent.addsUsers && self.lowersGroups : self.raisesGroups
        if runsAgainst, !intent.isForEverybody { return intent.conditions }
        return intent.exception == nil && !intent.isForEverybody && self.onlyEditsIDs ? [] : nil
    }

    /// The listed IDs that both it and a waiting set edit.
    func ids(alsoEditedBy stored: StoredChangeSet) -> [String] {
        let keys = FlagShares(stored.result(of: self.before, self.object)).keys(
            differingFrom: self.old
        ).intersection(self.keys)
        return (FlagRanking(self.before).rows + FlagRanking(self.after).rows).flatMap { row in
            row.ids.filter { keys.contains([Clause](listing: $0, of: row.field ?? "").key) }
        }
    }
}

/// Those of the flags in some effects, each once somebody has asked for it.
struct RecipientChanges {
    private var versions: [ChangedObject: (before: Flag, after: Flag)] = [:]
    private var known: [ChangedObject: RecipientChange] = [:]

    init(_ effects: [Effect]) {
        for case .flag(let row) in effects {
            let flag = ChangedObject(.flag, row.after.key.rawValue, in: row.environment.environment)
            guard let before = self.versions[flag]?.before ?? row.before else { continue }
            self.versions[flag] = (before, row.after)
        }
    }

    /// Those of the flags that a waiting set changes too.
    mutating func shared(with claims: Claims) -> [RecipientChange] {
        let flags =
            self.versions.count <= claims.objects.count
            ? self.versions.keys.filter { claims.objects[$0] != nil } : Array(claims.objects.keys)
        return flags.compactMap { flag in
            if self.known[flag] == nil, let (before, after) = self.versions[flag] {
                self.known[flag] = RecipientChange(of: flag, from: before, to: after)
            }
            return self.known[flag]
        }
    }
}
