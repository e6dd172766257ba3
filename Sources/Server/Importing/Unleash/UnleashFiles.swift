internal import Flags

/// Unleash's exports, the answers of its Admin API, the payload of its server-side SDKs, and the backups of Edge.
struct UnleashFiles: SourceFiles {
    static var mapping: [Phrase] { [.mapsUnleashContext, .mapsUnleashVariants] }
    static var assumptions: [Phrase] { [.assumesUnleashStrings] }

    /// The state of each feature in each environment.
    private var states = Catalog()
    /// By environment and name.
    private var features: [[String]: UnleashFeature] = [:]
    private var segments = Catalog()
    /// The environments of Edge's backups, also those without features.
    private var backedUp: Set<String> = []

    init(_ options: ImportOptions) {}

    var environments: [String] { self.backedUp.union(self.states.environments).sorted() }

    var warnings: [Phrase] { self.features.values.allSatisfy(\.isPayload) ? [] : [.unleashOmits] }

    static func recognizes(_ root: Part) -> Bool {
        let root = Self.backup(root)?.payload ?? root
        if let features = root["features"]?.elements {
            return features.first.map { $0["name"] != nil } ?? (root["total"] == nil)
        }
        return root["segments"]?.elements != nil
            || root["name"] != nil
                && (root["environments"]?.elements ?? root["constraints"]?.elements) != nil
    }

    /// An entry of a backup of Unleash Edge.
    private static func backup(_ root: Part) -> (environment: String, payload: Part)? {
        guard let pair = root.elements, pair.count == 2, let name = pair[0].string, !name.isEmpty
        else { return nil }
        return (name, pair[1])
    }

    mutating func add(_ root: Part) throws {
        guard let backup = Self.backup(root) else { return try self.addAnswer(root, in: "") }
        self.backedUp.insert(backup.environment)
        try self.addAnswer(backup.payload, in: backup.environment)
    }

    private mutating func addAnswer(_ root: Part, in environment: String) throws {
        // An export has only the names of segments.
        for segment in try root.list("segments") + [root] where segment["constraints"] != nil {
            try self.segments.add(segment, key: try segment.text("id"), in: environment)
        }
        guard root["featureEnvironments"] == nil else { return try self.addExport(root) }
        let isOne = root["features"] == nil && root["environments"] != nil
        for part in isOne ? [root] : try root.list("features") {
            let tags = try part.list("tags").map {
                try Self.tag($0.text("type", default: ""), $0.text("value"))
            }
            for state in part["environments"] == nil ? [part] : try part.list("environments") {
                // An overview of the Admin API lacks the strategies.
                let isWhole =
                    state["strategies"] != nil
                    || part["environments"] == nil && part["enabled"] != nil
                let feature = UnleashFeature(
                    part: part,
                    state: state,
                    strategies: isWhole
                        ? try state.list("strategies").map { ($0, try $0.texts("segments")) } : nil,
                    tags: tags,
                    dependencies: try part.list("dependencies")
                )
                try self.add(
                    feature,
                    in: part["environments"] == nil ? environment : try state.text("name")
                )
            }
        }
    }

    func read(_ environment: String, into translation: inout Translation) throws {
        let rules = UnleashRules(segments: self.segments.all(in: environment))
        for (id, part) in rules.segments.sorted(by: { $0.key < $1.key }) {
            try translation.addSegment(id, at: part) { try rules.segment(id, at: part) }
        }
        for name in self.states.all(in: environment).keys {
            guard let feature = self.features[[environment, name]] ?? self.features[["", name]]
            else { continue }
            try translation.addFlag(name, at: feature.part) {
                try UnleashFlag(name, feature, rules).flag
            }
        }
    }

    static func context(_ fields: [Value.Field]) -> [Value.Field] {
        var all = fields.filter { $0.name != "properties" && $0.name != Flag.targetingKeyName }
        if case .object(let properties)? = fields.value(named: "properties") {
            all += properties.filter { fields.value(named: $0.name) == nil }
        }
        let unit = ["userId", "sessionId"].compactMap { fields.value(named: $0) }.first {
            $0 != .null
        }
        return all + [Value.Field(name: Flag.targetingKeyName, value: unit ?? .null)]
    }

    static func agrees(_ evaluation: Evaluation, of flag: Flag, with answer: RecordedAnswer) -> Bool
    {
        var (isEnabled, name) = (evaluation.value, evaluation.variation.map(Value.string))
        if case .object(let fields)? = evaluation.value {
            (isEnabled, name) = (fields.value(named: "enabled"), fields.value(named: "name"))
        } else if answer.variation == .string(UnleashFlag.noVariant),
            UnleashFlag.isPlain(evaluation.variation ?? "")
        {
            name = answer.variation
        }
        return isEnabled == answer.value && (answer.variation == .null || name == answer.variation)
    }

    /// An export keeps each part of a feature in a list of its own.
    private mutating func addExport(_ root: Part) throws {
        func grouped(_ list: String, by member: String) throws -> [String: [Part]] {
            try Dictionary(grouping: root.list(list)) { try $0.text(member) }
        }
        let (states, strategies) = (
            try grouped("featureEnvironments", by: "featureName"),
            try grouped("featureStrategies", by: "featureName")
        )
        let (tags, parents) = (
            try grouped("featureTags", by: "featureName"),
            try grouped("dependencies", by: "feature")
        )
        let links = try grouped("featureStrategySegments", by: "featureStrategyId")
        for part in try root.list("features") {
            let name = try part.text("name")
            guard let states = states[name] else {
                throw part.obstacle(.memberMissing("featureEnvironments"))
            }
            for state in states {
                let environment = try state.text("environment", default: "")
                let own = try (strategies[name] ?? []).filter {
                    try $0.text("environment", default: environment) == environment
                }
                let feature = UnleashFeature(
                    part: part,
                    state: state,
                    strategies: try own.map { strategy in
                        let linked = try (links[strategy.text("id", default: "")] ?? []).map {
                            try $0.text("segmentId")
                        }
                        return (strategy, try strategy.texts("segments") + linked)
                    },
                    tags: try (tags[name] ?? []).map {
                        try Self.tag($0.text("tagType", default: ""), $0.text("tagValue"))
                    },
                    dependencies: try (parents[name] ?? []).flatMap { try $0.list("dependencies") }
                )
                try self.add(feature, in: environment)
            }
        }
    }

    private mutating func add(_ feature: UnleashFeature, in environment: String) throws {
        let name = try feature.part.text("name")
        try self.states.add(feature.state, key: name, in: environment)
        self.features[[environment, name]] = feature
    }

    private static func tag(_ type: String, _ value: String) -> String {
        ["", "simple"].contains(type) ? value : "\(type):\(value)"
    }
}

/// The parts of a feature in one environment, whichever file has them.
struct UnleashFeature {
    let part: Part
    /// With `enabled` and `variants`.
    let state: Part
    /// Each with the IDs of its segments; `nil` if the file does not have them.
    let strategies: [(part: Part, segments: [String])]?
    let tags: [String]
    let dependencies: [Part]

    /// Whether it is what the SDKs get, which has no state apart from the feature.
    var isPayload: Bool { self.state["featureName"] == nil && self.part["environments"] == nil }
}
