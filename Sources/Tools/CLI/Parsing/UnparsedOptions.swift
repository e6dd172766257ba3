/// The options that decide the output format and the environment, read from arguments that the parser may have rejected.
struct UnparsedOptions: ConnectionSource {
    private(set) var given = GivenSettings()
    private(set) var profile: String?
    /// The environment that a promotion changes.
    private(set) var target: String?
    /// Whether standard output belongs to a protocol.
    private let isServer: Bool

    init(_ arguments: [String]) {
        self.isServer = arguments.first == "mcp"
        var rest = arguments.prefix { $0 != "--" }
        while let argument = rest.popFirst() {
            let name = String(argument.prefix { $0 != "=" })
            let value = name == argument ? rest.first : String(argument.dropFirst(name.count + 1))
            let text = value.map { GivenSettings.Text(text: $0, source: name) }
            switch name {
            case "-o", "--output", "-wo": self.given.output = text
            case "-e", "--env", "--environment": self.given.environment = text
            case "--to" where arguments.starts(with: ["flag", "promote"]): self.target = value
            case "--profile": self.profile = value
            case "--endpoint", "--endpoints": self.given.endpoints = text.map { [$0] } ?? []
            default: break
            }
        }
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
