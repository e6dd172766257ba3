internal import Flags
internal import Synchronization

/// Makes the commands that the program suggests act in the same cluster and environment as the typed one.
struct Suggestions {
    /// The options that select a cluster, an identity or a tenant.
    private static let kept = [
        "--environment", "--organization", "--profile", "--endpoints", "--cluster", "--ca",
        "--certificate", "--key",
    ]

    /// The parser is slow to export them, and one message can suggest thousands of commands.
    private static let optionsByCommand = Mutex<[[String]: Set<String>]>([:])

    /// The arguments of the typed command.
    var arguments: [String]
    /// The environment that its settings select.
    var selected: EnvironmentID?
    var variables: [String: String] = [:]

    /// A whole command from the words after `bandera`.
    ///
    /// - Parameter environment: replaces the typed environment.
    func command(_ words: String, in environment: String? = nil) -> String {
        let typed = UnparsedOptions(self.arguments)
        var values = typed.values.filter { Self.kept.contains($0.key) }
        // A variable can be set for one command, in a shell that selects another environment.
        if values["--environment"] == nil, let selected = self.selected,
            !(selected.isProduction && Self.namesChange(words))
        {
            values["--environment"] = [selected.description]
        }
        // So can a profile; as an option, it would also replace these variables.
        let isOverridden = ["ENDPOINTS", "ENVIRONMENT", "TOKEN", "CERTIFICATE"].contains {
            self.variables["BANDERA_\($0)"]?.isEmpty == false
        }
        if values["--profile"] == nil, !isOverridden,
            let profile = self.variables["BANDERA_PROFILE"], !profile.isEmpty
        {
            values["--profile"] = [profile]
        }
        if let place = typed.target ?? environment { values["--environment"] = [place] }
        guard !values.isEmpty else { return "bandera \(words)" }
        let suggested = words.split(separator: " ").map(String.init)
        let meant = Self.options(of: self.arguments).union(["--environment", "--profile"])
        let missing = Self.options(of: suggested).intersection(meant)
            .subtracting(UnparsedOptions(suggested).values.keys)
        let options = Self.kept.filter(missing.contains).compactMap { name -> String? in
            guard let all = values[name], let last = all.last else { return nil }
            let value = name == "--endpoints" ? all.joined(separator: ",") : last
            return " \(name == "--environment" ? "-e" : name) \(Self.escaped(value))"
        }
        return "bandera \(words)" + Table.printable(options.joined())
    }

    /// Completes the commands in a message: those in single quotes, and those that end a line.
    func completing(_ message: String) -> String {
        let pieces = message.split(separator: "bandera ", omittingEmptySubsequences: false)
        return pieces.dropFirst().reduce(into: String(pieces.first ?? "")) { text, piece in
            guard ["'", ": ", "\n  "].contains(where: text.hasSuffix) else {
                text += "bandera \(piece)"
                return
            }
            let words = piece.prefix { $0 != "'" && $0 != "\n" }
            text +=
                self.command(
                    words.split(separator: " ", omittingEmptySubsequences: false).map {
                        $0 == "KEY" ? self.key ?? "KEY" : String($0)
                    }.joined(separator: " ")
                ) + piece[words.endIndex...]
        }
    }

    /// Whether a command names a change by its number, which is the same in all environments.
    private static func namesChange(_ command: String) -> Bool {
        let words = command.split(separator: " ")
        return ["undo", "proposal", "schedule"].contains(words.first)
            && words.prefix(3).contains { UInt64($0) != nil }
    }

    /// The key of the flag that the typed command names first.
    private var key: String? {
        guard ["flag", "release", "experiment"].contains(self.arguments.first),
            CommandPath(leading: self.arguments).names.count == 2,
            let word = self.arguments.dropFirst(2).first, word.first?.isLetter == true
        else { return nil }
        return Self.escaped(word)
    }

    /// The options of a command; without a connection, names such as `--ca` have other meanings.
    private static func options(of arguments: [String]) -> Set<String> {
        let path = CommandPath(leading: arguments)
        let names: Set<String> = self.optionsByCommand.withLock { known in
            if let names = known[path.names] { return names }
            let description = path.runnable.flatMap { try? CommandDescription.of($0) }
            let names = Set((description?.parameters ?? []).map(\.longName))
            known[path.names] = names
            return names
        }
        return names.contains("--endpoints") ? names : names.intersection(["--profile"])
    }

    /// A word for the shell, without the quotes that enclose a suggestion.
    private static func escaped(_ value: String) -> String {
        guard !value.isEmpty else { return "\"\"" }
        return value.map {
            $0.isLetter || $0.isNumber || "-_./:,@+".contains($0) ? "\($0)" : "\\\($0)"
        }
        .joined()
    }
}
