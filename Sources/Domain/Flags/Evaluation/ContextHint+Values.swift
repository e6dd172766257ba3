/// Hints about values that an operator cannot compare.
extension ContextHint {
    /// Numbers that are dates from 1973 to 5138 as seconds, and before 1974 as milliseconds.
    private static let seconds = 1e8..<1e11

    /// The hint for the value of a clause's attribute; `nil` if the clause can compare it.
    init?(for value: Value, in clause: Clause, isField: Bool) {
        let name = Explainer.attribute(clause.attribute)
        guard clause.comparison != .exists else { return nil }
        if case .object(let fields) = value {
            guard let member = fields.first?.name else { return nil }
            let path = (name.hasPrefix("/") ? name : Self.path([name])) + Self.path([member])
            self.init(.nestedAttribute, name, found: value.json, suggestion: path)
            return
        }
        let compared = clause.converted(attribute: value)
        guard let (code, better) = Self.remedy(for: compared, in: clause.converted) else {
            return nil
        }
        if code == .otherType, isField {
            self.init(.fieldIsString, name, found: value.json, suggestion: value.json)
        } else {
            self.init(code, name, found: value.json, suggestion: better.json)
        }
    }

    /// The RFC 6901 path of nested members.
    static func path(_ names: [String]) -> String {
        names.map { "/" + $0.replacing("~", with: "~0").replacing("/", with: "~1") }.joined()
    }

    private static func remedy(for value: Value, in clause: Clause) -> (Code, Value)? {
        switch clause.comparison {
        case .isIn:
            guard !clause.values.contains(value), value.longNumber == nil else { return nil }
            let text = value.description.lowercased()
            let others = clause.values.filter { $0.kind != value.kind }
            let twin = others.first { $0.description.lowercased() == text }
            let example = others.count == clause.values.count ? others.first : nil
            return (twin ?? example).map { (.otherType, $0) }
        case .numberEqual, .numberLess, .numberLessOrEqual, .numberGreater, .numberGreaterOrEqual:
            guard value.finiteNumber == nil else { return nil }
            return (Self.number(in: value).map(Value.number) ?? clause.values.first).map {
                (.otherType, $0)
            }
        case .before, .after: return Self.time(for: value)
        case .versionEqual, .versionLess, .versionLessOrEqual, .versionGreater,
            .versionGreaterOrEqual:
            if case .string(let text) = value, SemanticVersion(text) != nil { return nil }
            return (.version, .string(Self.version(for: value.description) ?? "1.2.3"))
        case .startsWith, .endsWith, .contains, .matches, .inNetwork:
            return value.kind == .string ? nil : (.otherType, .string(value.description))
        case .position: return value.unitText == nil ? (.unit, "user-42") : nil
        default: return nil
        }
    }

    private static func number(in value: Value) -> Double? {
        Double(value.description).flatMap { $0.isFinite ? $0 : nil }
    }

    private static func time(for value: Value) -> (Code, Value)? {
        let number = Self.number(in: value)
        if let number, Self.seconds.contains(number) {
            return (.timeInSeconds, .number((number * 1_000).rounded(.down)))
        }
        guard value.moment == nil else { return nil }
        // Milliseconds in quotes, microseconds, nanoseconds; no offset, no seconds.
        let candidates: [Value] =
            number.map { number in [1, 1e3, 1e6].map { .number((number / $0).rounded(.down)) } }
            ?? ["Z", ":00Z"].map { .string(value.description + $0) }
        return (.time, candidates.first { $0.moment != nil } ?? "2026-01-31T09:30:00Z")
    }

    /// The full form of a version such as `v2.1`.
    private static func version(for text: String) -> String? {
        let bare = text.drop { $0 == "v" || $0 == "V" }
        let core = bare.prefix { $0 != "-" && $0 != "+" }
        let parts = core.split(separator: ".").map { UInt64($0).map { String($0) } ?? String($0) }
        let version =
            (parts + ["0", "0"]).prefix(3).joined(separator: ".") + bare.dropFirst(core.count)
        return SemanticVersion(version) == nil ? nil : version
    }
}
