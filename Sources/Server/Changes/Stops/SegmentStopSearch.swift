internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger

/// Finds who added the IDs and rules of a stored segment that keep a flag from somebody, and that another version lacks.
struct SegmentStopSearch: Sendable {
    /// The key of the segment, if the stored one is a part of it.
    let wholeKey: String
    /// Whether the whole segment ends.
    let isPruned: Bool
    /// By the name of their list: the entries that must stay, and the last revision that added one.
    private(set) var found: [String: (entries: [Value], revision: Revision)] = [:]
    private let mustStay: @Sendable (ObjectRow) -> Bool
    /// The entries whose origin is not known yet.
    private var open: [String: Set<Value>] = [:]

    /// `nil` if the other version has all exclusions, and all members of a segment for which a flag is off.
    ///
    /// - Parameters:
    ///   - removed: the objects that end with that version.
    ///   - mustStay: whether the entries that a change has added must stay.
    init?(
        of key: String,
        in place: EnvironmentID,
        to version: Value,
        removing removed: Set<ChangedObject>,
        _ store: FlagStore,
        mustStay: @escaping @Sendable (ObjectRow) -> Bool
    ) {
        guard let present = store.segment(place, key)?.definition else { return nil }
        (self.wholeKey, self.mustStay) = (present.wholeKey, mustStay)
        // A part also ends when its list becomes short.
        let isPruned = removed.contains(
            ChangedObject(.segment, present.wholeKey, in: place.environment)
        )
        self.isPruned = isPruned
        lazy var flags = store.flags(reachedFrom: [.segment(present.wholeKey)], in: place)
            .compactMap { store.flag(place, $0)?.flag }
            .filter {
                let object = ChangedObject(.flag, $0.key.rawValue, in: place.environment)
                return !isPruned || !$0.isArchived && !removed.contains(object)
            }
        guard !isPruned || !flags.isEmpty else { return nil }
        let document = present.joined(with: []).document
        for name in ["excluded", "included", "rules"] {
            let lacking = Set(Self.list(name, of: document)).subtracting(
                Self.list(name, of: version)
            )
            guard !lacking.isEmpty,
                name == "excluded"
                    || store.hasStop(forSegment: self.wholeKey, among: flags, in: place)
            else { continue }
            self.open[name] = lacking
        }
        guard self.isOpen else { return nil }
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

    fileprivate static func list(_ name: String, of document: Value) -> [Value] {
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

extension FlagStore {
    /// Whether a rule keeps a flag from the members of a segment, directly or through other segments.
    fileprivate func hasStop(
        forSegment key: String,
        among flags: [Flag],
        in place: EnvironmentID
    ) -> Bool {
        var open = flags.flatMap { flag in
            flag.targeting.rules.map { ($0.clauses, flag.share(of: $0.serve) == .none) }
        }
        // The segments whose members are stopped, and the others.
        var reached: [Bool: Set<String>] = [:]
        while let (clauses, isOff) = open.popLast() {
            for clause in clauses where clause.comparison == .segment {
                let stops = clause.isNegated != isOff
                for name in clause.texts where reached[stops, default: []].insert(name).inserted {
                    let rules = self.segment(place, name)?.definition.rules ?? []
                    open += rules.map { ($0, stops) }
                }
            }
        }
        return reached[true]?.contains(key) == true
    }
}
