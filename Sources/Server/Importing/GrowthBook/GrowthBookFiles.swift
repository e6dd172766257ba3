internal import Declarative
internal import Flags

/// The answers of GrowthBook's REST API, and the payload of its SDKs.
struct GrowthBookFiles: SourceFiles {
    static var mapping: [Phrase] { [.mapsGrowthBookContext, .mapsGrowthBookGates] }
    static var assumptions: [Phrase] {
        [.assumesListsAsRules, .assumesNoConversion, .assumesGrowthBookUnits]
    }

    private var features = Catalog()
    private var groups = Catalog()
    /// The number of features that the API has, if it has said so.
    private var total = 0
    private var keys: Set<String> = []
    private let isInclusive: Bool

    init(_ options: ImportOptions) { self.isInclusive = options.inclusiveCoverage }

    var environments: [String] { self.features.environments }

    var warnings: [Phrase] {
        (self.keys.count < self.total ? [.pagesMissing(self.keys.count, self.total)] : [])
            + (self.keys.isEmpty ? [] : [.growthBookOmits])
    }

    static func recognizes(_ root: Part) -> Bool {
        if let features = root["features"]?.elements {
            return features.first.map { $0["id"] != nil } ?? (root["total"] != nil)
        }
        return root["features"]?.members != nil || root["feature"]?["id"] != nil
            || root["savedGroups"] ?? root["savedGroup"] != nil
            || root["encryptedFeatures"] != nil || root.members?.first?.part["defaultValue"] != nil
    }

    mutating func add(_ root: Part) throws {
        guard root["encryptedFeatures"] == nil else { throw root.failure(.payloadEncrypted) }
        let listedGroups = root["savedGroups"]?.elements ?? [root["savedGroup"]].compactMap(\.self)
        let groups =
            try root["savedGroups"]?.members ?? listedGroups.map { (try $0.text("id"), $0) }
        for (id, group) in groups where try !group.bool("archived") {
            try self.groups.add(group, key: id)
        }
        guard
            let listed = root["features"]?.elements
                ?? root["feature"].flatMap({ $0["id"] == nil ? nil : [$0] })
        else {
            let features =
                root["features"] ?? (root["savedGroups"] ?? root["savedGroup"] == nil ? root : nil)
            for (key, feature) in features?.members ?? [] {
                try self.features.add(feature, key: key)
            }
            return
        }
        self.total = max(self.total, try root.whole("total") ?? 0)
        for feature in listed {
            let (key, names) = (
                try feature.text("id"), try feature.object("environments").map(\.name)
            )
            self.keys.insert(key)
            for name in names.isEmpty ? [""] : names {
                try self.features.add(feature, key: key, in: name)
            }
        }
    }

    func read(_ environment: String, into translation: inout Translation) throws {
        let rules = GrowthBookRules(groups: self.groups.all(in: ""))
        for (key, part) in self.features.all(in: environment) {
            try translation.addFlag(key, at: part) {
                guard part["id"] != nil else {
                    return try GrowthBookFlag(key, part, rules, isInclusive: self.isInclusive).flag
                }
                guard try !part.bool("archived") else {
                    throw Obstacle(reason: .archivedInSource, isHarmless: true)
                }
                guard let state = part["environments"]?[environment] else {
                    throw part.obstacle(.onlySummary)
                }
                guard try state.bool("enabled") else {
                    throw Obstacle(reason: .onlyDefaultInCode, isHarmless: true)
                }
                if let name = try Self.unresolved(in: part, state) {
                    throw part.obstacle(.onlyInPayload(name))
                }
                guard let definition = try state["definition"]?.unwrapped() else {
                    throw state.obstacle(.onlyInPayload("definition"))
                }
                var flag = try GrowthBookFlag(key, definition, rules, isInclusive: self.isInclusive)
                    .flag
                guard try flag.requirements.count >= part.list("prerequisites").count else {
                    throw part.obstacle(.onlySummary)
                }
                flag.describe(
                    try part.text("description", default: ""),
                    owner: try part.text("owner", default: ""),
                    tags: try part.texts("tags")
                )
                return flag
            }
        }
    }

    /// What a feature uses that the API leaves out of its `definition`, which is otherwise what the SDKs get.
    private static func unresolved(in feature: Part, _ state: Part) throws -> String? {
        let members = ["holdout", "baseConfig", "defaultValueConfig"]
        if let name = members.first(where: { feature[$0] ?? state[$0] != nil }) { return name }
        let text = [state, feature["rules"], feature["defaultValue"]].compactMap {
            $0?.node.value.json
        }.joined()
        try feature.budget.spend(text.utf8.count / 16)
        return ["@const:", "@config:", "contextual-bandit-ref"].first { text.contains($0) }
    }

    static func context(_ fields: [Value.Field]) -> [Value.Field] {
        let id = fields.value(named: "id").flatMap {
            $0 == .number(0) || $0.kind == .bool ? nil : $0
        }
        return fields.filter { $0.name != Flag.targetingKeyName } + [
            Value.Field(name: Flag.targetingKeyName, value: id ?? .null)
        ]
    }

    static func agrees(_ evaluation: Evaluation, of flag: Flag, with answer: RecordedAnswer) -> Bool
    {
        evaluation.value == answer.value
            || answer.value == .null && evaluation.reason == .prerequisiteFailed
    }
}
