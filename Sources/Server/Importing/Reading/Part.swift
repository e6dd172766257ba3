internal import Declarative
internal import Flags

/// Why one flag or segment cannot be imported.
struct Obstacle: Error {
    let reason: Phrase
    /// The file and the line; empty if the flag as a whole is meant.
    var place = ""
    /// Whether nothing is lost: every context gets the default in the code, as it does from a missing flag.
    var isHarmless = false
}

/// A value in a file of another system; a member that is `null` counts as missing.
struct Part {
    let file: String
    let node: FileNode
    let budget: WorkBudget
    /// Whether it is from a line or a string of its own, whose place `file` is.
    var isEmbedded = false

    var place: String {
        guard !self.isEmbedded, let line = self.node.line else { return self.file }
        return "\(self.file):\(line)"
    }

    /// What a string of JSON contains; anything else as it is.
    func unwrapped() throws -> Part {
        try self.string.map { try Part(json: Array($0.utf8), at: self.place, self.budget) } ?? self
    }

    func obstacle(_ reason: Phrase) -> Obstacle { Obstacle(reason: reason, place: self.place) }

    /// An error of the whole file.
    func failure(_ reason: Phrase) -> ImportFailure {
        ImportFailure(.atPlace(self.place, reason))
    }

    subscript(name: String) -> Part? {
        self.node.member(name).map(self.part).flatMap { $0.scalar == .null ? nil : $0 }
    }

    /// `nil` unless it is an object.
    var members: [(name: String, part: Part)]? {
        guard case .object(let members) = self.node.content else { return nil }
        return members.map { ($0.name, self.part($0.node)) }
    }

    /// `nil` unless it is a list.
    var elements: [Part]? {
        guard case .list(let nodes) = self.node.content else { return nil }
        return nodes.map(self.part)
    }

    var scalar: Value? { if case .scalar(let value) = self.node.content { value } else { nil } }

    var string: String? { if case .string(let text)? = self.scalar { text } else { nil } }

    var number: Double? { if case .number(let number)? = self.scalar { number } else { nil } }

    /// The value; throws for a number that would lose digits.
    func value() throws -> Value {
        try self.budget.spend((self.string?.utf8.count ?? 0) / 16)
        switch self.node.content {
        case .scalar(let value): return value
        case .invalid(let reason): throw self.obstacle(.untranslated(reason))
        case .list: return .array(try (self.elements ?? []).map { try $0.value() })
        case .object:
            let fields = try (self.members ?? []).map {
                Value.Field(name: $0.name, value: try $0.part.value())
            }
            return .object(fields.sortedByName())
        }
    }

    func required(_ name: String) throws -> Part {
        guard let part = self[name] else { throw self.obstacle(.memberMissing(name)) }
        return part
    }

    /// A string, or the text of a number or a Boolean.
    func text(_ name: String, default fallback: String? = nil) throws -> String {
        if self[name] == nil, let fallback { return fallback }
        return try self.required(name).text(called: name)
    }

    func texts(_ name: String) throws -> [String] {
        try self.list(name).map { try $0.text(called: name) }
    }

    func bool(_ name: String) throws -> Bool {
        try self.typed(name) { if case .bool(let value)? = $0.scalar { value } else { nil } }
            ?? false
    }

    func number(_ name: String) throws -> Double? { try self.typed(name, \.number) }

    func whole(_ name: String) throws -> Int? {
        try self.typed(name) { $0.number.flatMap { Value.isWhole($0) ? Int(exactly: $0) : nil } }
    }

    /// Empty if it is missing.
    func list(_ name: String) throws -> [Part] { try self.typed(name, \.elements) ?? [] }

    /// Empty if it is missing.
    func object(_ name: String) throws -> [(name: String, part: Part)] {
        try self.typed(name, \.members) ?? []
    }

    private func typed<Result>(_ name: String, _ read: (Part) -> Result?) throws -> Result? {
        try self.budget.spend(1)
        guard let part = self[name] else { return nil }
        guard let result = read(part) else { throw part.obstacle(.memberOfOtherType(name)) }
        return result
    }

    private func text(called name: String) throws -> String {
        guard let scalar = self.scalar, scalar != .null else {
            throw self.obstacle(.memberOfOtherType(name))
        }
        return self.string ?? scalar.json
    }

    private func part(_ node: FileNode) -> Part {
        self.budget.count(1)
        return Part(file: self.file, node: node, budget: self.budget, isEmbedded: self.isEmbedded)
    }
}

extension Part {
    init(json: [UInt8], at place: String, _ budget: WorkBudget) throws {
        try budget.spend(json.count / 8)
        guard let parsed = try? DeclarativeFile.parse(json, path: "line.json") else {
            throw Obstacle(reason: .notJSON, place: place)
        }
        self.init(file: place, node: parsed.root, budget: budget, isEmbedded: true)
    }
}

/// The objects of one kind in the files, by their environment and key.
struct Catalog {
    /// Under an empty name are those whose file names no environment.
    private var parts: [String: [String: Part]] = [:]

    var environments: [String] { self.parts.keys.filter { !$0.isEmpty }.sorted() }

    /// Adds an object; throws if another file has it with other contents.
    mutating func add(_ part: Part, key: String, in environment: String = "") throws {
        let other = self.parts[environment, default: [:]].updateValue(part, forKey: key)
        guard let other, other.node.value != part.node.value else { return }
        throw part.failure(.definedTwice(TextRules.abridged(key), other.place))
    }

    /// Those of an environment, and those that name none.
    func all(in environment: String) -> [String: Part] {
        (self.parts[environment] ?? [:]).merging(self.parts[""] ?? [:]) { own, _ in own }
    }
}
