/// Why a clause is not met.
extension Explainer {
    private static let innerSegmentsMax = 16

    /// Names the cause: the value is missing or of another kind, or it simply does not match.
    static func cause(
        of clause: Clause,
        _ context: borrowing EvaluationContext,
        in scope: borrowing some EvaluationScope
    ) -> String {
        guard ClauseOperator.known.contains(clause.comparison) else {
            return "this version does not support the operator"
        }
        if clause.isNegated { return "the condition is negated, and it holds" }
        if clause.comparison == .segment {
            let keys = clause.values.prefix(Self.listedMax).compactMap { value -> String? in
                if case .string(let key) = value { key } else { nil }
            }
            var causes: [String] = []
            for key in keys { causes.append(Self.cause(ofSegment: key, context, in: scope)) }
            return causes.joined(separator: "; ")
        }
        guard let value = AttributeReference(clause.attribute).value(in: context) else {
            return "the context has no \(Self.attribute(clause.attribute))"
        }
        if case .array = value { return "no element of the value matches" }
        if clause.comparison == .isIn,
            let difference = Self.difference(of: value, from: clause.values)
        {
            return "the value looks like one in the list, but its \(difference)"
        }
        if clause.comparison == .position { return Self.cause(ofPosition: value, clause) }
        let compared = clause.converted(attribute: value)
        guard let wanted = Self.kind(wantedBy: clause.converted, than: compared) else {
            return "the value does not match"
        }
        return "the value is \(Self.kind(of: value)), not \(wanted)"
    }

    private static func cause(ofPosition value: Value, _ clause: Clause) -> String {
        guard let unit = value.unitText else {
            return "the value is neither a whole number nor a string that is not empty"
        }
        let buckets = PositionSet(clause.values).buckets(of: unit).prefix(Self.listedMax)
        let percentages = buckets.map { Value.number(Double($0.rawValue) / 1_000).json + " %" }
        return "the value is in no range: its position is \(percentages.joined(separator: ", "))"
    }

    /// How a text that a list does not have differs from one that looks like it; `nil` without such a one.
    static func difference(of value: Value?, from list: some Collection<Value>) -> String? {
        guard case .string(let text) = value else { return nil }
        if !text.utf8.allSatisfy({ $0 < 0x80 }),
            list.contains(where: { $0.looksLike(.string(text)) })
        {
            return "accents are encoded differently"
        }
        let lowercased = text.lowercased()
        let hasOtherCase = list.contains {
            // The cases of a Latin letter differ in one bit, which excludes most texts quickly.
            guard case .string(let other) = $0,
                other.utf8.elementsEqual(text.utf8, by: { $0 | 0x20 == $1 | 0x20 })
            else { return false }
            return other != text && other.lowercased() == lowercased
        }
        return hasOtherCase ? Explanation.caseDiffers : nil
    }

    /// Why a context is not in a segment.
    private static func cause(
        ofSegment key: String,
        _ context: borrowing EvaluationContext,
        in scope: borrowing some EvaluationScope
    ) -> String {
        guard let compiled = scope.compiledSegment(key) else { return "there is no segment \(key)" }
        let segment = compiled.segment.definition
        let name = Self.attribute(segment.attribute)
        let unit = AttributeReference(segment.attribute).value(in: context)
        if let unit, compiled.excluded.contains(unit) {
            return "segment \(key) excludes this \(name)"
        }
        // A long list is in the segments that its rules name.
        var lists = [segment.included]
        for inner in segment.segmentKeys.prefix(Self.innerSegmentsMax) {
            lists.append(scope.compiledSegment(inner)?.segment.definition.included ?? [])
        }
        let difference = Self.difference(of: unit, from: lists.joined().lazy.map { .string($0) })
        let hint = difference.map { ", but one whose \($0)" } ?? ""
        var causes = ["segment \(key) does not list this \(name)\(hint)"]
        for (index, rule) in segment.rules.prefix(Self.listedMax).enumerated() {
            var effort = Effort()
            let unmet = compiled.rules[index].firstUnmet(context, in: scope, depth: 1, &effort)
            guard let unmet else { continue }
            let clause = rule[unmet]
            // One level down is enough to find the cause, and ends whatever names itself in a circle.
            let cause =
                clause.comparison == .segment
                ? "the context is not in the segments that it names"
                : Self.cause(of: clause, context, in: scope)
            causes.append("its rule \(index + 1) fails at clause \(unmet + 1): \(cause)")
        }
        return causes.joined(separator: ", ")
    }

    /// What a clause compares with, when `value` is not of that kind; `nil` when it is.
    private static func kind(wantedBy clause: Clause, than value: Value) -> String? {
        switch clause.comparison {
        case .isIn:
            let kinds = Set(clause.values.map { self.kind(of: $0) })
            let own = self.kind(of: value)
            return kinds.contains(own) ? nil : kinds.sorted().joined(separator: " or ")
        case .numberEqual, .numberLess, .numberLessOrEqual, .numberGreater,
            .numberGreaterOrEqual:
            return value.finiteNumber == nil ? "a number" : nil
        case .before, .after:
            return value.moment == nil ? "a date with time and zone" : nil
        default:
            guard case .string(let text) = value else { return "a string" }
            switch clause.comparison {
            case .versionEqual, .versionLess, .versionLessOrEqual, .versionGreater,
                .versionGreaterOrEqual:
                return SemanticVersion(text) == nil ? "a version such as 1.2.3" : nil
            case .inNetwork:
                return IPAddress(text) == nil ? "an IP address" : nil
            default: return nil
            }
        }
    }

    private static func kind(of value: Value) -> String {
        switch value {
        case .null: "null"
        case .bool: "a Boolean"
        case .number: "a number"
        case .string: "a string"
        case .array: "a list"
        case .object: "an object"
        }
    }
}

extension Explanation {
    /// The words of a cause if a list has the value in another letter case.
    package static let caseDiffers = "letter case differs"
}
