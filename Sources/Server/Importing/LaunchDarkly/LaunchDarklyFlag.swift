internal import Flags

/// Reads one flag of LaunchDarkly in one environment.
struct LaunchDarklyFlag {
    private(set) var flag: SourceFlag
    private let key: String
    /// The flag's state in the environment; the REST API keeps it apart from the variations.
    private let state: Part

    init(_ key: String, _ part: Part, in environment: String, _ rules: LaunchDarklyRules) throws {
        self.key = key
        self.flag = SourceFlag(key)
        self.state = part["environments"]?[environment] ?? part
        guard part["variations"] != nil || part["fallthrough"] != nil else {
            // One of `flagValues`.
            self.flag.definition.offVariation = try self.flag.addVariation(try part.value())
            try self.flag.add("default", if: .always, .variation(self.flag.definition.offVariation))
            return
        }
        if try part.bool("archived") || self.state.bool("archived") {
            throw Obstacle(reason: .archivedInSource, isHarmless: true)
        }
        guard let fallback = self.state["fallthrough"] else { throw part.obstacle(.onlySummary) }
        try self.describe(part)
        try self.readOffState()
        try self.readTargets()
        for (index, rule) in try self.state.list("rules").enumerated()
        where try !rule.bool("disabled") {
            let id = try rule.text("id", default: rule.text("_id", default: "rule-\(index + 1)"))
            let condition = try rules.all(of: rule)
            try self.add(id, try rule.text("description", default: ""), if: condition, rule)
        }
        try self.add("default", "", if: .always, fallback)
    }

    private mutating func describe(_ part: Part) throws {
        let maintainer = part["_maintainer"]?["email"] ?? part["_maintainerTeam"]?["key"]
        self.flag.describe(
            name: try part.text("name", default: ""),
            try part.text("description", default: ""),
            owner: maintainer?.string ?? "",
            tags: try part.texts("tags")
        )
        if let clients = part["clientSideAvailability"] {
            self.flag.definition.clientSide =
                try clients.bool("usingEnvironmentId") || clients.bool("usingMobileKey")
        } else if part["clientSide"] != nil {
            self.flag.definition.clientSide = try part.bool("clientSide")
        }
        for variation in try part.list("variations") {
            guard part["environments"] != nil else {
                try self.flag.addVariation(try variation.value())
                continue
            }
            let name = try variation.text("name", default: "")
            try self.flag.addVariation(try variation.required("value").value(), named: name)
        }
    }

    /// Reads whether it is on, what it serves if not, and its prerequisites, which lead there too.
    private mutating func readOffState() throws {
        let prerequisites = try self.state.list("prerequisites")
        self.flag.definition.enabled = try self.state.bool("on")
        if self.state["offVariation"] != nil {
            self.flag.definition.offVariation = try self.variation("offVariation", of: self.state)
        } else if !self.flag.definition.enabled {
            throw Obstacle(reason: .onlyDefaultInCode, isHarmless: true)
        } else if prerequisites.isEmpty {
            self.flag.definition.offVariation = self.flag.definition.variations.last?.name ?? ""
        } else {
            throw self.state.obstacle(.someGetDefaultInCode)
        }
        for prerequisite in prerequisites {
            let (key, index) = (
                try prerequisite.text("key"), try prerequisite.whole("variation") ?? -1
            )
            let requirement = SourceFlag.Requirement(key: key) { other, exceptions in
                let variations = other.definition.variations
                guard variations.indices.contains(index) else { return [] }
                // LaunchDarkly accepts the off variation of a flag whose own prerequisite has failed.
                if variations[index].name == other.definition.offVariation,
                    !other.requirements.isEmpty
                {
                    exceptions.append(.exceptFailingPrerequisitesOf(key))
                }
                return [variations[index].name]
            }
            self.flag.requirements.append(requirement)
        }
    }

    private mutating func readTargets() throws {
        let (users, all) = (try self.state.list("targets"), try self.state.list("contextTargets"))
        for target in all.isEmpty ? users : all {
            let kind = try target.text("contextKind", default: "")
            let attribute = LaunchDarklyRules.key(of: all.isEmpty ? "" : kind)
            var listing: Part? = target
            if !all.isEmpty, attribute == Flag.targetingKeyName {
                // It only gives the list of users its place in the order.
                listing = users.first { $0["variation"]?.scalar == target["variation"]?.scalar }
            }
            let name = try self.variation("variation", of: target)
            let keys = try listing?.texts("values").filter { !$0.isEmpty } ?? []
            self.flag.definition.targeting.targets += keys.chunks(
                of: FlagsLimits.valuesPerTargetMax
            ).map {
                Target(
                    variation: name,
                    attribute: attribute == Flag.targetingKeyName ? "" : attribute,
                    values: $0
                )
            }
        }
    }

    private mutating func add(
        _ id: String,
        _ description: String,
        if condition: Condition,
        _ serve: Part
    ) throws {
        guard serve["variation"] == nil, let rollout = serve["rollout"] else {
            let name = try self.variation("variation", of: serve)
            return try self.flag.add(id, description, if: condition, .variation(name))
        }
        var (ends, sum) = ([(variation: String, position: Int)](), 0)
        for share in try rollout.list("variations") {
            sum += min(max(0, try share.whole("weight") ?? 0), Int(Hashing.buckets))
            ends.append((try self.variation("variation", of: share), sum))
        }
        guard let last = ends.last else { throw rollout.obstacle(.memberMissing("variations")) }
        let kind = try rollout.text("contextKind", default: "")
        let isExperiment =
            try rollout.text("kind", default: "") == "experiment"
            || rollout["experimentAllocation"] != nil
        let prefix =
            try rollout.whole("seed").map { "\($0)." }
            ?? "\(self.key).\(self.state.text("salt", default: ""))."
        // Without the attribute a context has the first bucket, and without the kind one before it.
        let first = (ends.first { $0.position > 0 } ?? last).variation
        if first != ends[0].variation {
            let lacksKind = Condition.not(.exists(LaunchDarklyRules.key(of: kind)))
            try self.flag.add(
                "\(id)-without-kind",
                if: .all([condition, lacksKind]),
                .variation(ends[0].variation)
            )
        }
        let division = SourceFlag.Division(
            unit: isExperiment
                ? LaunchDarklyRules.key(of: kind)
                : try LaunchDarklyRules.unit(of: rollout, kind: kind),
            hashing: Hashing(.sha1, prefix: prefix),
            ends: ends,
            withoutUnit: first
        )
        try self.flag.add(id, description, if: condition, .division(division))
    }

    private func variation(_ name: String, of part: Part) throws -> String {
        let variations = self.flag.definition.variations
        guard let index = try part.whole(name), variations.indices.contains(index) else {
            throw part.obstacle(.namesNoVariation(name))
        }
        return variations[index].name
    }
}
