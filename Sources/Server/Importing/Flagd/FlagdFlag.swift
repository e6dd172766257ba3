internal import Declarative
internal import Flags

/// Reads one flag of flagd: the part of its targeting that chooses a variant.
struct FlagdFlag {
    private(set) var flag: SourceFlag
    private let key: String
    private let rules: FlagdRules
    private let generation: Int
    private let fallback: String
    /// The variations, by the names of the variants.
    private var variations: [String: String] = [:]

    init(_ key: String, _ part: Part, _ rules: FlagdRules, generation: Int) throws {
        (self.key, self.rules, self.generation, self.flag) = (
            key, rules, generation, SourceFlag(key)
        )
        self.fallback = try part.text("defaultVariant", default: "")
        let (state, targeting) = (
            try part.text("state"),
            part["targeting"].flatMap { $0.members?.isEmpty == true ? nil : $0 }
        )
        guard ["ENABLED", "DISABLED"].contains(state) else {
            throw part.obstacle(.memberOfOtherType("state"))
        }
        guard state == "ENABLED", !self.fallback.isEmpty || targeting != nil else {
            throw Obstacle(reason: .onlyDefaultInCode, isHarmless: true)
        }
        for (name, value) in try part.object("variants") {
            self.variations[name] = try self.flag.addVariation(try value.value(), named: name)
        }
        let metadata = part["metadata"]
        self.flag.describe(
            metadata?["description"]?.string ?? "",
            owner: metadata?["owner"]?.string ?? ""
        )
        // A rollback serves it.
        let all = self.flag.definition.variations
        let negative = all.filter { $0.value == .bool(false) }.map(\.name)
        let own = self.variations[self.fallback]
        let named = self.flag.definition.variationNamedOff?.name ?? own
        self.flag.definition.offVariation =
            negative.first { $0 == own } ?? negative.first ?? named ?? all.last?.name ?? ""
        try self.choose(targeting, if: [], at: part, depth: 0)
    }

    /// Adds steps that decide for every context that meets the conditions.
    private mutating func choose(
        _ part: Part?,
        if conditions: [Condition],
        at place: Part,
        depth: Int
    ) throws {
        let id = "rule-\(self.flag.steps.count + 1)"
        guard let part, part.scalar == nil else {
            return try self.flag.add(
                id,
                if: .all(conditions),
                .variation(try self.variation(part, at: place))
            )
        }
        let (name, arguments) = try part.operation()
        switch name {
        case "$ref":
            guard depth < FlagsLimits.segmentDepthMax else {
                throw part.obstacle(.segmentsTooDeep(TextRules.abridged(part.node.value.json)))
            }
            try self.choose(
                try self.rules.evaluator(part).rule,
                if: conditions,
                at: part,
                depth: depth + 1
            )
        case "if", "?:":
            for pair in arguments.chunks(of: 2) {
                let own = pair.count == 2 ? [try self.rules.condition(pair[0])] : []
                try self.choose(pair.last, if: conditions + own, at: part, depth: depth)
            }
            if arguments.count.isMultiple(of: 2) {
                try self.choose(nil, if: conditions, at: part, depth: depth)
            }
        case "fractional":
            try self.flag.add(
                id,
                if: .all(conditions),
                .division(try self.division(arguments, at: part))
            )
        default:
            let condition = try self.rules.condition(part)
            guard try self.rules.isBoolean(part, orNull: self.fallback == "false") else {
                throw part.obstacle(.variantComputed)
            }
            try self.flag.add(
                id,
                if: .all(conditions + [condition]),
                .variation(try self.variation(named: "true", at: part))
            )
            try self.flag.add(
                id,
                if: .all(conditions),
                .variation(try self.variation(named: "false", at: part))
            )
        }
    }

    private mutating func division(_ arguments: [Part], at part: Part) throws -> SourceFlag.Division
    {
        guard (1...3).contains(self.generation) else {
            throw ImportFailure(.flagdHashMissing(part.place))
        }
        let subject = arguments.first.flatMap { $0.elements == nil ? $0 : nil }
        var (ends, sum) = ([(variation: String, position: Int)](), 0)
        for share in arguments.dropFirst(subject == nil ? 0 : 1) {
            guard let pair = share.elements, (1...2).contains(pair.count), pair[0].scalar != nil,
                let weight = pair.count == 1 ? 1 : pair[1].number.flatMap({ Int32(exactly: $0) })
            else { throw share.obstacle(.variantComputed) }
            sum += max(0, Int(weight))
            ends.append((try self.variation(pair[0], at: share), sum))
        }
        // The hash is scaled, so the finest positions keep the order, and allow any percentage later.
        let buckets = Int(Hashing.buckets)
        guard (1...buckets).contains(sum) else { throw part.obstacle(.weightsUnusable(buckets)) }
        let factor = buckets.isMultiple(of: sum) ? buckets / sum : 1
        let text =
            try subject.map(self.text) ?? (
                prefix: self.key, unit: Flag.targetingKeyName, suffix: ""
            )
        if subject != nil { self.flag.exceptions.append(.exceptEnginesDiffer(text.unit)) }
        if self.generation == 3 { self.flag.exceptions.append(.exceptTypedUnit(text.unit)) }
        let algorithm: Hashing.Algorithm = [
            .murmur3Signed, .murmur3, subject == nil ? .murmur3CBORPair : .murmur3CBOR,
        ][self.generation - 1]
        return SourceFlag.Division(
            unit: text.unit,
            hashing: Hashing(
                algorithm,
                prefix: text.prefix,
                suffix: text.suffix,
                positions: sum * factor == buckets ? 0 : sum
            ),
            ends: ends.map { ($0.variation, $0.position * factor) },
            withoutUnit: try self.variation(nil, at: part)
        )
    }

    /// The text that is hashed, which must have one attribute.
    private func text(_ subject: Part) throws -> (prefix: String, unit: String, suffix: String) {
        let (name, arguments) = try subject.operation()
        var (texts, units) = (["", ""], [String]())
        for piece in name == "cat" ? arguments : [subject] {
            let constant = piece["var"]?.string == "$flagd.flagKey" ? self.key : piece.string
            if let constant {
                texts[min(units.count, 1)] += constant
            } else {
                guard let variable = try FlagdRules.variable(piece) else {
                    throw piece.obstacle(.variantComputed)
                }
                units.append(variable.attribute)
            }
        }
        guard units.count == 1 else { throw subject.obstacle(.severalUnits) }
        return (texts[0], units[0], texts[1])
    }

    /// The variation that a literal names; `null` stands for the default variant.
    private func variation(_ part: Part?, at place: Part) throws -> String {
        guard let part, let value = part.scalar, value != .null else {
            guard !self.fallback.isEmpty else { throw place.obstacle(.someGetDefaultInCode) }
            return try self.variation(named: self.fallback, at: place)
        }
        return try self.variation(named: part.string ?? value.json, at: part)
    }

    private func variation(named name: String, at part: Part) throws -> String {
        guard let variation = self.variations[name] else {
            throw part.obstacle(.namesNoVariation(TextRules.abridged(name)))
        }
        return variation
    }
}
