internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The positions of the IDs and rules of a `FlagRanking`.
struct Ranks {
    struct Entry: Hashable {
        let field: String
        let id: String
        let part: Flag.Field
        var isOn: Bool
    }

    private(set) var ids: [Entry: Int] = [:]
    /// Exceptions are known by their condition, because an edit keeps the ID of a rule.
    private var exceptions: [Set<Clause.Key>: Int] = [:]
    private var rules: [String: Int] = [:]

    init(_ rows: [RankedRow]) {
        for (index, row) in rows.enumerated().reversed() {
            for id in row.list?.values ?? [] { self.ids[Entry(id, of: row)] = index }
            guard let rule = row.own?.rule else { continue }
            if row.isException {
                self.exceptions[rule.clauses.key] = index
            } else {
                self.rules[rule.id] = index
            }
        }
    }

    /// The position of a rule, or of the first ID of a list.
    subscript(row: RankedRow) -> Int? {
        guard let rule = row.own?.rule else {
            return row.list?.values.first.flatMap { self.ids[Entry($0, of: row)] }
        }
        return row.isException ? self.exceptions[rule.clauses.key] : self.rules[rule.id]
    }

    /// The part of a row that has no position.
    func lacking(_ row: RankedRow) -> RankedRow? {
        guard row.list != nil else { return self[row] == nil ? row : nil }
        let rest = row.keeping { self.ids[Entry($0, of: row)] == nil }
        return rest.list?.values.isEmpty == true ? nil : rest
    }
}

extension Ranks.Entry {
    init(_ id: String, of row: RankedRow) {
        self.init(field: row.field ?? "", id: id, part: row.part, isOn: row.share > .none)
    }
}
