internal import Advice
internal import ArgumentParser
internal import Declarative
internal import Flags
internal import TimeZones

/// The targeting options of a flag, and its labels.
struct FlagTargetingOptions: ParsableArguments {
    @Option(
        name: .customLong("tag"),
        help: ArgumentHelp(
            "The tags, in place of all present ones; '' removes all. May be repeated.",
            valueName: "tag[,…]"
        )
    )
    var tags: [String] = []

    @Option(help: "The person or team that is responsible for the flag.")
    var owner: String?

    @Option(
        name: .customLong("temporary-until"),
        help: ArgumentHelp(
            "The date when the flag is expected to be removed, such as 2027-06-30; 'none' for a "
                + "permanent flag.",
            valueName: "date"
        )
    )
    var temporaryUntil: String?

    @ArgumentParser.Flag(
        name: .customLong("client-side"),
        inversion: .prefixedNo,
        help:
            "Whether SDKs with the role client_sdk, such as apps and web pages, may know the flag."
    )
    var clientSide: Bool?

    @Option(
        help: ArgumentHelp(
            "A JSON schema for the values, if they are objects; null removes it.",
            valueName: "JSON"
        )
    )
    var schema: String?

    @Option(
        name: .customLong("prerequisite"),
        help: ArgumentHelp(
            "Another flag, and the variations of it that a user must have to get the on variation; "
                + "'' removes all. May be repeated.",
            valueName: "key=variation[,…]"
        )
    )
    var prerequisites: [String] = []

    @Option(
        name: .customLong("target"),
        help: ArgumentHelp(
            "A variation for individual users, in place of all present targets; '' removes all. May "
                + "be repeated. See --add-target.",
            valueName: "variation=user[,…]"
        )
    )
    var targets: [String] = []

    @Option(
        name: .customLong("rule"),
        help: ArgumentHelp(
            "A targeting rule, such as 'plan in PREMIUM -> on', in place of all rules but the rollout's groups; '' "
                + "removes all. May be repeated; the first rule that matches applies. See "
                + "--add-rule, and 'bandera explain rules'.",
            valueName: "rule"
        )
    )
    var rules: [String] = []

    @Option(
        name: .customLong("rules-file"),
        help: ArgumentHelp(
            "A YAML or JSON file with a list of targeting rules.",
            valueName: "file"
        ),
        completion: .file(extensions: ["yaml", "yml", "json"])
    )
    var rulesFile: String?

    @Option(
        name: .customLong("weight"),
        help: ArgumentHelp(
            "The percentage of the rollout that gets a variation; the sum must be 100. May be "
                + "repeated; '' gives the on variation to the whole rollout.",
            valueName: "variation=percent"
        )
    )
    var weights: [String] = []

    @Option(
        help: ArgumentHelp(
            "The hashing of the rollout, to keep the users that another system chose; null returns "
                + "to Bandera's own.",
            valueName: "JSON"
        )
    )
    var hashing: String?

    @Option(
        name: .customLong("weights-hashing"),
        help: ArgumentHelp("The hashing of the weights; see --hashing.", valueName: "JSON")
    )
    var weightsHashing: String?
}

extension FlagTargetingOptions {
    /// Adds the fields that are set to a change.
    func add(to patch: inout FlagPatch, in zone: TimeZoneRules) throws(CommandFailure) {
        patch.tags = FlagFields.names(self.tags)
        patch.owner = self.owner
        patch.clientSide = self.clientSide
        patch.temporaryUntil = try FlagFields.bound(
            self.temporaryUntil,
            from: "--temporary-until",
            in: zone
        )
        if let schema { patch.schema = try JSONText.value(schema) }
        patch.prerequisites = try Self.list(self.prerequisites, Self.prerequisite)
        patch.targets = try Self.list(self.targets, Self.target)
        patch.weights = try Self.list(self.weights, Self.weight)
        patch.rules = try self.givenRules()
        patch.hashing = try self.hashing.map(Self.parsedHashing)
        patch.weightsHashing = try self.weightsHashing.map(Self.parsedHashing)
    }

    private static func parsedHashing(_ text: String) throws(CommandFailure) -> Hashing {
        let document = try JSONText.value(text)
        do throws(FlagsError) {
            return document == .null ? Hashing() : try Hashing(document: document)
        } catch {
            throw .usage("invalid hashing: \(error.message)")
        }
    }

    private func givenRules() throws(CommandFailure) -> [Rule]? {
        guard let rulesFile else { return try Self.list(self.rules, Self.rule) }
        guard self.rules.isEmpty else {
            throw .usage(Texts.cannotCombine("--rule", "--rules-file"))
        }
        return try CommandFailure.catching { try DeclarativeFile.read(rulesFile).rules() }
    }

    /// `nil` when the option was not given; empty when it was given as ''.
    private static func list<Item>(
        _ texts: [String],
        _ item: (String) throws(CommandFailure) -> Item
    ) throws(CommandFailure) -> [Item]? {
        guard !texts.isEmpty else { return nil }
        var items: [Item] = []
        for text in texts where !text.isEmpty { items.append(try item(text)) }
        return items
    }

    static func prerequisite(_ text: String) throws(CommandFailure) -> Prerequisite {
        let (key, variations) = try Self.assignment(text, option: "--prerequisite")
        return Prerequisite(flag: FlagKey(key), variations: FlagFields.names([variations]) ?? [])
    }

    static func target(_ text: String) throws(CommandFailure) -> Target {
        let (variation, users) = try Self.assignment(text, option: "--target")
        return Target(variation: variation, values: FlagFields.names([users]) ?? [])
    }

    private static func weight(_ text: String) throws(CommandFailure) -> WeightedVariation {
        let (variation, percent) = try Self.assignment(text, option: "--weight")
        let share = try FlagFields.rollout(percent)
        return WeightedVariation(variation: variation, weight: share.thousandths)
    }

    static func rule(_ text: String) throws(CommandFailure) -> Rule {
        let document = JSONText.isStructured(text) ? try JSONText.value(text) : nil
        do throws(FlagsError) {
            guard let document else { return try Rule(text: text) }
            return try Rule(document: document)
        } catch {
            throw .usage("invalid rule: \(error.message)")
        }
    }

    private static func assignment(
        _ text: String,
        option: String
    ) throws(CommandFailure) -> (name: String, value: String) {
        guard let equals = text.firstIndex(of: "="), equals != text.startIndex else {
            throw .usage("invalid value '\(text)' for \(option): expected name=value")
        }
        return (String(text[..<equals]), String(text[text.index(after: equals)...]))
    }
}
