internal import ArgumentParser
internal import Flags

/// The values of a new flag as other systems take them; they become its variations.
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
