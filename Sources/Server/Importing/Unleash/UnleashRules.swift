internal import Flags

/// Reads the strategies, constraints and segments of Unleash.
struct UnleashRules {
    private static let operators: [String: ClauseOperator] = [
        "IN": .isIn, "NOT_IN": .isIn, "STR_STARTS_WITH": .startsWith, "STR_ENDS_WITH": .endsWith,
        "STR_CONTAINS": .contains, "REGEX": .matches, "IN_CIDR": .inNetwork, "NUM_EQ": .numberEqual,
        "NUM_LT": .numberLess, "NUM_LTE": .numberLessOrEqual, "NUM_GT": .numberGreater,
        "NUM_GTE": .numberGreaterOrEqual, "DATE_BEFORE": .before, "DATE_AFTER": .after,
        "SEMVER_EQ": .versionEqual, "SEMVER_LT": .versionLess, "SEMVER_LTE": .versionLessOrEqual,
        "SEMVER_GT": .versionGreater, "SEMVER_GTE": .versionGreaterOrEqual,
    ]

    /// By ID.
    let segments: [String: Part]
    private let known = SourceSegments()

    init(segments: [String: Part]) { self.segments = segments }

    static func attribute(_ name: String, at part: Part) throws -> String {
        guard !name.isEmpty, name != Flag.targetingKeyName else {
            throw part.obstacle(.attributeUnusable(name))
        }
        return [name].attribute
    }

    /// The attribute that a stickiness goes by.
    static func unit(_ stickiness: String, at part: Part) throws -> String {
        ["default", "random"].contains(stickiness)
            ? Flag.targetingKeyName : try self.attribute(stickiness, at: part)
    }

    /// The contexts that Unleash places at random.
    static func randomContexts(_ stickiness: String) -> Phrase {
        ["random": .exceptRandom, "default": .exceptAnonymous][stickiness]
            ?? .exceptRandomWithout(stickiness)
    }

    func segment(_ id: String, at place: Part) throws -> Condition {
        guard let part = self.segments[id] else {
            throw place.obstacle(.segmentNotInFiles(TextRules.abridged(id)))
        }
        return try self.known.condition(id, at: place) {
            let name = try part.text("name", default: "segment")
            var definition = SegmentDefinition(
                key: "\(name.lowercased().slug(in: .identifier))-\(id)".asKey
            )
            definition.name = name.fitted(to: FlagsLimits.nameBytesMax)
            definition.description = try part.text("description", default: "").fittedAsDescription
            return SourceSegment(
                definition,
                .all(try part.list("constraints").map(Self.constraint))
            )
        }
    }

    func condition(of strategy: Part, segments: [String], feature: String) throws -> Condition {
        .all(
            try strategy.list("constraints").map(Self.constraint)
                + segments.map { try self.segment($0, at: strategy) }
                + [try Self.rule(strategy, feature: feature)]
        )
    }

    private static func rule(_ strategy: Part, feature: String) throws -> Condition {
        func listed(_ name: String) throws -> [Value] {
            try (strategy.parameter(name) ?? "").split(separator: ",").map { .string($0.trimmed) }
        }
        func rollout(_ share: String, _ stickiness: String) throws -> Condition {
            guard let percent = try strategy.parameter(share).flatMap({ Int($0) }),
                (0...100).contains(percent)
            else {
                throw strategy.obstacle(.memberOfOtherType(share))
            }
            let hashing = Hashing(
                .murmur3Modulo,
                prefix: "\(try strategy.parameter("groupId") ?? feature):",
                positions: 100
            )
            let unit = try self.unit(stickiness, at: strategy)
            let condition = Condition.position(unit, hashing, [0..<hashing.bucket(at: percent)])
            guard unit == Flag.targetingKeyName else { return condition }
            let admitted: Condition =
                switch percent {
                case 0: .never
                case 100: .always
                default: .except(condition, self.randomContexts(stickiness))
                }
            return .share(
                admitted,
                PositionRange(hashing: hashing, to: hashing.bucket(at: percent))
            )
        }
        let name = try strategy.text("strategyName", default: strategy.text("name", default: ""))
        switch name {
        case "default": return .always
        case "flexibleRollout":
            return try rollout("rollout", try strategy.parameter("stickiness") ?? "default")
        case "gradualRolloutUserId": return try rollout("percentage", "userId")
        case "gradualRolloutSessionId": return try rollout("percentage", "sessionId")
        case "gradualRolloutRandom": return try rollout("percentage", "random")
        case "userWithId": return .compare("userId", .isIn, try listed("userIds"), isLenient: true)
        case "remoteAddress": return self.networks("remoteAddress", try listed("IPs"))
        case "applicationHostname":
            return .except(
                .compare("hostname", .isIn, try listed("hostNames"), ignoresCase: true),
                .exceptWithout("hostname")
            )
        default: throw strategy.obstacle(.customStrategy(TextRules.abridged(name)))
        }
    }

    private static func constraint(_ part: Part) throws -> Condition {
        let (name, field) = (try part.text("operator"), try part.text("contextName"))
        guard let comparison = self.operators[name] else {
            throw part.obstacle(.operatorUnknown(TextRules.abridged(name)))
        }
        let (attribute, ignoresCase) = (
            try self.attribute(field, at: part), try part.bool("caseInsensitive")
        )
        let values = try part.texts("values").map(Value.string)
        var condition: Condition
        switch comparison {
        case .isIn: condition = .compare(attribute, .isIn, values, isLenient: true)
        case .startsWith, .endsWith, .contains:
            condition = .compare(
                attribute,
                comparison,
                values,
                ignoresCase: ignoresCase,
                isLenient: true
            )
        case .matches:
            condition = try .matches(
                attribute,
                [part.text("value")],
                ignoresCase: ignoresCase,
                isLenient: true,
                at: part
            )
        case .inNetwork: condition = self.networks(attribute, values)
        case _ where name.hasPrefix("NUM_"):
            guard let number = Double(try part.text("value")) else {
                throw part.obstacle(.memberOfOtherType("value"))
            }
            condition = .compare(attribute, comparison, [.number(number)], isLenient: true)
        default: condition = .compare(attribute, comparison, [.string(try part.text("value"))])
        }
        if try part.bool("inverted") != (name == "NOT_IN") { condition = .not(condition) }
        return field == "currentTime" ? .except(condition, .exceptWithout(field)) : condition
    }

    /// Leaves out what is no network, as Unleash does.
    private static func networks(_ attribute: String, _ values: [Value]) -> Condition {
        .compare(attribute, .inNetwork, values.filter { Condition.accepts(.inNetwork, $0) })
    }
}

extension Part {
    /// A parameter of a strategy.
    func parameter(_ name: String) throws -> String? {
        try self["parameters"].flatMap { $0[name] == nil ? nil : try $0.text(name) }
    }
}
