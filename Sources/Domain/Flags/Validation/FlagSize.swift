/// About the bytes that a flag's large parts take on the wire: the measure of
/// `FlagsLimits.flagBytesMax`.
struct FlagSize {
    /// What is measured.
    static let fields: FieldSet<Flag.Field> = [
        .variations, .plans, .roles, .companies, .regions, .tags, .schema, .prerequisites, .targets,
        .rules, .weights, .hashing, .weightsHashing,
    ]

    private(set) var bytes = 0

    mutating func add(_ variations: [Variation]) {
        for index in variations.indices {
            self.bytes += variations[index].name.utf8.count + variations[index].value.sizeInBytes
        }
    }

    mutating func add(_ audience: Audience) {
        guard !audience.isEverybody else { return }
        for list in [audience.plans, audience.roles, audience.companies, audience.regions] {
            self.add(list)
        }
    }

    mutating func add(_ labels: FlagLabels) {
        self.add(labels.tags)
        if labels.schema != .null { self.bytes += labels.schema.sizeInBytes }
    }

    mutating func add(_ targeting: Targeting) {
        guard !targeting.isEmpty else { return }
        for prerequisite in targeting.prerequisites {
            self.bytes += prerequisite.flag.rawValue.utf8.count + 4
            self.add(prerequisite.variations)
        }
        for override in targeting.overrides {
            self.bytes += override.subject.utf8.count + override.variation.utf8.count + 8
        }
        for target in targeting.targets {
            self.bytes += target.variation.utf8.count + target.attribute.utf8.count + 6
            self.add(target.values)
        }
        for rule in targeting.rules {
            self.bytes += rule.id.utf8.count + rule.description.utf8.count + 8
            for clause in rule.clauses { self.bytes += clause.sizeInBytes }
            switch rule.serve {
            case .variation(let name): self.bytes += name.utf8.count
            case .split(let split):
                self.add(split.weights)
                self.bytes += split.hashing.sizeInBytes
            }
        }
        self.add(targeting.weights)
        self.bytes += targeting.hashing.sizeInBytes + targeting.weightsHashing.sizeInBytes
    }

    private mutating func add(_ weights: [WeightedVariation]) {
        for weight in weights { self.bytes += weight.variation.utf8.count + 8 }
    }

    private mutating func add(_ texts: [String]) {
        for text in texts { self.bytes += text.utf8.count + 3 }
    }

    /// The size of all parts together.
    static func bytes(
        _ variations: [Variation],
        _ audience: Audience,
        _ labels: FlagLabels,
        _ targeting: Targeting
    ) -> Int {
        var size = FlagSize()
        size.add(variations)
        size.add(audience)
        size.add(labels)
        size.add(targeting)
        return size.bytes
    }

    /// Requires that the parts together fit into a frame.
    static func check(
        _ variations: [Variation],
        _ audience: Audience,
        _ labels: FlagLabels,
        _ targeting: Targeting
    ) throws(FlagsError) {
        let bytes = Self.bytes(variations, audience, labels, targeting)
        guard bytes <= FlagsLimits.flagBytesMax else {
            throw FlagsError(.limitExceeded, .flagTooLarge(bytes, FlagsLimits.flagBytesMax))
        }
    }
}

extension FlagPatch {
    /// About the bytes that its large fields take on the wire.
    package var sizeInBytes: Int {
        let values = self.values
        return FlagSize.bytes(values.variations, values.audience, values.labels, values.targeting)
    }
}
