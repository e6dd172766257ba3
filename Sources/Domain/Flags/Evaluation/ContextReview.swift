internal import BanderaPatterns

/// Finds the hints of one explanation: each once, and at most `hintsMax`.
struct ContextReview {
    static let hintsMax = 10

    private let context: EvaluationContext
    /// The attributes and their members, by their folded names.
    private var spellings: [String: String] = [:]
    private var hints: [ContextHint] = []
    private var takenCount = 0
    private var segments: Set<String> = []
    private var compiler = PatternCompiler()

    init(_ context: EvaluationContext) {
        self.context = context
        for attribute in context.attributes {
            guard case .object(let members) = attribute.value else { continue }
            for member in members {
                let path = ContextHint.path([attribute.name, member.name])
                self.spellings[Self.folded(path)] = path
                self.spellings[Self.folded(member.name)] = path
            }
        }
        for attribute in context.attributes {
            self.spellings[Self.folded(attribute.name)] = attribute.name
        }
    }

    /// The hints that were found since the last call.
    mutating func take() -> ArraySlice<ContextHint> {
        defer { self.takenCount = self.hints.count }
        return self.hints[self.takenCount...]
    }

    /// Checks an attribute that a list is searched for, and returns its value.
    @discardableResult
    mutating func check(attribute: String) -> Value? {
        let value = AttributeReference(attribute).value(in: self.context)
        if value == nil { self.add(self.hint(forMissing: Explainer.attribute(attribute))) }
        return value
    }

    /// Checks an attribute that gave no bucket.
    mutating func check(unit attribute: String) {
        guard let value = self.check(attribute: attribute) else { return }
        let name = Explainer.attribute(attribute)
        self.add(ContextHint(.unit, name, found: value.json, suggestion: #""user-42""#))
    }

    /// Checks a clause, and the segments that it names.
    mutating func check(_ clause: Clause, in scope: borrowing some EvaluationScope, depth: Int = 0)
    {
        guard self.hints.count < Self.hintsMax else { return }
        guard clause.comparison == .segment else {
            guard var value = self.check(attribute: clause.attribute) else { return }
            if clause.comparison == .matches { self.checkPatterns(of: clause) }
            // The first element stands for a list.
            if case .array(let elements) = value {
                guard let first = elements.first else { return }
                if case .object(let members) = first, let member = members.first,
                    clause.comparison != .exists
                {
                    let name = Explainer.attribute(clause.attribute)
                    return self.add(self.hint(for: name, along: Self.parts(name) + [member.name]))
                }
                value = first
            }
            let isField = EvaluationContext.fieldNames.contains(
                Explainer.attribute(clause.attribute)
            )
            return self.add(ContextHint(for: value, in: clause, isField: isField))
        }
        guard depth < FlagsLimits.segmentDepthMax else { return }
        for key in clause.values.map(\.description) where self.segments.insert(key).inserted {
            guard let segment = scope.compiledSegment(key)?.segment.definition else { continue }
            if !segment.included.isEmpty || !segment.excluded.isEmpty {
                self.check(attribute: segment.attribute)
            }
            for inner in segment.rules.joined() { self.check(inner, in: scope, depth: depth + 1) }
        }
    }

    private mutating func checkPatterns(of clause: Clause) {
        let name = Explainer.attribute(clause.attribute)
        for case .string(let source) in clause.values {
            let program = try? self.compiler.program(source, ignoresCase: clause.ignoresCase)
            guard program == nil else { continue }
            self.add(ContextHint(.unportablePattern, name, found: "\"\(source)\"", suggestion: ""))
        }
    }

    private mutating func add(_ hint: ContextHint?) {
        guard let hint, self.hints.count < Self.hintsMax, !self.hints.contains(hint) else { return }
        self.hints.append(hint)
    }

    private func hint(forMissing name: String) -> ContextHint? {
        let parts = Self.parts(name)
        // A list or an object does not set the field of its name, and no path leads into it.
        if let field = parts.first, EvaluationContext.fieldNames.contains(field),
            let value = self.context.attribute(field)
        {
            return Self.hint(forField: field, value)
        }
        let path = ContextHint.path(parts)
        if parts.count > 1, AttributeReference(path).value(in: self.context) != nil {
            return ContextHint(.nestedAttribute, name, found: path, suggestion: path)
        }
        let folded = Self.folded(name)
        let others = name == Flag.targetingKeyName ? ["userid", "user", "key", "id"] : []
        let names = ["", "id", "key", "name", "s"].map { folded + $0 } + others
        guard !folded.isEmpty, let found = names.lazy.compactMap({ self.spellings[$0] }).first,
            AttributeReference(found).value(in: self.context) != nil
        else { return self.hint(for: name, along: parts) }
        return ContextHint(.otherName, name, found: found, suggestion: name)
    }

    /// The hint for a path that leads through a list.
    private func hint(for name: String, along parts: [String]) -> ContextHint? {
        for count in parts.indices.dropFirst() {
            let path = ContextHint.path(Array(parts[..<count]))
            guard let value = AttributeReference(path).value(in: self.context) else { break }
            guard case .array(let elements) = value else { continue }
            let members = parts[count...].filter { Int($0) == nil }
            let values = elements.prefix(2).compactMap { element in
                members.reduce(Value?.some(element)) { value, member in
                    if case .object(let fields) = value { fields.value(named: member) } else { nil }
                }
            }
            let flat = Value.string((parts[..<count] + members).joined(separator: "_"))
            let example = "{\(flat.json):\(Value.array(values).json)}"
            let list = count == 1 ? parts[0] : path
            return ContextHint(.pathThroughList, name, found: list, suggestion: example)
        }
        return nil
    }

    private static func parts(_ name: String) -> [String] {
        name.split { $0 == "." || $0 == "/" }.map(String.init)
    }

    private static func hint(forField name: String, _ value: Value) -> ContextHint? {
        let (code, part): (ContextHint.Code, Value?)
        switch value {
        case .array(let elements): (code, part) = (.listAsField, elements.first)
        case .object(let members):
            (code, part) = (
                .objectAsField, members.value(named: "id") ?? members.value(named: "key")
            )
        default: return nil
        }
        let text = Value.string(part?.description ?? "…")
        return ContextHint(code, name, found: value.json, suggestion: text.json)
    }

    /// Letters and digits only, in lower case.
    private static func folded(_ name: String) -> String {
        name.lowercased().filter { $0.isLetter || $0.isNumber }
    }
}
