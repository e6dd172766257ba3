internal import Declarative
internal import Flags

/// Reads one feature as GrowthBook's SDKs get it.
struct GrowthBookFlag {
    private(set) var flag: SourceFlag
    private let key: String
    private let rules: GrowthBookRules
    private let isInclusive: Bool

    init(_ key: String, _ part: Part, _ rules: GrowthBookRules, isInclusive: Bool) throws {
        self.isInclusive = isInclusive
        (self.key, self.rules, self.flag) = (key, rules, SourceFlag(key))
        guard let fallback = try part["defaultValue"]?.value() else {
            guard part.members != nil, try part.list("rules").isEmpty else {
                throw part.obstacle(.someGetDefaultInCode)
            }
            throw Obstacle(reason: .onlyDefaultInCode, isHarmless: true)
        }
        let isBoolean = fallback.kind == .bool
        if isBoolean { try self.flag.addVariation(.bool(true)) }
        self.flag.definition.offVariation = try self.flag.variation(
            isBoolean ? .bool(false) : fallback
        )
        for (index, rule) in try part.list("rules").enumerated() {
            for parent in try rule.list("parentConditions") {
                guard try parent.bool("gate"), self.flag.steps.isEmpty else {
                    throw parent.obstacle(.ruleRequiresFlag)
                }
                guard isBoolean else { throw parent.obstacle(.someGetDefaultInCode) }
                self.flag.requirements.append(try self.requirement(parent))
            }
            try self.add(rule, id: try rule.text("id", default: "rule-\(index + 1)"))
        }
        try self.flag.add("default", if: .always, .variation(try self.flag.variation(fallback)))
    }

    private func requirement(_ parent: Part) throws -> SourceFlag.Requirement {
        let (key, condition) = (
            try parent.text("id"), try GrowthBookRules(groups: [:]).condition(parent["condition"])
        )
        let acceptsNull = condition.holds(for: "value", .null)
        return SourceFlag.Requirement(key: key, sharesAbsence: !acceptsNull) { other, exceptions in
            try parent.budget.spend(
                parent.node.value.json.utf8.count * other.definition.variations.count
            )
            // A feature whose own prerequisite fails has no value.
            if !other.requirements.isEmpty, acceptsNull {
                exceptions.append(.exceptFailingPrerequisitesOf(key))
            }
            return other.definition.variations.filter { condition.holds(for: "value", $0.value) }
                .map(\.name)
        }
    }

    private mutating func add(_ rule: Part, id: String) throws {
        guard rule["contextualBanditRef"] == nil else {
            throw rule.obstacle(.operatorUnknown("contextualBanditRef"))
        }
        let filters = try rule.list("filters").map { filter in
            let hashing = try Self.hashing(
                try filter.text("seed", default: ""),
                version: filter.whole("hashVersion") ?? 2,
                at: filter
            )
            let ranges = try filter.list("ranges").map {
                try Self.buckets($0.elements ?? [], hashing, at: $0)
            }
            return Condition.position(try Self.unit(filter, "attribute"), hashing, ranges)
        }
        var conditions = [try self.rules.condition(rule["condition"])] + filters
        let (unit, version) = (
            try Self.unit(rule, "hashAttribute"), try rule.whole("hashVersion") ?? 1
        )
        func seed(_ names: String...) throws -> String {
            try names.map { try rule.text($0, default: "") }.first { !$0.isEmpty } ?? self.key
        }
        guard rule.node.member("force") == nil else {
            let hashing = try Self.hashing(try seed("seed"), version: version, at: rule)
            func share(_ buckets: Range<UInt32>) -> Condition {
                let admitted = Condition.position(unit, hashing, [buckets])
                guard unit == Flag.targetingKeyName, buckets.lowerBound == 0 else {
                    return admitted
                }
                return .share(admitted, PositionRange(hashing: hashing, to: buckets.upperBound))
            }
            if let range = rule["range"] {
                conditions.append(share(try Self.buckets(range.elements ?? [], hashing, at: range)))
            } else if let coverage = try rule.number("coverage") {
                let (below, through) = (
                    Self.buckets(0, coverage, hashing),
                    Self.buckets(0, coverage > 0 ? coverage.nextUp : 0, hashing)
                )
                conditions.append(share(self.isInclusive ? through : below))
                if !self.isInclusive, below != through {
                    self.flag.exceptions.append(.exceptBoundary)
                }
            }
            return try self.flag.add(
                id,
                if: .all(conditions),
                .variation(try self.variation(rule["force"], of: rule))
            )
        }
        guard try rule.list("variations").count >= 2 else { return }
        if filters.isEmpty, let namespace = rule["namespace"] {
            let parts = namespace.elements ?? []
            let hashing = try Self.hashing(
                "__" + (parts.first?.string ?? ""),
                version: 1,
                at: namespace
            )
            conditions.append(
                .position(
                    unit,
                    hashing,
                    [try Self.buckets(Array(parts.dropFirst()), hashing, at: namespace)]
                )
            )
        }
        let hashing = try Self.hashing(try seed("seed", "key"), version: version, at: rule)
        try self.addExperiment(rule, id: id, if: conditions, unit: unit, hashing)
    }

    private mutating func addExperiment(
        _ rule: Part,
        id: String,
        if conditions: [Condition],
        unit: String,
        _ hashing: Hashing
    ) throws {
        let (values, meta) = (try rule.list("variations"), try rule.list("meta"))
        var shares: [(variation: String, buckets: Range<UInt32>)] = []
        var end: UInt32 = 0
        for (index, buckets) in try Self.ranges(of: rule, hashing).prefix(values.count).enumerated()
        where !buckets.isEmpty {
            guard buckets.lowerBound >= end else {
                throw rule.obstacle(.memberOfOtherType("ranges"))
            }
            end = buckets.upperBound
            guard try !(index < meta.count && meta[index].bool("passthrough")) else { continue }
            shares.append((try self.variation(values[index], of: rule), buckets))
        }
        guard !shares.isEmpty else { return }
        // Those outside all shares go on to the next rule.
        let isWhole = shares.reduce(0) { $0 + $1.buckets.count } == Hashing.buckets
        let inside: [Condition] = isWhole ? [] : [.position(unit, hashing, shares.map(\.buckets))]
        let ends = zip(shares, shares.dropFirst().map(\.buckets.lowerBound) + [Hashing.buckets]).map
        {
            (variation: $0.variation, position: Int($1 / (Hashing.buckets / hashing.positions)))
        }
        let division = SourceFlag.Division(
            unit: unit,
            hashing: hashing,
            ends: ends,
            withoutUnit: nil
        )
        try self.flag.add(
            id,
            try rule.text("name", default: ""),
            if: .all(conditions + inside),
            .division(division)
        )
    }

    /// The buckets of an experiment's variations, with GrowthBook's own arithmetic.
    private static func ranges(of rule: Part, _ hashing: Hashing) throws -> [Range<UInt32>] {
        let given = try rule.list("ranges").map {
            try self.buckets($0.elements ?? [], hashing, at: $0)
        }
        guard given.isEmpty else { return given }
        let count = try rule.list("variations").count
        var weights = try rule.list("weights").map { $0.number ?? -1 }
        if weights.count != count || weights.contains(where: { $0 < 0 })
            || !(0.99...1.01).contains(weights.reduce(0, +))
        {
            weights = Array(repeating: 1 / Double(count), count: count)
        }
        let coverage = min(max(0, try rule.number("coverage") ?? 1), 1)
        var start = 0.0
        return weights.map { weight in
            defer { start += weight }
            return self.buckets(start, start + coverage * weight, hashing)
        }
    }

    private mutating func variation(_ value: Part?, of rule: Part) throws -> String {
        guard let value = try value?.value(), value != .null else {
            throw rule.obstacle(.someGetDefaultInCode)
        }
        return try self.flag.variation(value)
    }

    private static func unit(_ part: Part, _ member: String) throws -> String {
        let name = try part.text(member, default: "id")
        return name == "id"
            ? Flag.targetingKeyName : try GrowthBookRules.attribute([name], at: part)
    }

    private static func hashing(_ seed: String, version: Int, at part: Part) throws -> Hashing {
        switch version {
        case 1: Hashing(.fnv1a, suffix: seed, positions: 1_000)
        case 2: Hashing(.fnv1aTwice, prefix: seed, positions: 10_000)
        default: throw part.obstacle(.memberOfOtherType("hashVersion"))
        }
    }

    private static func buckets(
        _ ends: [Part],
        _ hashing: Hashing,
        at part: Part
    ) throws -> Range<UInt32> {
        guard ends.count == 2, let from = ends[0].number, let to = ends[1].number else {
            throw part.obstacle(.memberOfOtherType("range"))
        }
        return self.buckets(from, to, hashing)
    }

    /// The buckets of the positions whose fraction is at least `from`, and less than `to`.
    private static func buckets(_ from: Double, _ to: Double, _ hashing: Hashing) -> Range<UInt32> {
        let count = Double(hashing.positions)
        let ends = [from, max(from, to)].map { fraction in
            var position = max(0, (min(fraction, 1) * count).rounded(.down) - 1)
            while position < count, position / count < fraction { position += 1 }
            return hashing.bucket(at: Int(position))
        }
        return ends[0]..<ends[1]
    }
}
