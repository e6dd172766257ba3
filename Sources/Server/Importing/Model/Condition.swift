internal import BanderaPatterns
internal import Flags

/// What a context must meet; unlike a negated clause, `not` also holds if an attribute is missing.
indirect enum Condition {
    case clause(Clause)
    case all([Condition])
    case any([Condition])
    case not(Condition)
    case segment(SourceSegment)
    /// A condition that differs from the source's for the contexts that the phrase names.
    case except(Condition, Phrase)
    /// A condition that admits the first targeting keys of a hashing, also at 0 % and at 100 %.
    case share(Condition, PositionRange)

    static var always: Condition { .all([]) }
    static var never: Condition { .any([]) }

    static func exists(_ attribute: String) -> Condition {
        .clause(Clause(attribute: attribute, .exists))
    }

    /// Holds if the comparison does for any of the values; a list can be empty, or longer than a clause takes.
    static func compare(
        _ attribute: String,
        _ comparison: ClauseOperator,
        _ values: [Value],
        ignoresCase: Bool = false,
        isLenient: Bool = false
    ) -> Condition {
        let clauses = values.chunks(of: FlagsLimits.valuesPerClauseMax).map {
            Condition.clause(
                Clause(
                    attribute: attribute,
                    comparison,
                    $0,
                    ignoresCase: ignoresCase,
                    isLenient: isLenient
                )
            )
        }
        return clauses.count == 1 ? clauses[0] : .any(clauses)
    }

    /// Holds if one of the regular expressions matches; throws for one that not all SDKs can match.
    static func matches(
        _ attribute: String,
        _ patterns: [String],
        ignoresCase: Bool = false,
        isLenient: Bool = false,
        at part: Part
    ) throws -> Condition {
        var compiler = PatternCompiler()
        for pattern in patterns
        where pattern.utf8.count > FlagsLimits.patternBytesMax
            || (try? compiler.program(pattern, ignoresCase: ignoresCase)) == nil
        {
            throw part.obstacle(.patternNotPortable(TextRules.abridged(pattern)))
        }
        let values = patterns.map(Value.string)
        let condition = Self.compare(
            attribute,
            .matches,
            values,
            ignoresCase: ignoresCase,
            isLenient: isLenient
        )
        // Some engines give these classes all of Unicode.
        let classes = ["d", "D", "w", "W", "s", "S", "b", "B"].map { "\\" + $0 }
        let hasClass = patterns.contains { pattern in classes.contains { pattern.contains($0) } }
        return hasClass ? .except(condition, .exceptBeyondASCII(attribute)) : condition
    }

    /// Holds if the unit's bucket is in one of the ranges.
    static func position(_ unit: String, _ hashing: Hashing, _ ranges: [Range<UInt32>]) -> Condition
    {
        let values = ranges.filter { !$0.isEmpty }.map {
            PositionRange(hashing: hashing, from: $0.lowerBound, to: $0.upperBound).document
        }
        return .any(
            values.chunks(of: FlagsLimits.rangesPerClauseMax).map { .compare(unit, .position, $0) }
        )
    }

    /// Whether an operator can compare with a value.
    static func accepts(
        _ comparison: ClauseOperator,
        _ value: Value,
        isLenient: Bool = false
    ) -> Bool {
        var segment = SegmentDefinition(key: "test")
        segment.rules = [[Clause(attribute: "test", comparison, [value], isLenient: isLenient)]]
        return (try? segment.validate()) != nil
    }

    /// Whether a condition without segments holds for a context that has only this attribute.
    func holds(for attribute: String, _ value: Value) -> Bool {
        switch self {
        case .all(let conditions): return conditions.allSatisfy { $0.holds(for: attribute, value) }
        case .any(let conditions): return conditions.contains { $0.holds(for: attribute, value) }
        case .not(let inner): return !inner.holds(for: attribute, value)
        case .except(let inner, _), .share(let inner, _): return inner.holds(for: attribute, value)
        case .segment: return false
        case .clause(var clause):
            let fields =
                clause.attribute == attribute && value != .null
                ? [Value.Field(name: "test", value: value)] : []
            clause.attribute = "test"
            var definition = FlagDefinition(key: FlagKey("test"), enabled: true, status: .active)
            definition.targeting.rules = [
                Rule(id: "test", clauses: [clause], serve: .variation("on"))
            ]
            let time = Timestamp(milliseconds: 0)
            let flag = Flag(
                creating: (try? definition.validated()) ?? definition,
                time: time,
                actor: "",
                revision: .zero
            )
            let ruleset = Ruleset(
                environment: EnvironmentID(organization: "", environment: ""),
                flags: [flag]
            )
            return ruleset.evaluate(
                flag.key,
                EvaluationContext(targetingKey: "", attributes: fields),
                now: time
            ).variation == "on"
        }
    }

    /// Holds if the attribute is something that percentages can go by.
    static func hasUnit(_ unit: String, _ hashing: Hashing) -> Condition {
        unit == Flag.targetingKeyName || unit.hasSuffix("/key")
            ? .exists(unit) : .position(unit, hashing, [0..<Hashing.buckets])
    }
}

/// A segment of the source, which keeps its key.
final class SourceSegment {
    /// Without rules.
    let definition: SegmentDefinition
    /// What the units that are not listed must meet.
    let condition: Condition

    init(_ definition: SegmentDefinition, _ condition: Condition) {
        self.definition = definition
        self.condition = condition
    }
}

/// Reads each of the source's segments once, and finds cycles among them.
final class SourceSegments {
    private var known: [String: Result<Condition, any Error>] = [:]
    private var path: [String] = []

    func condition(
        _ name: String,
        at part: Part,
        read: () throws -> SourceSegment
    ) throws -> Condition {
        if let result = self.known[name] { return try result.get() }
        let names = { (self.path + [name]).map(TextRules.abridged).joined(separator: " → ") }
        guard !self.path.contains(name) else { throw part.obstacle(.segmentCycle(names())) }
        guard self.path.count < FlagsLimits.segmentDepthMax else {
            throw part.obstacle(.segmentsTooDeep(names()))
        }
        self.path.append(name)
        let result = Result { Condition.segment(try read()) }
        self.path.removeLast()
        // One that is too deep from here need not be so by itself.
        if (try? result.get()) != nil || self.path.isEmpty { self.known[name] = result }
        return try result.get()
    }
}

extension Hashing {
    static let buckets = WeightedVariation.total

    init(
        _ algorithm: Algorithm,
        prefix: String = "",
        suffix: String = "",
        seed: UInt32 = 0,
        positions: Int = 0
    ) {
        self.init(
            algorithm: algorithm.rawValue,
            prefix: prefix,
            suffix: suffix,
            seed: seed,
            positions: UInt32(clamping: positions)
        )
    }

    /// The first bucket of a position, so that exactly the earlier positions are below it.
    func bucket(at position: Int) -> UInt32 {
        let count = Int(self.positionCount)
        return UInt32(min(max(0, position), count) * Int(Self.buckets) / count)
    }
}

extension Array {
    func chunks(of size: Int) -> [[Element]] {
        stride(from: 0, to: self.count, by: size).map { Array(self[$0...].prefix(size)) }
    }
}
