package import Flags

/// The users who meet a condition, and the share of them who get a flag.
package struct UserGroup: Hashable, Sendable {
    /// Empty for everybody.
    package var condition: [Clause]
    package var share: RolloutPercentage

    package init(_ condition: [Clause], at share: RolloutPercentage) {
        (self.condition, self.share) = (condition, share)
    }

    /// Whether it includes everybody whom another group includes.
    package func covers(_ other: UserGroup) -> Bool {
        self.share >= other.share && other.condition.implies(self.condition)
    }

    /// Whether one of some groups includes all its users, and more.
    package func isInside(_ groups: [UserGroup]) -> Bool {
        groups.contains { $0.covers(self) && !self.covers($0) }
    }

    /// Both groups as one; `nil` unless they have one share, and differ in one list.
    package func joined(with other: UserGroup) -> UserGroup? {
        let own = self.condition.indices.filter { !other.condition.contains(self.condition[$0]) }
        let theirs = other.condition.filter { !self.condition.contains($0) }
        guard self.share == other.share, own.count == 1, theirs.count == 1,
            let field = theirs[0].listedField, self.condition[own[0]].listedField == field
        else { return nil }
        var both = self
        let known = Set(self.condition[own[0]].values)
        both.condition[own[0]].values += theirs[0].values.filter { !known.contains($0) }
        return both
    }
}

/// Relations between conditions, as far as their form shows them.
extension [Clause] {
    /// Longer conditions count as unrelated, which bounds the work.
    private static let comparedMax = 10

    /// A value that is equal for conditions that differ only in the order of their clauses and values.
    package var key: Set<Clause.Key> { Set(self.map(Clause.Key.init)) }

    /// Whether all its users meet another condition.
    package func implies(_ other: [Clause]) -> Bool {
        other.count <= Self.comparedMax
            ? other.allSatisfy { wider in self.contains { $0.implies(wider) } } : self == other
    }

    package func isSame(as other: [Clause]) -> Bool { self.key == other.key }

    /// Whether no user meets both.
    package func excludes(_ other: [Clause]) -> Bool {
        self.prefix(Self.comparedMax).contains { own in
            other.prefix(Self.comparedMax).contains {
                $0.attribute == own.attribute && $0.listedField != nil && own.listedField != nil
                    && Set(own.values).isDisjoint(with: $0.values)
            }
        }
    }

    /// The field, if the condition is only a list of its values.
    package var listedField: String? { self.count == 1 ? self[0].listedField : nil }

    /// The lists that an audience can hold, and the other clauses.
    package var audienceAndRest: (audience: Audience, rest: [Clause]) {
        var (audience, rest) = (Audience(), self)
        for (attribute, list) in Audience.fields {
            guard let index = rest.firstIndex(where: { $0.listedField == attribute }),
                rest[index].values.count <= FlagsLimits.audienceEntriesMax
            else { continue }
            audience[keyPath: list] = rest.remove(at: index).texts
        }
        return (audience, rest)
    }
}

extension Clause {
    /// A clause without the order of its values.
    package struct Key: Hashable, Sendable {
        private var form: Clause
        private let values: Set<Value>

        fileprivate init(_ clause: Clause) {
            (self.form, self.values) = (clause, Set(clause.values))
            self.form.values = []
        }
    }

    /// The field of a context, such as `plan`, if the clause is a plain list of its values.
    package var listedField: String? {
        let isList =
            self.comparison == .isIn && !self.isNegated && !self.ignoresCase && !self.isLenient
            && EvaluationContext.fieldNames.contains(self.attribute)
            && self.values.allSatisfy { $0.kind == .string && $0 != .string("") }
        return isList ? self.attribute : nil
    }

    fileprivate func implies(_ wider: Clause) -> Bool {
        guard self.attribute == wider.attribute, self.comparison == wider.comparison,
            self.isNegated == wider.isNegated, self.ignoresCase == wider.ignoresCase,
            self.isLenient == wider.isLenient
        else { return false }
        let (few, many) = self.isNegated ? (wider.values, self.values) : (self.values, wider.values)
        return few == many || few.count <= many.count && Set(few).isSubset(of: many)
    }
}
