internal import Flags

/// Reads the clauses and segments of LaunchDarkly.
struct LaunchDarklyRules {
    /// The attribute with the contexts of all kinds but `user`.
    static let otherKinds = "contexts"

    private static let operators: [String: ClauseOperator] = [
        "in": .isIn, "startsWith": .startsWith, "endsWith": .endsWith, "contains": .contains,
        "matches": .matches, "lessThan": .numberLess, "lessThanOrEqual": .numberLessOrEqual,
        "greaterThan": .numberGreater, "greaterThanOrEqual": .numberGreaterOrEqual,
        "before": .before, "after": .after, "semVerEqual": .versionEqual,
        "semVerLessThan": .versionLess, "semVerGreaterThan": .versionGreater,
    ]

    let segments: [String: Part]
    private let known = SourceSegments()

    init(segments: [String: Part]) { self.segments = segments }

    /// The attribute with the key of a kind of context.
    static func key(of kind: String) -> String { self.attribute(["key"], of: kind) }

    /// The attribute that a rollout or a segment's rule goes by.
    static func unit(of part: Part, kind: String) throws -> String {
        let name = try part.text("bucketBy", default: "")
        return name.isEmpty
            ? self.key(of: kind)
            : self.attribute(try self.path(name, kind: kind, at: part), of: kind)
    }

    /// The clauses of a rule.
    func all(of rule: Part) throws -> Condition {
        .all(try rule.list("clauses").map(self.condition))
    }

    func segment(_ key: String, at place: Part) throws -> Condition {
        guard let part = self.segments[key] else {
            throw place.obstacle(.segmentWithoutLists(TextRules.abridged(key)))
        }
        return try self.known.condition(key, at: place) {
            guard try !part.bool("unbounded") else {
                throw part.obstacle(.bigSegment(TextRules.abridged(key)))
            }
            var definition = SegmentDefinition(key: key)
            definition.name = try part.text("name", default: "").fitted(
                to: FlagsLimits.nameBytesMax
            )
            definition.description = try part.text("description", default: "").fittedAsDescription
            definition.included = try part.texts("included").filter { !$0.isEmpty }
            // Inclusion wins in LaunchDarkly, and exclusion in Bandera.
            let included = Set(definition.included.map { Array($0.utf8) })
            let excluded = try part.texts("excluded").filter {
                !$0.isEmpty && !included.contains(Array($0.utf8))
            }
            let (insiders, outsiders) = (
                try Self.listed("includedContexts", part), try Self.listed("excludedContexts", part)
            )
            let rules = Condition.any(
                try part.list("rules").map { try self.rule($0, of: key, part) }
            )
            guard !insiders.isEmpty || !outsiders.isEmpty else {
                definition.excluded = excluded
                return SourceSegment(definition, rules)
            }
            let users = Condition.compare(Flag.targetingKeyName, .isIn, excluded.map(Value.string))
            return SourceSegment(
                definition,
                .any(insiders + [.all([.not(.any(outsiders + [users])), rules])])
            )
        }
    }

    private static func listed(_ name: String, _ segment: Part) throws -> [Condition] {
        try segment.list(name).compactMap { target in
            let keys = try target.texts("values").map(Value.string)
            return keys.isEmpty
                ? nil
                : .compare(self.key(of: try target.text("contextKind", default: "")), .isIn, keys)
        }
    }

    private func rule(_ rule: Part, of key: String, _ segment: Part) throws -> Condition {
        let clauses = try self.all(of: rule)
        guard let weight = try rule.whole("weight") else { return clauses }
        let kind = try rule.text("rolloutContextKind", default: "")
        // Those without the unit come first.
        guard weight > 0 else { return .all([clauses, .not(.exists(Self.key(of: kind)))]) }
        guard weight < Hashing.buckets else { return clauses }
        guard segment["salt"] != nil else { throw rule.obstacle(.onlyInPayload("salt")) }
        let hashing = Hashing(.sha1, prefix: "\(key).\(try segment.text("salt")).")
        let rest = hashing.bucket(at: weight)..<Hashing.buckets
        return .all([
            clauses, .not(.position(try Self.unit(of: rule, kind: kind), hashing, [rest])),
        ])
    }

    private func condition(_ clause: Part) throws -> Condition {
        let (name, isNegated) = (try clause.text("op"), try clause.bool("negate"))
        guard name != "segmentMatch" else {
            let any = Condition.any(
                try clause.texts("values").map { try self.segment($0, at: clause) }
            )
            return isNegated ? .not(any) : any
        }
        guard let comparison = Self.operators[name] else {
            throw clause.obstacle(.operatorUnknown(TextRules.abridged(name)))
        }
        let kind = try clause.text("contextKind", default: "")
        let path = try Self.path(try clause.text("attribute"), kind: kind, at: clause)
        let attribute = path == ["kind"] ? "kind" : Self.attribute(path, of: kind)
        let values = try clause.list("values").map { try $0.value() }
        if path == ["anonymous"], comparison == .isIn {
            // It is false unless it is set.
            let isSet = Condition.compare(attribute, .isIn, [.bool(true)])
            let met = [true, false].filter { values.contains(.bool($0)) != isNegated }
            return .all([.exists(Self.key(of: kind)), .any(met.map { $0 ? isSet : .not(isSet) })])
        }
        let holds = try Self.compare(attribute, comparison, values, at: clause)
        guard isNegated else { return holds }
        guard comparison == .isIn, case .clause(var plain) = holds else {
            // A value of another type meets a negated clause, and a missing one does not.
            return .all([.exists(attribute), .not(holds)])
        }
        plain.isNegated = true
        return .clause(plain)
    }

    /// Leaves out the values that LaunchDarkly cannot use either.
    private static func compare(
        _ attribute: String,
        _ comparison: ClauseOperator,
        _ values: [Value],
        at clause: Part
    ) throws -> Condition {
        let texts = values.compactMap { if case .string(let text) = $0 { text } else { nil } }
        switch comparison {
        case .isIn: return .compare(attribute, .isIn, values.filter { $0 != .null })
        case .matches: return try .matches(attribute, texts, at: clause)
        case .startsWith, .endsWith, .contains:
            return .compare(attribute, comparison, texts.map(Value.string))
        case .before, .after:
            let times = values.filter { value in
                if case .string(let text) = value {
                    text.contains(":") && Timestamp.parse(text) != nil
                } else {
                    value.kind == .number
                }
            }
            // Bandera also reads a date without a time.
            let hasTime = Condition.compare(attribute, .matches, [":|^-?[0-9.]+$"], isLenient: true)
            return .all([.compare(attribute, comparison, times), hasTime])
        case .versionEqual, .versionLess, .versionGreater:
            // Bandera also reads a number, and a leading v.
            let versions = texts.filter { $0.first?.isNumber == true }.map(Value.string)
            return .all([
                .compare(attribute, comparison, versions, isLenient: true),
                .compare(attribute, .matches, ["^[0-9]"]),
            ])
        default: return .compare(attribute, comparison, values.filter { $0.kind == .number })
        }
    }

    /// The names in a reference; it is a path only in rules that name a kind.
    private static func path(_ reference: String, kind: String, at part: Part) throws -> [String] {
        var names = [reference]
        if !kind.isEmpty, reference.hasPrefix("/") {
            let escapes = reference.utf8.split(
                separator: UInt8(ascii: "~"),
                omittingEmptySubsequences: false
            )
            guard escapes.dropFirst().allSatisfy({ "01".utf8.contains($0.first ?? 0) }) else {
                throw part.obstacle(.attributeUnusable(TextRules.abridged(reference)))
            }
            names = reference.dropFirst().split(separator: "/", omittingEmptySubsequences: false)
                .map {
                    $0.replacing("~1", with: "/").replacing("~0", with: "~")
                }.map(String.init)
        }
        let isTaken =
            ["", "user"].contains(kind)
            && [Flag.targetingKeyName, Self.otherKinds].contains(names[0])
        guard !names.contains(""), !isTaken else {
            throw part.obstacle(.attributeUnusable(TextRules.abridged(reference)))
        }
        return names
    }

    private static func attribute(_ path: [String], of kind: String) -> String {
        guard ["", "user"].contains(kind) else {
            return ([Self.otherKinds, kind] + path).attribute
        }
        return path == ["key"] ? Flag.targetingKeyName : path.attribute
    }
}
