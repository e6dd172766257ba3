internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging

/// Finds in the history the changes that made the stops which another version of a flag lacks.
struct StopSearch: Sendable {
    /// A stop's name in `ObjectFields`, and the revision that made it.
    typealias Origin = (name: String, revision: Revision)

    private static let fields = [
        Flag.Field.enabled, .status, .overrides, .targets, .rules, .variations, .onVariation,
        .offVariation,
    ].map(\.rawValue)

    let present: Flag
    let other: Flag
    /// The stops that must stay.
    private(set) var found: [FlagStop: Origin] = [:]
    private let mustStay: @Sendable (ObjectRow) -> Bool
    /// The last revisions at which people have asked for stops, which no row shows if the flag had them already.
    private var asked: [FlagStop: Revision] = [:]
    /// Those of `found` that somebody has asked for again.
    private var repeated: Set<FlagStop> = []
    /// The members of the flag before the rows so far.
    private var members: [String: Value]
    /// The stops whose origin is not known yet.
    private var open: [FlagStop: String]
    /// The rows of one change set so far, as one: a set can remove a stop, and add it again.
    private var change: ObjectRow?

    /// `nil` if the other version has all stops.
    ///
    /// - Parameter mustStay: whether the stops that a change has made must stay.
    init?(
        from present: Flag,
        to version: @autoclosure () -> FlagDefinition?,
        mustStay: @escaping @Sendable (ObjectRow) -> Bool
    ) {
        let stops = present.stops
        guard !stops.isEmpty, let other = version().map(Flag.init(unstored:)) else { return nil }
        let kept = other.stops
        self.open = stops.filter { kept[$0.key] == nil }
        guard !self.open.isEmpty else { return nil }
        self.present = present
        self.other = other
        self.mustStay = mustStay
        self.members = present.document.fields
    }

    var isOpen: Bool { !self.open.isEmpty }

    /// Takes the switches that have turned the flag off, before any row.
    mutating func heed(_ sets: [ChangeSet]) {
        for set in sets {
            for stop in set.intent?.stops ?? [] {
                self.asked[stop] = max(set.firstRevision, self.asked[stop] ?? .zero)
            }
        }
    }

    /// The rules among the found stops, each with the revision of its stop.
    var rules: [(rule: Rule, revision: Revision)] {
        self.present.targeting.rules.compactMap { rule in
            let condition = rule.clauses.key
            let origin =
                self.found[.group(condition)] ?? self.found[.rule(name: rule.id, condition)]
            return origin.map { (rule, $0.revision) }
        }
    }

    /// The segments that they name.
    var segments: [(key: String, revision: Revision)] {
        self.rules.flatMap { rule, revision in rule.clauses.segmentKeys.map { ($0, revision) } }
    }

    /// Keeps the rule of a blocklist for the revision that has added to it.
    mutating func keep(_ stop: FlagStop, for revision: Revision) {
        self.found[stop] = (Flag.Field.rules.rawValue, revision)
    }

    /// Leaves the stops of lists that a source has sent to its files.
    mutating func leave(_ sent: SentElements) {
        for row in FlagRanking(self.present).rows {
            for (stop, element) in zip(row.stops, row.elements)
            where self.found[stop] != nil && !self.repeated.contains(stop) && sent.contains(element)
            {
                self.found[stop] = nil
            }
        }
    }

    /// Takes the next older row of the flag.
    mutating func take(_ row: ObjectRow) {
        let whole = self.change?.joined(with: row)
        if whole == nil { self.finish() }
        self.change = whole ?? row
    }

    /// Takes the end of the rows, or of those of one change.
    mutating func finish() {
        guard let row = self.change.take() else { return }
        let changed = row.before.fields.filter { Self.fields.contains($0.key) }
        guard self.isOpen, !changed.isEmpty || row.before == .null else { return }
        self.members.merge(changed) { $1 }
        guard let flag = try? Flag(members: self.members) else {
            self.open = [:]
            return
        }
        let earlier = row.before == .null ? [:] : flag.stops
        // The archive and a rollback have their own ways back, and the first state of a flag is its definition.
        let isChosen =
            row.before != .null && ![.archive, .rollback, .emergencyRollback].contains(row.action)
        // Another off variation changes the side of a list, and the value of nobody in it.
        let editsLists = [Flag.Field.overrides, .targets, .rules].contains {
            changed[$0.rawValue] != nil
        }
        lazy var conditions = self.present.ruleConditions
        for (stop, name) in self.open where earlier[stop] == nil {
            // A narrower version of a named rule turns nobody off.
            if case .rule(let name, let key) = stop,
                let old = flag.targeting.rules.first(where: { $0.id == name }),
                earlier[.rule(name: name, old.clauses.key)] != nil,
                conditions[key]?.implies(old.clauses) == true
            {
                continue
            }
            self.open[stop] = nil
            if let revision = self.asked[stop], revision > row.revision {
                self.found[stop] = (name, revision)
                self.repeated.insert(stop)
            } else if self.mustStay(row), stop.isState ? isChosen : editsLists {
                self.found[stop] = (name, row.revision)
            }
        }
    }
}
