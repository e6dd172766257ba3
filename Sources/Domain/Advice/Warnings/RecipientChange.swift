internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

/// A change of who gets a flag, analyzed once for all the sets that wait.
struct RecipientChange {
    let before: Flag
    let after: Flag
    /// The conditions that have another share.
    let keys: Set<Set<Clause.Key>>
    private let shares: FlagShares
    private let lowersGroups: Bool
    private let raisesGroups: Bool
    private let onlyEditsIDs: Bool
    /// The levels of its new exceptions; `nil` stands for groups.
    private let stoppedLevels: Set<OverrideLevel?>

    init(from before: Flag, to after: Flag) {
        let (old, new) = (FlagShares(before), FlagShares(after))
        (self.before, self.after, self.shares) = (before, after, new)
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

    /// Whether it adds an exception that can hold for users to whom a request gives the flag.
    func addsException(against intent: SwitchIntent) -> Bool {
        intent.addsUsers
            && self.stoppedLevels.contains { level in intent.lists.contains { $0.level != level } }
    }

    /// The conditions of a request that its author should know of; `nil` if only the fields of both can tell.
    func conditions(of intent: SwitchIntent) -> [[Clause]]? {
        let reversed = intent.conditions(opposing: self.shares).filter {
            self.keys.contains($0.key)
        }
        guard reversed.isEmpty else { return reversed }
        let runsAgainst = intent.isOn ? intent.addsUsers && self.lowersGroups : self.raisesGroups
        if runsAgainst, !intent.isForEverybody { return intent.conditions }
        return intent.exception == nil && !intent.isForEverybody && self.onlyEditsIDs ? [] : nil
    }

    /// The listed IDs that have one of some conditions.
    func ids(among keys: Set<Set<Clause.Key>>) -> [String] {
        (FlagRanking(self.before).rows + FlagRanking(self.after).rows).flatMap { row in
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

    /// `nil` for an object that is no changed flag.
    mutating func of(_ flag: ChangedObject) -> RecipientChange? {
        if self.known[flag] == nil, let (before, after) = self.versions[flag] {
            self.known[flag] = RecipientChange(from: before, to: after)
        }
        return self.known[flag]
    }
}
