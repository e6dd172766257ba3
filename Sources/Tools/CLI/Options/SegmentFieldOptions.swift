internal import Advice
internal import ArgumentParser
internal import Flags

/// The fields of a segment that `segment put` can set.
struct SegmentFieldOptions: ParsableArguments {
    @Option(help: "The display name.")
    var name: String?

    @Option(help: "A description of the segment.")
    var description: String?

    @Option(
        help: ArgumentHelp(
            "The context attribute that --include and --exclude refer to (default: targetingKey).",
            valueName: "attribute"
        )
    )
    var attribute: String?

    @Option(
        help: ArgumentHelp(
            "Values that are in the segment regardless of the rules; '' removes them. May be "
                + "repeated.",
            valueName: "value[,…]"
        )
    )
    var include: [String] = []

    @Option(
        help: ArgumentHelp(
            "Values that are never in the segment; '' removes them. May be repeated.",
            valueName: "value[,…]"
        )
    )
    var exclude: [String] = []

    @Option(
        name: .customLong("rule"),
        help: ArgumentHelp(
            "A condition, such as 'plan in PREMIUM'; '' removes all. May be repeated. See 'bandera "
                + "explain rules'.",
            valueName: "condition"
        )
    )
    var rules: [String] = []

    /// The checked changes that the options describe.
    func changes() throws(CommandFailure) -> SegmentChanges {
        var changes = SegmentChanges(
            name: self.name,
            description: self.description,
            attribute: self.attribute,
            included: FlagFields.names(self.include),
            excluded: FlagFields.names(self.exclude)
        )
        guard !self.rules.isEmpty else { return changes }
        var rules: [[Clause]] = []
        for text in self.rules where !text.isEmpty { rules.append(try Self.clauses(text)) }
        changes.rules = rules
        return changes
    }

    private static func clauses(_ text: String) throws(CommandFailure) -> [Clause] {
        guard JSONText.isStructured(text) else {
            do throws(FlagsError) { return try [Clause](text: text) } catch {
                throw .usage("invalid rule: \(error.message)")
            }
        }
        guard case .array(let documents) = try JSONText.value(text) else {
            throw .usage(
                "'\(text)' is not a JSON list of clauses such as "
                    + #"[{"attribute":"plan","operator":"in","values":["ENTERPRISE"]}]"#
            )
        }
        do throws(FlagsError) {
            var clauses: [Clause] = []
            for document in documents { clauses.append(try Clause(document: document)) }
            return clauses
        } catch {
            throw .usage(error.message)
        }
    }
}

/// Changes of a segment; `nil` keeps a field.
struct SegmentChanges: Equatable {
    var name: String?
    var description: String?
    var attribute: String?
    var included: [String]?
    var excluded: [String]?
    var rules: [[Clause]]?

    /// The segment with the changes.
    func applied(to segment: SegmentDefinition) -> SegmentDefinition {
        SegmentDefinition(
            key: segment.key,
            name: self.name ?? segment.name,
            description: self.description ?? segment.description,
            attribute: self.attribute ?? segment.attribute,
            included: self.included ?? segment.included,
            excluded: self.excluded ?? segment.excluded,
            rules: self.rules ?? segment.rules
        )
    }
}
