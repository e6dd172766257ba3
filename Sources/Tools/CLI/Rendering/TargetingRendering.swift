internal import Declarative
internal import FlagStore
internal import Flags

/// Prints the targeting of a flag.
enum TargetingRendering {
    /// Overrides, a row each.
    static func document(_ overrides: [Override]) -> Document {
        let table = Table(
            [
                .words("LEVEL"), .words("SUBJECT"),
                .words("VARIATION"), .words("LOCKED"),
            ],
            rows: overrides.map { override in
                [
                    override.level.rawValue, override.subject, override.variation,
                    FlagRendering.yesNo(override.isLocked),
                ]
            }
        )
        return Document(table: table, json: NamedList("overrides", overrides))
    }

    /// The targeting fields for the table of a flag, except audience and rollout.
    static func rows(_ flag: Flag) -> [(String, String)] {
        let targeting = flag.targeting
        return [
            ("CLIENT SIDE", FlagRendering.yesNo(flag.clientSide)),
            ("TAGS", FlagRendering.list(flag.labels.tags)),
            ("OWNER", flag.labels.owner),
            ("SCHEMA", FlagRendering.json(flag.labels.schema)),
            (
                "PREREQUISITES",
                targeting.prerequisites.map {
                    "\($0.flag)=\($0.variations.joined(separator: ","))"
                }.joined(separator: "; ")
            ),
            ("OVERRIDES", targeting.overrides.map(self.text).joined(separator: "; ")),
            (
                "TARGETS",
                targeting.targets.map(self.text).joined(separator: "; ")
            ),
            (
                "RULES",
                targeting.rules.map { "\($0.id): \(self.text($0))" }.joined(separator: "; ")
            ),
            ("WEIGHTS", self.text(targeting.weights)),
            ("HASHING", targeting.hashing.isEmpty ? "" : targeting.hashing.formula),
            (
                "WEIGHTS HASHING",
                targeting.weightsHashing.isEmpty ? "" : targeting.weightsHashing.formula
            ),
            ("RELEASE", flag.release.map(\.description) ?? ""),
            ("EXPERIMENT", flag.experiment.map(\.description) ?? ""),
        ] + self.others(flag)
    }

    /// Fields that are printed as JSON.
    private static func others(_ flag: Flag) -> [(String, String)] {
        Flag.Field.later.inOrder.filter { ![.phase, .hashing, .weightsHashing].contains($0) }.map {
            field in
            let name = String(field.rawValue.map { $0 == "_" ? " " : $0 })
            return (name.uppercased(), FlagRendering.cell(flag.value(of: field)))
        }
    }

    private static func text(_ override: Override) -> String {
        let subject = override.subject.isEmpty ? "" : "=\(override.subject)"
        let lock = override.isLocked ? " (locked)" : ""
        return "\(override.level.rawValue)\(subject): \(override.variation)\(lock)"
    }

    private static func text(_ target: Target) -> String {
        let attribute = target.attribute.isEmpty ? "" : "\(target.attribute) "
        return "\(target.variation): \(attribute)\(self.shortList(target.values))"
    }

    /// A rule as a sentence: its clauses, and what it gives.
    static func text(_ rule: Rule) -> String {
        let clauses = rule.clauses.map(self.text).joined(separator: " and ")
        let serve =
            switch rule.serve {
            case .variation(let name): name
            case .split(let split):
                self.text(split.weights)
                    + (split.hashing.isEmpty ? "" : " by \(split.hashing.formula)")
            }
        return "\(clauses.isEmpty ? "everybody" : clauses) → \(serve)"
    }

    /// A clause as a sentence.
    static func text(_ clause: Clause) -> String {
        let texts = clause.values.map { PositionRange($0)?.formula ?? FlagRendering.json($0) }
        let parts = [
            clause.isNegated ? "not" : "", clause.attribute, clause.comparison.rawValue,
            self.shortList(texts), clause.isLenient ? "(lenient)" : "",
        ]
        return parts.filter { !$0.isEmpty }.joined(separator: " ")
    }

    private static func text(_ weights: [WeightedVariation]) -> String {
        weights.map { "\($0.variation) \(self.percent($0.weight))" }.joined(separator: ", ")
    }

    private static func percent(_ weight: UInt32) -> String {
        RolloutPercentage(thousandths: weight).map { "\($0) %" } ?? "\(weight)"
    }

    /// The first ten names, and how many there are.
    static func shortList(_ names: [String]) -> String {
        let shown = names.prefix(10).joined(separator: ", ")
        return names.count > 10 ? "\(shown)… (\(names.count))" : shown
    }
}
