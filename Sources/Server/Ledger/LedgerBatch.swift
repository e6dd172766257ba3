internal import BanderaUsage
internal import FlagStore
internal import Flags

/// A batch as it will be written: each flag and session once, as it is in the end.
struct LedgerBatch {
    /// A row of history and its id.
    enum History {
        case flag(HistoryRow, id: UInt64)
        indirect case object(ObjectHistoryRow, id: UInt64)
    }

    /// Things that have a table of their own, as they became or that they are gone, in order.
    private(set) var objects: [Effect] = []
    /// Totals, each flag's once, in order of their last change.
    private(set) var totals: [UsageTotals] = []
    /// Every history row, in order.
    private(set) var history: [History] = []
    /// Which rows of `history` leave a flag as it is at the end of the batch, in order.
    private(set) var flags: [Int] = []
    /// Usage and calls, in order, each with the store's clock at its command.
    private(set) var counted: [(effect: Effect, clock: Timestamp)] = []
    /// What was not counted, all in all, at the end of the batch; `nil` when that did not change.
    private(set) var dropped: UInt64?
    /// Sessions that are open at the end of the batch.
    private(set) var sessions: [Session] = []
    /// Sessions that have ended.
    private(set) var endedSessions: [Revision] = []
    /// The ids of rows whose environments were removed later in the batch.
    private var gone: Set<UInt64> = []
    /// For each flag that was deleted or changed without a row, the id of the batch's last row before that.
    private var superseded: [FlagName: UInt64] = [:]
    /// The index in `totals` of the last totals of each flag that still exists.
    private var lastTotals: [FlagName: Int] = [:]
    /// Names to take out of the history before a revision.
    private(set) var erasures: [(person: ErasedPerson, revision: Revision)] = []

    init(_ records: [LedgerRecord]) {
        self.history.reserveCapacity(records.count)
        for index in records.indices {
            var rows = (revision: Revision.zero, count: UInt64(0))
            for effect in records[index].effects {
                self.add(effect, at: records[index].time, &rows)
            }
        }
        self.chooseFlags()
        self.totals = self.lastTotals.values.sorted().map { self.totals[$0] }
        self.chooseSessions(records)
    }

    private mutating func add(_ effect: Effect, at clock: Timestamp, _ rows: inout Rows) {
        switch effect {
        case .flag(let row):
            self.history.append(.flag(row, id: Self.id(row.revision, &rows)))
        case .history(let row):
            self.history.append(.object(row.recorded, id: Self.id(row.revision, &rows)))
        case .totals(let totals):
            self.lastTotals[FlagName(totals.environment, totals.flag)] = self.totals.count
            self.totals.append(totals)
        case .usage, .denied, .reads: self.counted.append((effect, clock))
        // `writeInParts` ends a batch here, and then prunes.
        case .pruning: break
        case .dropped(let count): self.dropped = count
        case .personErased(let person, let revision):
            self.erasures.append((person, revision))
            self.counted.append((effect, clock))
        case .flagErased(let environment, let flag):
            self.objects.append(effect)
            self.superseded[FlagName(environment, flag.key)] = self.history.last?.id
        case .flagDeleted(let environment, let key):
            self.objects.append(effect)
            self.superseded[FlagName(environment, key)] = self.history.last?.id
            self.lastTotals[FlagName(environment, key)] = nil
        case .environmentRemoved(let id):
            self.objects.append(effect)
            self.forget { $0 == id }
        case .organizationRemoved(let id):
            self.objects.append(effect)
            self.forget { $0.organization == id }
            self.history.removeAll { $0.organization == id }
            self.erasures.removeAll { $0.person.organization == id }
        default: self.objects.append(effect)
        }
    }

    /// Forgets the flags and the usage that the batch would write of environments that it has removed.
    private mutating func forget(_ isGone: (EnvironmentID) -> Bool) {
        for case .flag(let change, let id) in self.history where isGone(change.environment) {
            self.gone.insert(id)
        }
        self.lastTotals = self.lastTotals.filter { !isGone($0.key.environment) }
        self.counted = self.counted.map { counted in
            guard case .usage(let rows) = counted.effect else { return counted }
            return (.usage(rows.filter { !isGone($0.environment) }), counted.clock)
        }
    }

    /// The revision of the last row, and the number of its rows; a change set has many revisions.
    private typealias Rows = (revision: Revision, count: UInt64)

    private static func id(_ revision: Revision, _ rows: inout Rows) -> UInt64 {
        if rows.revision != revision { rows = (revision, 0) }
        precondition(
            rows.count < HistoryHeads.rowsPerRevisionMax,
            "revision \(revision) has more than \(HistoryHeads.rowsPerRevisionMax) rows of history"
        )
        defer { rows.count += 1 }
        return HistoryHeads.id(revision, rows.count)
    }

    /// Each row names the revision that it replaces: the rows that nobody names are the last ones.
    private mutating func chooseFlags() {
        let places = self.history.indices.compactMap { FlagPlace(self.history[$0], at: $0) }
        var isReplaced = places.map { $0.isRemoval || self.isOutdated($0) }
        for place in places {
            if let replaced = self.replaced(by: place, among: places) {
                isReplaced[replaced] = true
            }
        }
        self.flags = places.indices.filter { !isReplaced[$0] }.map { places[$0].index }
    }

    /// Whether the row's flag was removed, or changed without a row, later in the batch.
    private func isOutdated(_ place: FlagPlace) -> Bool {
        if self.gone.contains(place.id) { return true }
        guard !self.superseded.isEmpty, case .flag(let row, _) = self.history[place.index],
            let last = self.superseded[FlagName(row.environment, row.after.key)]
        else { return false }
        return place.id <= last
    }

    /// Which of `places` is the previous row of the same flag; `nil` when it is not in the batch.
    private func replaced(by place: FlagPlace, among places: [FlagPlace]) -> Int? {
        guard let previous = place.previous else { return nil }
        var first = 0
        var end = places.count
        while first < end {
            let middle = (first + end) / 2
            if places[middle].revision < previous { first = middle + 1 } else { end = middle }
        }
        while end < places.count, places[end].revision == previous { end += 1 }
        // The flag has a row at its revision. Nearly always, no other flag has one.
        guard end - first > 1 else { return first < end ? first : nil }
        return (first..<end).first {
            self.history[places[$0].index].isOfSameFlag(as: self.history[place.index])
        }
    }

    /// How many rows of usage are in it.
    var usageRows: Int {
        self.counted.reduce(0) { sum, counted in
            if case .usage(let rows) = counted.effect { sum + rows.count } else { sum }
        }
    }

    private mutating func chooseSessions(_ records: [LedgerRecord]) {
        var seen: Set<Revision> = []
        seen.reserveCapacity(records.count)
        // From the end, so that what is seen first is what stays.
        for index in records.indices.reversed() {
            if let id = records[index].session?.id, seen.insert(id).inserted,
                let session = records[index].session
            {
                self.sessions.append(session)
            }
            for id in records[index].expiredSessions where seen.insert(id).inserted {
                self.endedSessions.append(id)
            }
        }
    }
}

extension LedgerBatch.History {
    /// Whose history it is in.
    var organization: String {
        switch self {
        case .flag(let row, _): row.environment.organization
        case .object(let row, _): row.organization
        }
    }

    fileprivate var id: UInt64 {
        switch self {
        case .flag(_, let id), .object(_, let id): id
        }
    }

    fileprivate func isOfSameFlag(as other: Self) -> Bool {
        guard case .flag(let row, _) = self, case .flag(let other, _) = other else { return false }
        return row.after.key == other.after.key && row.environment == other.environment
    }
}

private struct FlagName: Hashable {
    let environment: EnvironmentID
    let key: FlagKey

    init(_ environment: EnvironmentID, _ key: FlagKey) {
        (self.environment, self.key) = (environment, key)
    }
}

/// The numbers of a flag's row, which are cheaper to compare and to copy than the row.
private struct FlagPlace {
    /// Where the row is in the batch's history.
    let index: Int
    let id: UInt64
    let revision: Revision
    /// The flag's revision before the row; `nil` for a new flag.
    let previous: Revision?
    let isRemoval: Bool

    init?(_ row: LedgerBatch.History, at index: Int) {
        guard case .flag(let row, let id) = row else { return nil }
        self.index = index
        self.id = id
        self.revision = row.revision
        self.previous = row.before?.revision
        self.isRemoval = row.action == .remove
    }
}
