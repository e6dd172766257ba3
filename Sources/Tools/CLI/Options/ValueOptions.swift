internal import ArgumentParser
internal import BanderaReleases
internal import Flags

/// The values of a flag as other systems take them; they become its variations.
struct ValueOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "boolean, string, number or json (default: as the values suggest).",
            valueName: "type"
        )
    )
    var type: String?

    @Option(help: ArgumentHelp("The value for users who get the flag.", valueName: "value"))
    var value: String?

    @Option(
        name: .customLong("default"),
        help: ArgumentHelp("The value for all other users.", valueName: "value")
    )
    var fallback: String?

    @Option(
        help: ArgumentHelp(
            "Several values, each the name of its variation; the first is the default.",
            valueName: "value,…"
        )
    )
    var values: String?

    var isEmpty: Bool { self.type ?? self.value ?? self.fallback ?? self.values == nil }

    /// Sets the fields that give a flag these values; its other values stay, and texts stay texts.
    func add(to patch: inout FlagPatch, for flag: Flags.Flag) throws(CommandFailure) {
        guard !self.isEmpty else { return }
        guard patch.variations == nil else {
            throw .usage(
                Texts.cannotCombine("--variation", "--value, --values, --default or --type")
            )
        }
        var own = self
        if flag.variations.first?.value.kind == .string { own.type = self.type ?? "string" }
        guard self.values == nil, self.value ?? self.fallback != nil else {
            let all = try FlagFields.variations(own.variations(beside: []))
            guard let first = all.first else { throw .usage("--type needs --value and --default") }
            let isKept = all.dropLast().contains { $0.name == flag.onVariation }
            (patch.variations, patch.offVariation) = (all, patch.offVariation ?? all.last?.name)
            patch.onVariation = patch.onVariation ?? (isKept ? flag.onVariation : first.name)
            return try Self.carryUsers(of: flag, into: &patch)
        }
        var all = flag.variations
        // As --values names them.
        let isNamedByValue = all.allSatisfy { $0.name == FlagRendering.cell($0.value) }
        let sides = [
            (self.value, flag.onVariation, \FlagPatch.onVariation),
            (self.fallback, flag.offVariation, \.offVariation),
        ]
        for case (let text?, let name, let field) in sides {
            (own.value, own.fallback) = (text, text)
            let value = try FlagFields.variations(own.variations(beside: []))[0].value
            if isNamedByValue {
                if !all.contains(where: { $0.name == text }) {
                    all.append(Variation(name: text, value: value))
                }
                patch[keyPath: field] = text
            } else if let index = all.firstIndex(where: { $0.name == name }) {
                all[index].value = value
            }
        }
        patch.variations = all
        if isNamedByValue { try Self.carryUsers(of: flag, into: &patch) }
    }

    /// Gives the targets and rules of the old on and off variations the new ones.
    private static func carryUsers(
        of flag: Flags.Flag,
        into patch: inout FlagPatch
    ) throws(CommandFailure) {
        var groups = FlagGroups(flag)
        groups.flag.variations = patch.variations ?? flag.variations
        groups.flag.onVariation = patch.onVariation ?? flag.onVariation
        groups.flag.offVariation = patch.offVariation ?? flag.offVariation
        // With one variation for both, nothing would tell the named users from the exceptions.
        guard
            groups.flag.onVariation != groups.flag.offVariation
                || flag.targeting.targets.isEmpty && flag.targeting.rules.isEmpty
        else {
            throw .usage(
                "the value and the default would both be \(groups.flag.onVariation)",
                next: "change both at once, with --value and --default"
            )
        }
        var renamed = [flag.onVariation: groups.flag.onVariation]
        renamed[flag.offVariation] = groups.flag.offVariation
        for (index, own) in groups.rules.enumerated() {
            if case .variation(let name) = own.rule.serve {
                groups.rules[index].rule.serve = .variation(renamed[name] ?? name)
            }
        }
        patch.rules = patch.rules ?? groups.stored().targeting.rules
        patch.targets =
            patch.targets
            ?? flag.targeting.targets.map {
                Target(
                    variation: renamed[$0.variation] ?? $0.variation,
                    attribute: $0.attribute,
                    values: $0.values
                )
            }
    }

    /// The same as values of `--variation`, the off variation last; empty for the usual Boolean flag.
    func variations(beside named: [String]) throws(CommandFailure) -> [String] {
        let kinds: [String: Value.Kind] = [
            "boolean": .bool, "bool": .bool, "string": .string, "number": .number, "int": .number,
            "integer": .number, "json": .object,
        ]
        let kind = self.type.flatMap { kinds[$0.lowercased()] }
        guard kind != nil || self.type == nil else {
            throw .usage("invalid value for --type: expected boolean, string, number or json")
        }
        let listed = (self.values ?? "").split(separator: ",").map(\.trimmed)
        guard listed.isEmpty || self.value == nil else {
            throw .usage(Texts.cannotCombine("--value", "--values"))
        }
        var pairs: [(name: String, text: String)]
        if !named.isEmpty {
            guard self.value ?? self.fallback ?? self.values == nil else {
                throw .usage(Texts.cannotCombine("--variation", "--value, --values or --default"))
            }
            return try self.checked(named, are: kind)
        } else if !listed.isEmpty {
            let off = self.fallback ?? listed[0]
            pairs = (listed.filter { $0 != off } + [off]).map { ($0, $0) }
        } else if let given = self.value ?? self.fallback {
            let isBoolean = kind != .string && ["true", "false"].contains(given)
            guard isBoolean || self.fallback != nil else {
                throw .usage("--value needs --default, the value for users who do not get the flag")
            }
            pairs = [
                ("on", self.value ?? (isBoolean ? "true" : given)),
                ("off", self.fallback ?? "false"),
            ]
        } else {
            guard kind == nil || kind == .bool else {
                throw .usage(
                    "the flag needs values",
                    next: "add them, as in --value blue --default grey"
                )
            }
            return []
        }
        if kind == .string { pairs = pairs.map { ($0.name, Value.string($0.text).json) } }
        return try self.checked(pairs.map { "\($0.name)=\($0.text)" }, are: kind)
    }

    private func checked(
        _ texts: [String],
        are kind: Value.Kind?
    ) throws(CommandFailure) -> [String] {
        if let kind, try FlagFields.variations(texts).contains(where: { $0.value.kind != kind }) {
            throw .usage("a value is not of the type \(self.type ?? "")")
        }
        return texts
    }
}
