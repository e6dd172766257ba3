/// The options of a command, read from arguments that the parser may have rejected.
struct UnparsedOptions: ConnectionSource {
    private static let longNames = [
        "-o": "--output", "-wo": "--output", "-e": "--environment", "--env": "--environment",
        "--endpoint": "--endpoints",
    ]

    /// The word after each use of an option, by the option's long name.
    private(set) var values: [String: [String]] = [:]
    /// Whether standard output belongs to a protocol.
    private let isServer: Bool
    private let isPromotion: Bool

    init(_ arguments: [String]) {
        self.isServer = arguments.first == "mcp"
        self.isPromotion = arguments.starts(with: ["flag", "promote"])
        var rest = arguments.prefix { $0 != "--" }
        while let argument = rest.popFirst() {
            let name = String(argument.prefix { $0 != "=" })
            let value = name == argument ? rest.first : String(argument.dropFirst(name.count + 1))
            guard name.hasPrefix("-"), let value else { continue }
            self.values[Self.longNames[name] ?? name, default: []].append(value)
        }
    }

    var profile: String? { self.values["--profile"]?.last }

    var given: GivenSettings {
        func texts(_ name: String) -> [GivenSettings.Text] {
            self.values[name, default: []].map { GivenSettings.Text(text: $0, source: name) }
        }
        return GivenSettings(
            endpoints: texts("--endpoints"),
            environment: texts("--environment").last,
            output: texts("--output").last
        )
    }

    /// The environment that a promotion changes, with its organization if an option names that.
    var target: String? {
        guard self.isPromotion, let target = self.values["--to"]?.last else { return nil }
        let full = ["--from", "--environment"].compactMap { self.values[$0]?.last }.first {
            $0.contains("/")
        }
        guard !target.contains("/"), let full else { return target }
        return "\(full.prefix { $0 != "/" })/\(target)"
    }

    /// Whether an option, the variable or the profile selects JSON, even if other settings are invalid.
    ///
    /// JSON by default does not count: `bandera flag get KEY > file` leaves the file empty if it fails.
    func asksForJSON(
        _ environment: [String: String],
        read: (String) throws(CommandFailure) -> [UInt8]?
    ) -> Bool {
        let output =
            self.given.output ?? GivenSettings.variables(environment).output
            ?? (try? self.merged(environment: environment, read: read))?.output
        return !self.isServer && output?.text == OutputFormat.json.rawValue
    }
}
