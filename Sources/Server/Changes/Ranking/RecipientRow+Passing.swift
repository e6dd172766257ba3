internal import Advice
internal import BanderaReleases
internal import Flags

extension RecipientRow {
    /// Whether it is a lock or an override for everybody, which no rule can precede.
    var isImmovable: Bool {
        self.origin == .lock || self.origin == .list && self.group.condition.isEmpty
    }

    /// The row without some of its `singles`; `nil` if none is left.
    func without(_ isRemoved: (RecipientRow) -> Bool) -> RecipientRow? {
        let rest = self.singles.filter { !isRemoved($0) }
        return rest.count > 1
            ? self.listing(rest.map { $0.group.condition[0].values[0] }) : rest.first
    }
}

extension [RecipientRow] {
    /// The rows that give a flag to a group for which another flag has no row in any form.
    func groups(lackingIn flag: Flag) -> [RecipientRow] {
        let rows = flag.recipientRows
        let known = Set((rows + rows.flatMap(\.singles)).map(\.group.condition.key))
        let isKnown = { (row: RecipientRow) in known.contains(row.group.condition.key) }
        return self.filter { !$0.isException && !isKnown($0) }.compactMap { $0.without(isKnown) }
    }

    /// The rows of a flag that can give it to users of some exceptions.
    func passing(_ exceptions: [RecipientRow]) -> [RecipientRow] {
        var open = exceptions.map(\.group.condition)
        var passing: [RecipientRow] = []
        for row in self {
            let condition = row.group.condition
            if row.isException {
                open = open.compactMap { $0.without(condition) }
            } else if open.contains(where: { !$0.excludes(condition) }) {
                passing.append(row)
            }
        }
        return passing
    }
}

extension [Clause] {
    /// The condition without the listed values that another one has; `nil` if that has all its users.
    fileprivate func without(_ other: [Clause]) -> [Clause]? {
        guard !self.implies(other) else { return nil }
        guard let field = self.listedField, other.listedField == field else { return self }
        var rest = self
        rest[0].values.removeAll(where: Set(other[0].values).contains)
        return rest
    }
}
