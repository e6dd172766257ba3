internal import Advice
internal import Declarative
internal import Flags

/// Writes the steps of a flag as rules, and its last ones as the flag's own rollout, which releases move.
struct RuleWriter {
    private(set) var definition: FlagDefinition
    private var rules: [Rule] = []
    private var ids: Set<String> = []

    init(_ flag: SourceFlag, _ writer: inout ClauseWriter) throws {
        self.definition = flag.definition
        var steps = flag.steps
        var last = steps.removeLast()
        var rest = try steps.compactMap { step in
            try writer.clauses(step.condition).map { (step, $0) }
        }
        // What always holds at the end is what everybody else gets.
        while let (step, clauses) = rest.last, clauses.isEmpty, Self.isFinal(step.outcome) {
            last = step
            rest.removeLast()
            // A limited rollout is that of this step, not of an earlier one.
            if flag.rollout != nil { break }
        }
        if let (step, clauses) = rest.last, let division = self.rollout(step, clauses, before: last)
        {
            last = SourceFlag.Step(id: step.id, condition: .always, outcome: .division(division))
            rest.removeLast()
        }
        for (step, clauses) in rest { try self.add(step, clauses, &writer) }
        try self.finish(with: last, &writer)
        self.definition.targeting.rules = self.rules
        if let share = flag.rollout {
            self.definition.rollout = RolloutPercentage(thousandths: share.to) ?? .all
            if share.to > 0 { self.definition.targeting.hashing = share.hashing }
        }
        if self.definition.targeting.hashing.isEmpty {
            self.definition.targeting.hashing = flag.hashing
        }
    }

    private static func isFinal(_ outcome: SourceFlag.Outcome) -> Bool {
        if case .division(let division) = outcome { division.withoutUnit != nil } else { true }
    }

    /// The step as a division, if it only gives a variation to the first share of the users.
    private func rollout(
        _ step: SourceFlag.Step,
        _ clauses: [Clause],
        before last: SourceFlag.Step
    ) -> SourceFlag.Division? {
        let off = self.definition.offVariation
        guard case .variation(off) = last.outcome, case .variation(let on) = step.outcome,
            on != off,
            clauses.count == 1, let range = Self.firstShare(clauses[0])
        else { return nil }
        let positions = Int(range.hashing.positionCount)
        return SourceFlag.Division(
            unit: Flag.targetingKeyName,
            hashing: range.hashing,
            ends: [(on, Int(range.to) * positions / Int(Hashing.buckets)), (off, positions)],
            withoutUnit: off
        )
    }

    /// The range of a clause that admits the users up to some bucket.
    private static func firstShare(_ clause: Clause) -> PositionRange? {
        guard clause.comparison == .position, !clause.isNegated, clause.values.count == 1,
            clause.attribute == Flag.targetingKeyName, let range = PositionRange(clause.values[0]),
            range.from == 0, Hashing.buckets.isMultiple(of: range.hashing.positionCount)
        else { return nil }
        return range
    }

    private mutating func add(
        _ step: SourceFlag.Step,
        _ clauses: [Clause],
        _ writer: inout ClauseWriter
    ) throws {
        switch step.outcome {
        case .variation(let name): try self.append(step, clauses, .variation(name))
        case .division(let division):
            let clauses = try self.addRuleWithoutUnit(step, clauses, division, &writer)
            if let weights = Self.weights(division) {
                let split = Split(
                    weights: weights,
                    bucketBy: division.unit,
                    hashing: division.hashing
                )
                return try self.append(step, clauses, .split(split))
            }
            // A split names each variation once.
            for (name, buckets) in division.ranges {
                let share = try writer.clauses(
                    .position(division.unit, division.hashing, [buckets])
                )
                if let share { try self.append(step, clauses + share, .variation(name)) }
            }
        }
    }

    /// Sees to the contexts without the unit, which would get an error; returns the clauses for the others.
    private mutating func addRuleWithoutUnit(
        _ step: SourceFlag.Step,
        _ clauses: [Clause],
        _ division: SourceFlag.Division,
        _ writer: inout ClauseWriter
    ) throws -> [Clause] {
        writer.note(attribute: division.unit)
        let isRequired = clauses.contains {
            $0.attribute == division.unit && $0.comparison == .position && !$0.isNegated
        }
        guard !isRequired else { return clauses }
        let hasUnit = Condition.hasUnit(division.unit, division.hashing)
        guard let name = division.withoutUnit else {
            return clauses + (try writer.clauses(hasUnit) ?? [])
        }
        let served = division.ranges.filter { !$0.buckets.isEmpty }.map(\.variation)
        if served != [name] || Self.weights(division) == nil {
            var step = step
            step.id += Rule.withoutUnitSuffix
            step.description = "Contexts without \(division.unit)".fittedAsDescription
            try self.append(
                step,
                clauses + (try writer.clauses(.not(hasUnit)) ?? []),
                .variation(name)
            )
        }
        return clauses
    }

    private static func weights(_ division: SourceFlag.Division) -> [WeightedVariation]? {
        let weights = division.ranges.map {
            WeightedVariation(variation: $0.variation, weight: UInt32($0.buckets.count))
        }
        return Set(weights.map(\.variation)).count == weights.count ? weights : nil
    }

    private mutating func finish(with step: SourceFlag.Step, _ writer: inout ClauseWriter) throws {
        let off = self.definition.offVariation
        self.definition.onVariation =
            self.definition.variations.first { $0.name != off }?.name ?? off
        // A release then begins with the users whom the last percentage admits.
        let share = self.rules.flatMap(\.clauses).compactMap(Self.firstShare).last
        self.definition.targeting.hashing = share?.hashing ?? Hashing()
        switch step.outcome {
        case .variation(off): break
        case .variation(let name):
            (self.definition.onVariation, self.definition.rollout) = (name, .all)
        case .division(let division):
            // The attribute of a flag's own rollout cannot be changed by a later import.
            guard division.unit == Flag.targetingKeyName, let weights = Self.weights(division)
            else {
                return try self.add(step, [], &writer)
            }
            _ = try self.addRuleWithoutUnit(step, [], division, &writer)
            if weights.count == 2, weights[1].variation == off {
                self.definition.onVariation = weights[0].variation
                self.definition.rollout = RolloutPercentage(thousandths: weights[0].weight) ?? .all
                self.definition.targeting.hashing = division.hashing
            } else {
                self.definition.rollout = .all
                self.definition.targeting.weights = weights
                self.definition.targeting.weightsHashing = division.hashing
                self.definition.targeting.hashing = Hashing()
            }
        }
    }

    private mutating func append(
        _ step: SourceFlag.Step,
        _ clauses: [Clause],
        _ serve: Serve
    ) throws {
        guard self.rules.count < FlagsLimits.rulesPerFlagMax else {
            throw Obstacle(reason: .tooManyRules(FlagsLimits.rulesPerFlagMax))
        }
        let slug =
            step.id.utf8.allSatisfy(TextRules.Alphabet.identifier.has) && step.id.utf8.count <= 100
            ? step.id : step.id.slug(in: .identifier)
        let base = slug.isEmpty ? "rule" : slug
        var (id, number) = (base, 1)
        while !self.ids.insert(id).inserted {
            number += 1
            id = "\(base)-\(number)"
        }
        self.rules.append(
            Rule(id: id, description: step.description, clauses: clauses, serve: serve)
        )
    }
}
