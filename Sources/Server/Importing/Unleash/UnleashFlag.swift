internal import Flags

/// Reads one feature of Unleash in one environment.
struct UnleashFlag {
    /// What Unleash calls the variant of a context that has none.
    static let noVariant = "disabled"
    private static let variantSeed: UInt32 = 86_028_157

    private(set) var flag: SourceFlag
    private let name: String
    /// Whether the values are objects, since a Boolean has no room for a payload.
    private let hasPayloads: Bool
    private var plain: String?

    init(_ name: String, _ feature: UnleashFeature, _ rules: UnleashRules) throws {
        let part = feature.part
        guard try !part.bool("archived"), part["archivedAt"] == nil else {
            throw Obstacle(reason: .archivedInSource, isHarmless: true)
        }
        guard let all = feature.strategies else { throw part.obstacle(.onlySummary) }
        let mayHidePlan = try all.isEmpty && !feature.isPayload && feature.state.bool("enabled")
        guard try feature.state.list("releasePlans").isEmpty, !mayHidePlan else {
            throw part.obstacle(.releasePlanInSource)
        }
        let strategies = try all.filter { try !$0.part.bool("disabled") }.sorted {
            Self.order($0.part) < Self.order($1.part)
        }
        // Old exports have them in the feature.
        let common = try (feature.state["variants"] == nil ? part : feature.state).list("variants")
        let variants = try strategies.flatMap { try $0.part.list("variants") } + common
        (self.name, self.flag) = (name, SourceFlag(name))
        self.hasPayloads = variants.contains { $0["payload"] != nil }
        self.flag.describe(
            try part.text("description", default: ""),
            owner: part["createdBy"]?["name"]?.string ?? "",
            tags: feature.tags
        )
        self.flag.definition.enabled = try feature.state.bool("enabled")
        // Variants come first, so that they keep their names.
        for variant in variants { _ = try self.variation(variant) }
        if all.isEmpty { try self.add("default", "", if: .always, common, group: name) }
        for (index, strategy) in strategies.enumerated() {
            let (id, title) = (
                "strategy-\(index + 1)", try strategy.part.text("title", default: "")
            )
            let condition = try rules.condition(
                of: strategy.part,
                segments: strategy.segments,
                feature: name
            )
            let own = try strategy.part.list("variants")
            guard !own.isEmpty else {
                try self.add(id, title, if: condition, common, group: name)
                continue
            }
            let (group, stickiness) = (
                try strategy.part.parameter("groupId") ?? name,
                try strategy.part.parameter("stickiness") ?? "default"
            )
            try self.add(id, title, if: condition, own, group: group, stickiness: stickiness)
        }
        if self.flag.definition.variations.isEmpty { _ = try self.plainVariation() }
        let off = try self.flag.addVariation(self.value(isEnabled: false), named: "off")
        self.flag.definition.offVariation = off
        try self.flag.add("default", if: .always, .variation(off))
        self.flag.requirements = try feature.dependencies.map(Self.requirement)
    }

    /// Whether a variation of a Boolean flag can stand for no variant.
    static func isPlain(_ variation: String) -> Bool {
        ["on", "off", "on-2", "off-2"].contains(variation)
    }

    /// A payload has its strategies in order already.
    private static func order(_ strategy: Part) -> (Double, String) {
        strategy["sortOrder"]?.number.map { ($0, strategy["id"]?.string ?? "") } ?? (0, "")
    }

    private static func requirement(_ dependency: Part) throws -> SourceFlag.Requirement {
        let (key, variants) = (try dependency.text("feature"), try dependency.texts("variants"))
        let isEnabled = try dependency["enabled"] == nil || dependency.bool("enabled")
        guard isEnabled || variants.isEmpty else {
            throw dependency.obstacle(.memberOfOtherType("variants"))
        }
        return SourceFlag.Requirement(key: key) { other, exceptions in
            // Unleash allows only one level.
            guard other.requirements.isEmpty else { return [] }
            let off = other.definition.offVariation
            guard isEnabled else {
                // In Bandera, a disabled flag meets no prerequisite.
                exceptions.append(
                    other.definition.enabled ? .exceptOnceDisabled(key) : .exceptOnceEnabled(key)
                )
                return other.definition.enabled ? [off] : nil
            }
            return other.definition.variations.map(\.name).filter {
                $0 != off
                    && (variants.isEmpty || other.sourceNames[$0].map(variants.contains) ?? true)
            }
        }
    }

    private mutating func add(
        _ id: String,
        _ title: String,
        if condition: Condition,
        _ variants: [Part],
        group: String,
        stickiness: String? = nil
    ) throws {
        guard let first = variants.first else {
            return try self.flag.add(
                id,
                title,
                if: condition,
                .variation(try self.plainVariation())
            )
        }
        var (ends, sum) = ([(variation: String, position: Int)](), 0)
        for variant in variants {
            let (name, weight) = (try self.variation(variant), try variant.whole("weight") ?? 0)
            for override in stickiness == nil ? try variant.list("overrides") : [] {
                let values = try override.texts("values").map(Value.string)
                let attribute = try UnleashRules.attribute(
                    override.text("contextName"),
                    at: override
                )
                let listed = Condition.compare(attribute, .isIn, values, isLenient: true)
                try self.flag.add(
                    "\(id)-override",
                    if: .all([condition, listed]),
                    .variation(name)
                )
            }
            sum += min(max(0, weight), Int(Hashing.buckets) + 1)
            if weight > 0 { ends.append((name, sum)) }
        }
        guard (1...Int(Hashing.buckets)).contains(sum) else {
            throw first.obstacle(.weightsUnusable(Hashing.buckets))
        }
        guard ends.count > 1 else {
            return try self.flag.add(id, title, if: condition, .variation(ends[0].variation))
        }
        let stickiness = try stickiness ?? first.text("stickiness", default: "default")
        self.flag.exceptions.append(UnleashRules.randomContexts(stickiness))
        let division = SourceFlag.Division(
            unit: try UnleashRules.unit(stickiness, at: first),
            hashing: Hashing(
                .murmur3Modulo,
                prefix: "\(group):",
                seed: Self.variantSeed,
                positions: sum
            ),
            ends: ends,
            withoutUnit: ends[0].variation
        )
        try self.flag.add(id, title, if: condition, .division(division))
    }

    private mutating func variation(_ variant: Part) throws -> String {
        let name = try variant.text("name")
        let value = self.value(
            isEnabled: true,
            name: name,
            payload: try variant["payload"]?.value() ?? .null
        )
        let known = self.flag.definition.variations.first {
            $0.value == value && self.flag.sourceNames[$0.name] == name
        }
        let variation = try known?.name ?? self.flag.addVariation(value, named: name)
        self.flag.sourceNames[variation] = name
        return variation
    }

    /// The variation of those who get the feature without a variant.
    private mutating func plainVariation() throws -> String {
        let name =
            try self.plain ?? self.flag.addVariation(self.value(isEnabled: true), named: "on")
        self.plain = name
        return name
    }

    private func value(
        isEnabled: Bool,
        name: String = Self.noVariant,
        payload: Value = .null
    ) -> Value {
        guard self.hasPayloads else { return .bool(isEnabled) }
        return .document(["enabled": .bool(isEnabled), "name": .string(name), "payload": payload])
    }
}
