internal import BanderaCrypto
internal import FlagStore
internal import Flags

/// Writes conditions as clauses, with helper segments for "or" and "not".
struct ClauseWriter {
    private struct Written {
        let definition: SegmentDefinition
        let exceptions: [Phrase]
    }

    /// Whether the source's contexts have only strings, so that the built-in fields lose nothing.
    private let hasOnlyStrings: Bool
    private let budget: WorkBudget
    private var segments: [String: Written] = [:]
    /// The contexts for which the clauses since the last reset differ from the source.
    var exceptions: [Phrase] = []

    init(hasOnlyStrings: Bool, _ budget: WorkBudget) {
        (self.hasOnlyStrings, self.budget) = (hasOnlyStrings, budget)
    }

    func segment(_ key: String) -> SegmentDefinition? { self.segments[key]?.definition }

    /// The clauses that must all be met; `nil` if the condition never holds.
    mutating func clauses(_ condition: Condition) throws -> [Clause]? {
        try self.budget.spend(1)
        switch condition {
        case .clause(let clause):
            try self.budget.spend(clause.sizeInBytes / 8)
            self.note(attribute: clause.attribute)
            return [clause]
        case .except(let inner, let contexts):
            self.exceptions.append(contexts)
            return try self.clauses(inner)
        case .share(let inner, _): return try self.clauses(inner)
        case .segment(let segment): return [try self.add(segment)]
        case .all(let conditions):
            let parts = try conditions.map { try self.clauses($0) }
            return parts.contains(nil) ? nil : parts.flatMap { $0 ?? [] }
        case .any:
            let rules = try self.alternatives(condition)
            if rules.count <= 1 || rules.contains([]) {
                return rules.contains([]) ? [] : rules.first
            }
            guard
                rules.allSatisfy({
                    $0.count == 1 && $0[0].comparison == .segment && !$0[0].isNegated
                })
            else { return [try self.helper(rules)] }
            return [Clause(attribute: "", .segment, rules.flatMap { $0[0].values })]
        case .not(.not(let inner)): return try self.clauses(inner)
        case .not(let inner):
            guard let clauses = try self.clauses(inner) else { return [] }
            guard !clauses.isEmpty else { return nil }
            // Only these two always decide.
            let decides = clauses.count == 1 && [.segment, .exists].contains(clauses[0].comparison)
            var clause = decides ? clauses[0] : try self.helper([clauses])
            clause.isNegated.toggle()
            return [clause]
        }
    }

    /// Notes that a rule reads an attribute.
    mutating func note(attribute: String) {
        let root =
            attribute.hasPrefix("/")
            ? String(attribute.dropFirst().prefix { $0 != "/" }) : attribute
        if !self.hasOnlyStrings, root != Flag.targetingKeyName,
            EvaluationContext.fieldNames.contains(root)
        {
            self.exceptions.append(.exceptOtherField(root))
        }
    }

    private mutating func alternatives(_ condition: Condition) throws -> [[Clause]] {
        guard case .any(let conditions) = condition else {
            return try self.clauses(condition).map { [$0] } ?? []
        }
        return try conditions.flatMap { try self.alternatives($0) }
    }

    private mutating func add(_ segment: SourceSegment) throws -> Clause {
        var definition = segment.definition
        if let written = self.segments[definition.key] {
            try self.budget.spend(written.exceptions.count)
            self.exceptions += written.exceptions
            return Clause(attribute: "", .segment, [.string(definition.key)])
        }
        let start = self.exceptions.count
        definition.rules = try self.alternatives(segment.condition)
        if definition.rules.contains([]) {
            // A rule of a segment needs a clause.
            definition.rules = [false, true].map {
                [Clause(attribute: Flag.targetingKeyName, .exists, isNegated: $0)]
            }
        }
        return try self.store(definition, exceptions: self.exceptions[start...].withoutRepeats)
    }

    /// A segment of the contexts that meet one of the rules; equal ones are shared.
    private mutating func helper(_ rules: [[Clause]]) throws -> Clause {
        var definition = SegmentDefinition(key: "")
        definition.rules = rules
        let words = rules.prefix(8).map { $0.prefix(8).map(self.words).joined(separator: " & ") }
        let digest = SHA256.hex(Array(definition.document.json.utf8)).prefix(12)
        let subject = rules[0][0].attribute.slug(in: .identifier)
        definition.key = "\(subject.isEmpty ? "segments" : subject)-\(digest)"
        definition.name = words.joined(separator: " | ").fitted(to: FlagsLimits.nameBytesMax)
        return try self.store(definition, exceptions: [])
    }

    private mutating func store(
        _ definition: SegmentDefinition,
        exceptions: [Phrase]
    ) throws -> Clause {
        if self.segments[definition.key] == nil {
            var (definition, exceptions) = (definition, exceptions)
            if (try? definition.divided()) == nil, let exception = definition.listUnitsOfRules() {
                exceptions.append(exception)
                self.exceptions.append(exception)
            }
            do throws(FlagsError) {
                _ = try definition.divided()
                try definition.checkPatterns()
                try definition.checkDependencies(self.segment)
            } catch {
                throw Obstacle(
                    reason: .inSourceSegment(TextRules.abridged(definition.key), error.phrase)
                )
            }
            self.segments[definition.key] = Written(definition: definition, exceptions: exceptions)
        }
        return Clause(attribute: "", .segment, [.string(definition.key)])
    }

    /// A clause as the name of a helper says it, such as `country in CO, MX`.
    private func words(_ clause: Clause) -> String {
        let values = clause.values.prefix(4).map { value in
            if case .string(let text) = value {
                text
            } else {
                PositionRange(value)?.formula ?? value.json
            }
        }
        let list =
            values.joined(separator: ", ") + (clause.values.count > values.count ? ", …" : "")
        return [clause.attribute, clause.isNegated ? "not" : "", clause.comparison.rawValue, list]
            .filter { !$0.isEmpty }.joined(separator: " ")
    }
}

extension SegmentDefinition {
    /// Moves the IDs that its rules list to `included`, which has room for more.
    ///
    /// - Returns: the contexts that then match too; `nil` if there are none.
    fileprivate mutating func listUnitsOfRules() -> Phrase? {
        let isList = { (rule: [Clause]) in
            rule.count == 1 && rule[0].comparison == .isIn && !rule[0].isNegated
                && !rule[0].ignoresCase && rule[0].values.allSatisfy { $0.unitText != nil }
        }
        guard self.included.isEmpty, self.excluded.isEmpty,
            let name = self.rules.filter(isList).max(by: { $0[0].values.count < $1[0].values.count }
            )?[0].attribute
        else { return nil }
        let isMoved = { (rule: [Clause]) in isList(rule) && rule[0].attribute == name }
        let clauses = self.rules.filter(isMoved).joined()
        self.attribute = name == Flag.targetingKeyName ? "" : name
        self.included = clauses.flatMap(\.values).compactMap(\.unitText)
        self.rules.removeAll(where: isMoved)
        // A list takes a number for its digits.
        let isExact =
            clauses.allSatisfy(\.isLenient) || !self.included.contains { Int64($0) != nil }
        return isExact ? nil : .exceptOtherTypeOfID(name)
    }
}

extension Sequence<Phrase> {
    var withoutRepeats: [Phrase] {
        var seen: Set<Phrase> = []
        return self.filter { seen.insert($0).inserted }
    }
}
