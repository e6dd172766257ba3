import RepositoryTestKit

/// An `import` line, taken apart.
struct ImportLine: Equatable {
    var number: Int
    var module: String
    var hasAccessLevel: Bool
    var attributes: [String]

    private static let accessLevels: Set<String> = ["public", "package", "internal", "private"]
    private static let kinds: Set<String> = [
        "class", "enum", "func", "let", "protocol", "struct", "typealias", "var",
    ]

    /// `nil` when the line imports nothing.
    init?(_ line: Substring, number: Int) {
        guard line.mentions("import") else { return nil }
        var words = line.split(whereSeparator: \.isWhitespace)[...]
        var attributes: [String] = []
        while let word = words.first, word.hasPrefix("@") {
            attributes.append(String(word))
            words.removeFirst()
        }
        let hasAccessLevel = words.first.map { Self.accessLevels.contains(String($0)) } ?? false
        if hasAccessLevel { words.removeFirst() }
        guard words.first == "import", words.count > 1 else { return nil }
        words.removeFirst()
        if let kind = words.first, Self.kinds.contains(String(kind)) { words.removeFirst() }
        guard let path = words.first, let module = path.split(separator: ".").first else {
            return nil
        }
        self.number = number
        self.module = String(module)
        self.hasAccessLevel = hasAccessLevel
        self.attributes = attributes
    }
}

/// One Swift file of a target, as text.
struct SourceFile {
    let path: String
    let text: String
    let lines: [Substring]
    let imports: [ImportLine]

    /// The targets that may hand on what they import (`@_exported`).
    static let reexporting: Set<String> = [
        "BanderaClient", "BanderaClientProtocol", "BanderaPlatform", "Flags",
    ]
    /// The files of the panel that run before the caller is known.
    static let panelEntrances = [
        "Core/PanelBackend.swift", "Core/PanelContext.swift", "Core/PanelSite.swift",
        "Core/LivePage.swift", "Branding/LogoRoute.swift", "SignIn/",
    ]
    static let linesMax = 600

    init(path: String, text: String) {
        self.path = path
        self.text = text
        self.lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        self.imports = self.lines.enumerated().compactMap { ImportLine($1, number: $0 + 1) }
    }

    /// Every rule that the file breaks, as `path:line: what`.
    func violations(in target: Target, permitted: Set<String>) -> [String] {
        self.importViolations(target.name, permitted) + self.lengthViolations()
            + self.wordViolations() + (target.name == "Panel" ? self.panelViolations() : [])
    }

    /// The panel reads through views that the service layer has limited to the caller.
    private func panelViolations() -> [String] {
        let precedesCaller = Self.panelEntrances.contains { self.path.contains($0) }
        let whole = /\b(?:FlagStore\b(?!\.Stored)|FlagStoreContents\b|Ledger(?:Folder)?\b)/
        let anonymous = /\b(?:AnonymousView|PanelBackend|SignInBackend|PanelState)\b/
        let words = ["FlagStore", "Ledger", "AnonymousView", "Backend", "PanelState"]
        return self.lines.enumerated().compactMap { index, line in
            guard words.contains(where: { line.mentions($0) }), ImportLine(line, number: 0) == nil,
                let name = line.firstMatch(of: whole.wordBoundaryKind(.simple))
                    ?? (precedesCaller
                        ? nil : line.firstMatch(of: anonymous.wordBoundaryKind(.simple)))
            else { return nil }
            return "\(self.path):\(index + 1): \(name.output) is not limited to the caller"
        }
    }

    private func importViolations(_ target: String, _ permitted: Set<String>) -> [String] {
        self.imports.flatMap { line -> [String] in
            var found: [String] = []
            if !permitted.contains(line.module) {
                found.append("\(target) may not import \(line.module)")
            }
            if !line.hasAccessLevel { found.append("import without an access level") }
            if !line.attributes.isEmpty,
                !Self.reexporting.contains(target) || line.attributes != ["@_exported"]
            {
                found.append("import with \(line.attributes.joined(separator: " "))")
            }
            return found.map { "\(self.path):\(line.number): \($0)" }
        }
    }

    /// Looks for the words in the whole text first: the expressions are slow, and nearly always idle.
    private func wordViolations() -> [String] {
        let banned: [(what: String, words: [String], pattern: Regex<Substring>)] = [
            ("TODO or FIXME", ["TODO", "FIXME"], /\b(?:TODO|FIXME)\b/),
            ("try!", ["try!"], /\btry!/),
            ("as!", ["as!"], /\bas!/),
            (
                "assert instead of precondition", ["assert(", "assertionFailure("],
                /\bassert(?:ionFailure)?\(/
            ),
            (
                "a name that says nothing", ["Manager", "Helper", "Util", "Info"],
                /\b(?:struct|class|enum|actor|protocol) \w*(?:Manager|Helper|Util|Utils|Info)\b/
            ),
        ]
        let suspects = banned.filter { rule in rule.words.contains { self.text.mentions($0) } }
        guard !suspects.isEmpty else { return [] }
        return self.lines.enumerated().flatMap { index, line in
            suspects.filter { rule in
                rule.words.contains(where: { line.mentions($0) }) && line.contains(rule.pattern)
            }
            .map { "\(self.path):\(index + 1): \($0.what)" }
        }
    }

    /// Nobody reads generated code from top to bottom.
    private func lengthViolations() -> [String] {
        guard !self.text.hasPrefix("// Generated by proto/generate") else { return [] }
        // A final newline leaves an empty last element.
        let count = self.lines.last?.isEmpty == true ? self.lines.count - 1 : self.lines.count
        return count > Self.linesMax ? ["\(self.path): \(count) lines"] : []
    }
}
