/// A flag's targeting made ready for evaluation: immutable and shared between the flag's revisions.
final class CompiledTargeting: Sendable {
    /// Another flag that must give one of some variations.
    struct Requirement: ~Copyable, Sendable {
        let flag: FlagKey
        let variations: TextSet

        init(_ prerequisite: Prerequisite) {
            self.flag = prerequisite.flag
            self.variations = TextSet(prerequisite.variations)
        }
    }

    /// Units that are given a variation one by one.
    struct Listing: ~Copyable, Sendable {
        let reference: AttributeReference
        let units: UnitSet
        let served: Served

        init(_ target: Target, of flag: Flag) {
            self.reference = AttributeReference(target.attribute)
            self.units = UnitSet(target.values)
            self.served = Served(target.variation, of: flag)
        }
    }

    /// Clauses and what those who meet them get.
    struct Branch: ~Copyable, Sendable {
        let clauses: ClauseList
        let distribution: Distribution

        init(_ rule: Rule, of flag: Flag, _ patterns: CompiledPatterns) {
            self.clauses = ClauseList(rule.clauses, patterns)
            self.distribution = Distribution(rule.serve, of: flag)
        }
    }

    let requirements: FixedList<Requirement>
    let overrides: CompiledOverrides?
    let listings: FixedList<Listing>
    let branches: FixedList<Branch>
    let patterns: CompiledPatterns

    /// `nil` when everybody passes it by.
    init?(_ flag: Flag, previous: CompiledTargeting?) {
        let targeting = flag.targeting
        guard
            !targeting.prerequisites.isEmpty || !targeting.overrides.isEmpty
                || !targeting.targets.isEmpty || !targeting.rules.isEmpty
        else { return nil }
        self.requirements = FixedList(targeting.prerequisites) { Requirement($0) }
        self.overrides = CompiledOverrides(flag)
        self.listings = FixedList(targeting.targets) { Listing($0, of: flag) }
        let patterns = CompiledPatterns(
            targeting.rules.lazy.map(\.clauses),
            previous: previous?.patterns
        )
        self.branches = FixedList(targeting.rules) { Branch($0, of: flag, patterns) }
        self.patterns = patterns
    }

    /// Whether what is compiled for `flag` is the same as for `other`.
    static func isSame(for flag: Flag, as other: Flag) -> Bool {
        flag.targeting == other.targeting && flag.variations == other.variations
            && flag.salt.isSame(as: other.salt) && flag.bucketBy.isSame(as: other.bucketBy)
    }
}

extension Distribution {
    fileprivate init(_ serve: Serve, of flag: Flag) {
        switch serve {
        case .variation(let name):
            self.init(single: Served(name, of: flag))
        case .split(let split):
            let unit = split.bucketBy.isEmpty ? flag.bucketBy : split.bucketBy
            self.init(
                split.weights,
                of: flag,
                bucketing: Bucketing(split.hashing, salt: flag.salt, bucketBy: unit)
            )
        }
    }
}
