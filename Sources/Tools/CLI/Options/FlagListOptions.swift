internal import ArgumentParser
internal import Flags

/// The options of `flag update` that add to the lists of a flag, or remove from them.
struct FlagListOptions: ParsableArguments {
    @Option(
        name: .customLong("add-tag"),
        help: ArgumentHelp("Tags to add. May be repeated.", valueName: "tag[,…]")
    )
    var addedTags: [String] = []

    @Option(
        name: .customLong("remove-tag"),
        help: ArgumentHelp("Tags to remove. May be repeated.", valueName: "tag[,…]")
    )
    var removedTags: [String] = []

    @Option(
        name: .customLong("add-target"),
        help: ArgumentHelp(
            "A variation for individual users, who lose the one that they had. May be repeated.",
            valueName: "variation=user[,…]"
        )
    )
    var addedTargets: [String] = []

    @Option(
        name: .customLong("remove-target"),
        help: ArgumentHelp(
            "Users or companies to remove from the individual targets. May be repeated.",
            valueName: "[variation=]user[,…]"
        )
    )
    var removedTargets: [String] = []

    @Option(
        name: .customLong("add-rule"),
        help: ArgumentHelp(
            "A targeting rule to add after the others, or in place of the one with the same id. "
                + "May be repeated.",
            valueName: "rule"
        )
    )
    var addedRules: [String] = []

    @Option(
        name: .customLong("remove-rule"),
        help: ArgumentHelp("The id of a rule to remove. May be repeated.", valueName: "id")
    )
    var removedRules: [String] = []

    @Option(
        name: .customLong("add-prerequisite"),
        help: ArgumentHelp(
            "A prerequisite to add, or in place of that on the same flag. May be repeated.",
            valueName: "key=variation[,…]"
        )
    )
    var addedPrerequisites: [String] = []

    @Option(
        name: .customLong("remove-prerequisite"),
        help: ArgumentHelp("A flag to remove from the prerequisites.", valueName: "key")
    )
    var removedPrerequisites: [String] = []
}

extension FlagListOptions {
    /// The checked changes that the options describe.
    func changes() throws(CommandFailure) -> FlagListChanges {
        var changes = FlagListChanges()
        changes.addedTags = FlagFields.names(self.addedTags) ?? []
        changes.removedTags = FlagFields.names(self.removedTags) ?? []
        for text in self.addedTargets {
            changes.addedTargets.append(try FlagTargetingOptions.target(text))
        }
        changes.removedTargets = FlagFields.names(self.removedTargets) ?? []
        for text in self.addedRules {
            let rule = try FlagTargetingOptions.rule(text)
            guard !rule.id.isEmpty else {
                throw .usage("a rule that is added needs an \"id\" of its own: \(text)")
            }
            changes.addedRules.append(rule)
        }
        changes.removedRules = self.removedRules
        for text in self.addedPrerequisites {
            changes.addedPrerequisites.append(try FlagTargetingOptions.prerequisite(text))
        }
        // After `key=`, commas separate variations.
        changes.removedPrerequisites = self.removedPrerequisites.flatMap {
            $0.contains("=") ? [$0] : FlagFields.names([$0]) ?? []
        }
        try Self.checkNamedOnce(changes.addedTags + changes.removedTags, "tag")
        try Self.checkNamedOnce(
            changes.addedTargets.flatMap(\.values) + changes.removedTargets,
            "target"
        )
        try Self.checkNamedOnce(changes.addedRules.map(\.id) + changes.removedRules, "rule")
        try Self.checkNamedOnce(
            changes.addedPrerequisites.map(\.flag.rawValue) + changes.removedPrerequisites,
            "prerequisite"
        )
        return changes
    }

    private static func checkNamedOnce(
        _ names: [String],
        _ kind: String
    ) throws(CommandFailure) {
        for (index, name) in names.enumerated()
        where names[..<index].contains(where: { $0.isSame(as: name) }) {
            throw .usage("the options name the \(kind) '\(name)' twice: add or remove it once")
        }
    }
}
