internal import BanderaReleases
internal import Flags

/// The IDs and own rules of a flag one by one, in whichever form it stores them.
struct RankedElements {
    enum Key: Hashable {
        case override(field: String, id: String)
        case target(field: String, id: String)
        case rule(String)
    }

    /// The users of an element, and their result.
    struct Content: Hashable {
        /// Empty for an ID, which its key names.
        var clauses: [Clause] = []
        let serve: Serve
    }

    let ranking: FlagRanking
    private(set) var contents: [Key: Content] = [:]
    /// The row of each element.
    private(set) var positions: [Key: Int] = [:]
    /// Whether two elements have one key, so that an edit of it would be unclear.
    private(set) var isAmbiguous = false

    init(_ flag: Flag) {
        self.ranking = FlagRanking(flag)
        for (index, row) in self.ranking.rows.enumerated().reversed() {
            for key in row.keys {
                self.contents[key] = row.content
                if self.positions.updateValue(index, forKey: key) != nil { self.isAmbiguous = true }
            }
        }
    }

    /// The row of an element, if it has some content.
    func position(of key: Key, as content: Content) -> Int? {
        self.contents[key] == content ? self.positions[key] : nil
    }

    func row(of key: Key) -> RankedRow? { self.positions[key].map { self.ranking.rows[$0] } }

    /// Whether its rows are in the order of some others wherever that decides a value.
    func keepsOrder(of rows: [RankedRow]) -> Bool {
        var first: [[String]: Int] = [:]
        for (index, row) in self.ranking.rows.enumerated().reversed() {
            for name in row.names { first[name] = index }
        }
        // Only the first row that lists an ID decides for it.
        var seen: Set<[String]> = []
        let deciding = rows.map { row in
            let first = row.ids.filter { seen.insert([row.field ?? "", $0]).inserted }
            return row.list == nil ? row : row.keeping(first.contains)
        }
        var spans: [ClosedRange<Int>?] = []
        for row in deciding {
            let positions = row.names.compactMap { first[$0] }.sorted()
            guard positions.count == row.names.count else { return false }
            spans.append(positions.last.map { positions[0]...$0 })
        }
        return deciding.indices.allSatisfy { second in
            !(0..<second).contains {
                guard let earlier = spans[$0], let later = spans[second] else { return false }
                return earlier.upperBound > later.lowerBound
                    && deciding[$0].conflicts(with: deciding[second])
            }
        }
    }
}

extension RankedRow {
    var keys: [RankedElements.Key] { self.list?.values.map(self.key) ?? [self.key("")] }

    var content: RankedElements.Content {
        self.own.map { RankedElements.Content(clauses: $0.rule.clauses, serve: $0.rule.serve) }
            ?? RankedElements.Content(serve: .variation(self.variation ?? ""))
    }

    /// The key of an ID of a list; a rule has one key.
    func key(_ id: String) -> RankedElements.Key {
        guard let field = self.list?.field else { return .rule(self.own?.rule.id ?? "") }
        return self.form == .target
            ? .target(field: field, id: id) : .override(field: field, id: id)
    }

    /// Whether whoever knows a stop can name its users to get the flag anyway: single users, and companies before their plan.
    func goesBefore(_ stop: RankedRow) -> Bool {
        guard self.field != stop.field, stop.field != Flag.targetingKeyName else { return false }
        guard self.level == .company else { return self.level == .user }
        return stop.field == "plan" || self.form == .override && stop.listed["company"] == nil
    }

    /// Its elements, in whichever form they are stored.
    fileprivate var names: [[String]] { self.own.map { [[$0.rule.id]] } ?? self.listings }
}
