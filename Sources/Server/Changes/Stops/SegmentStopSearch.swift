internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger

/// Finds who added the IDs of a stored segment that keep a flag from somebody, and that another version lacks.
struct SegmentStopSearch: Sendable {
    /// The key of the segment, if the stored one is a part of it.
    let wholeKey: String
    /// By the name of their list: the IDs that must stay, and the last revision that added one.
    private(set) var found: [String: (ids: [String], revision: Revision)] = [:]
    private let mustStay: @Sendable (ObjectRow) -> Bool
    /// The IDs whose origin is not known yet.
    private var open: [String: Set<String>] = [:]

    /// `nil` if the other version has all exclusions, and all IDs of a list for which a flag is off.
    ///
    /// - Parameter mustStay: whether the IDs that a change has added must stay.
    init?(
        of key: String,
        in place: EnvironmentID,
        to version: Value,
        _ store: FlagStore,
        mustStay: @escaping @Sendable (ObjectRow) -> Bool
    ) {
        guard let present = store.segment(place, key)?.definition else { return nil }
        (self.wholeKey, self.mustStay) = (present.wholeKey, mustStay)
        // A part also ends when its list becomes short.
        guard version != .null || present.wholeKey != key else { return nil }
        for (name, ids) in ["excluded": present.excluded, "included": present.included] {
            let lacking = Set(ids).subtracting(Self.list(name, of: version))
            guard !lacking.isEmpty,
                name == "excluded" || store.hasStop(forSegment: self.wholeKey, in: place)
            else { continue }
            self.open[name] = lacking
        }
        guard self.isOpen else { return nil }
    }

    var isOpen: Bool { !self.open.isEmpty }

    /// Takes the next older change of the whole segment.
    mutating func take(_ row: ObjectRow) {
        for (name, ids) in self.open {
            let added = ids.intersection(Self.list(name, of: row.after))
                .subtracting(Self.list(name, of: row.before))
            guard !added.isEmpty else { continue }
            self.open[name] = added.count < ids.count ? ids.subtracting(added) : nil
            // The first IDs of a segment are its definition.
            guard row.before != .null, self.mustStay(row) else { continue }
            self.found[name, default: ([], row.revision)].ids += added.sorted()
        }
    }

    private static func list(_ name: String, of document: Value) -> [String] {
        (document[name].arrayItems ?? []).compactMap {
            if case .string(let id) = $0 { id } else { nil }
        }
    }
}

extension SegmentDefinition {
    /// Adds the IDs of some searches that it lacks, and returns the last revision for each of their lists.
    mutating func keep(_ searches: [SegmentStopSearch]) -> [String: Revision] {
        var revisions: [String: Revision] = [:]
        for (name, list) in [("included", \Self.included), ("excluded", \.excluded)] {
            let known = Set(self[keyPath: list])
            for found in searches.compactMap({ $0.found[name] }) {
                let lacking = found.ids.filter { !known.contains($0) }
                guard !lacking.isEmpty else { continue }
                self[keyPath: list] += lacking
                revisions[name] = max(found.revision, revisions[name] ?? .zero)
            }
        }
        return revisions
    }
}

extension FlagStore {
    /// Whether a rule keeps a flag from the members of a segment.
    fileprivate func hasStop(forSegment key: String, in place: EnvironmentID) -> Bool {
        self.flags(reachedFrom: [.segment(key)], in: place).contains { user in
            guard let flag = self.flag(place, user)?.flag else { return false }
            return flag.targeting.rules.contains { rule in
                let isOff = flag.share(of: rule.serve) == .none
                return rule.clauses.contains {
                    $0.comparison == .segment && $0.isNegated != isOff && $0.texts.contains(key)
                }
            }
        }
    }
}
