internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger

/// Finds who added the IDs and rules of a stored segment that keep a flag from somebody, and that another version lacks.
struct SegmentStopSearch: Sendable {
    /// The names of the lists with such entries.
    static let lists = [ObjectFields.excluded, ObjectFields.included, "rules"]

    /// The segment, of which the stored one can be a part.
    let whole: ChangedObject
    /// Whether only flags in the archive use it afterwards.
    let isIdle: Bool
    /// By the name of their list: the entries that must stay, and the last revision that added one.
    private(set) var found: [String: (entries: [Value], revision: Revision)] = [:]
    private let mustStay: @Sendable (ObjectRow) -> Bool
    /// The entries whose origin is not known yet.
    private var open: [String: Set<Value>] = [:]

    /// `nil` if the other version has all exclusions, and all members of a segment for which a flag is off.
    ///
    /// - Parameters:
    ///   - start: the version that the other one replaces, which earlier schedules can have changed.
    ///   - archived: the flags that are in the archive afterwards, from which they can return.
    ///   - mustStay: whether the entries that a change has added must stay.
    init?(
        of key: String,
        in place: EnvironmentID,
        from start: Value,
        to version: Value,
        archived: [FlagKey: Flag],
        _ store: FlagStore,
        mustStay: @escaping @Sendable (ObjectRow) -> Bool
    ) {
        guard let present = store.segment(place, key)?.definition else { return nil }
        let document = present.joined(with: []).document
        for name in Self.lists {
            let lacking = Set(Self.list(name, of: document)).intersection(
                Self.list(name, of: start)
            ).subtracting(
                Self.list(name, of: version)
            )
            self.open[name] = lacking.isEmpty ? nil : lacking
        }
        guard !self.open.isEmpty else { return nil }
        let whole = present.wholeKey
        let live = store.flags(reachedFrom: [.segment(whole)], in: place)
            .filter { archived[$0] == nil }.compactMap { store.flag(place, $0)?.flag }
        let reach = SegmentReach(of: live + archived.values) {
            store.segment(place, $0)?.definition
        }
        if !reach.stopping.contains(whole) {
            self.open = self.open.filter { $0.key == ObjectFields.excluded }
        }
        guard !self.open.isEmpty else { return nil }
        self.whole = ChangedObject(.segment, whole, in: place.environment)
        self.isIdle =
            live.isEmpty && (reach.stopping.contains(whole) || reach.giving.contains(whole))
        self.mustStay = mustStay
    }

    /// The search for some entries that stay in a segment, by the name of their list.
    init(
        for entries: [String: [Value]],
        in whole: ChangedObject,
        mustStay: @escaping @Sendable (ObjectRow) -> Bool
    ) {
        (self.whole, self.isIdle, self.mustStay) = (whole, false, mustStay)
        self.open = entries.mapValues(Set.init)
    }

    /// Adds such entries.
    mutating func add(_ entries: [String: [Value]]) {
        for (name, list) in entries { self.open[name, default: []].formUnion(list) }
    }

    var isOpen: Bool { !self.open.isEmpty }

    /// Takes the next older change of the whole segment.
    mutating func take(_ row: ObjectRow) {
        for (name, entries) in self.open {
            let added = entries.intersection(Self.list(name, of: row.after))
                .subtracting(Self.list(name, of: row.before))
            guard !added.isEmpty else { continue }
            self.open[name] = added.count < entries.count ? entries.subtracting(added) : nil
            // The first entries of a segment are its definition.
            guard row.before != .null, self.mustStay(row) else { continue }
            self.found[name, default: ([], row.revision)].entries += Self.list(name, of: row.after)
                .filter(added.contains)
        }
    }

    /// Leaves the entries that a source has sent to its files.
    mutating func leave(_ sent: SentElements) {
        for (name, found) in self.found {
            let entries = found.entries.filter { !sent.contains($0, in: name) }
            self.found[name] = entries.isEmpty ? nil : (entries, found.revision)
        }
    }

    static func list(_ name: String, of document: Value) -> [Value] {
        document[name].arrayItems ?? []
    }
}

extension SegmentDefinition {
    /// Adds the entries of some searches that it lacks, and returns the last revision for each of their lists.
    mutating func keep(_ searches: [SegmentStopSearch]) -> [String: Revision] {
        guard !searches.isEmpty else { return [:] }
        var revisions: [String: Revision] = [:]
        let document = self.document
        var fields = document.fields
        for (name, all) in Dictionary(grouping: searches.flatMap(\.found), by: \.key) {
            var list = SegmentStopSearch.list(name, of: document)
            var known = Set(list)
            for (_, found) in all {
                let lacking = found.entries.filter { known.insert($0).inserted }
                guard !lacking.isEmpty else { continue }
                list += lacking
                revisions[name] = max(found.revision, revisions[name] ?? .zero)
            }
            fields[name] = .array(list)
        }
        guard let result = try? SegmentDefinition(document: .object(of: fields)) else { return [:] }
        self = result
        return revisions
    }
}
