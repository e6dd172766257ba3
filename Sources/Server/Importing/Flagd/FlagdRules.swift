internal import Flags

/// Reads the conditions of flagd, which are JsonLogic.
struct FlagdRules {
    typealias Variable = (attribute: String, fallback: Value)

    private static let numbers: [String: (straight: ClauseOperator, turned: ClauseOperator)] = [
        "<": (.numberLess, .numberGreater), "<=": (.numberLessOrEqual, .numberGreaterOrEqual),
        ">": (.numberGreater, .numberLess), ">=": (.numberGreaterOrEqual, .numberLessOrEqual),
    ]
    private static let versions: [String: [ClauseOperator]] = [
        "=": [.versionEqual], "!=": [.versionLess, .versionGreater], "<": [.versionLess],
        "<=": [.versionLessOrEqual], ">": [.versionGreater], ">=": [.versionGreaterOrEqual],
    ]
    private static let clock = "/$flagd/timestamp"

    private let evaluators: [String: Part]
    private let known = SourceSegments()
    /// Whether each evaluator gives a Boolean, by its name and whether `null` counts as one.
    private let booleans = Memo()

    private final class Memo { var results: [[String]: Bool] = [:] }

    init(evaluators: [String: Part]) { self.evaluators = evaluators }

    /// What a `$ref` refers to.
    func evaluator(_ reference: Part) throws -> (name: String, rule: Part) {
        let name = try reference.text("$ref")
        guard let rule = self.evaluators[name] else {
            throw reference.obstacle(.segmentNotInFiles(TextRules.abridged(name)))
        }
        return (name, rule)
    }

    /// Holds if the expression is truthy.
    func condition(_ part: Part) throws -> Condition {
        if let value = part.scalar {
            return [.null, .bool(false), .number(0), .string("")].contains(value) ? .never : .always
        }
        let (name, arguments) = try part.operation()
        switch name {
        case "and" where !arguments.isEmpty: return .all(try arguments.map(self.condition))
        case "or": return .any(try arguments.map(self.condition))
        case "!" where arguments.count == 1: return .not(try self.condition(arguments[0]))
        case "!!" where arguments.count == 1: return try self.condition(arguments[0])
        case "!=": return .not(try Self.compare("==", arguments, at: part))
        case "!==": return .not(try Self.compare("===", arguments, at: part))
        case "$ref":
            let (name, rule) = try self.evaluator(part)
            return try self.known.condition(name, at: part) {
                SourceSegment(SegmentDefinition(key: name.asKey), try self.condition(rule))
            }
        case "var":
            guard let variable = try Self.variable(part) else {
                throw part.obstacle(.comparisonUnusable(name))
            }
            let falsy = [Value.bool(false), .number(0), .string("")]
            return Self.about(
                variable,
                .clause(Clause(attribute: variable.attribute, .isIn, falsy, isNegated: true))
            )
        case "missing":
            let names = try (arguments.first?.elements ?? arguments).map {
                try Self.attribute($0.string ?? "", at: $0)
            }
            return .any(names.flatMap { [.not(.exists($0)), .compare($0, .isIn, [.string("")])] })
        default: return try Self.compare(name, arguments, at: part)
        }
    }

    /// Whether an expression that ``condition(_:)`` has read gives `true` or `false`, and nothing else.
    func isBoolean(_ part: Part, orNull: Bool) throws -> Bool {
        if let value = part.scalar { return value.kind == .bool }
        let (name, arguments) = try part.operation()
        switch name {
        case "and", "or":
            return try !arguments.isEmpty
                && arguments.allSatisfy { try self.isBoolean($0, orNull: orNull) }
        case "$ref":
            let (name, rule) = try self.evaluator(part)
            let result =
                try self.booleans.results[[name, "\(orNull)"]]
                ?? self.isBoolean(rule, orNull: orNull)
            self.booleans.results[[name, "\(orNull)"]] = result
            return result
        case "starts_with", "ends_with", "sem_ver": return orNull
        default: return name != "var" && name != "missing"
        }
    }

    /// `nil` unless it is a `var` with literal arguments.
    static func variable(_ part: Part) throws -> Variable? {
        guard part["var"] != nil, case let arguments = try part.operation().arguments,
            let name = arguments.first?.string,
            let fallback = arguments.count > 1 ? arguments[1].scalar : .null
        else { return nil }
        return (try self.attribute(name, at: part), fallback)
    }

    private static func attribute(_ name: String, at part: Part) throws -> String {
        let path = name.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        // JsonLogic can also read the length and the elements of a list.
        guard !path.contains(""), name != "$flagd.flagKey",
            !path.dropFirst().contains(where: { $0 == "length" || Int($0) != nil })
        else { throw part.obstacle(.attributeUnusable(TextRules.abridged(name))) }
        return path.attribute
    }

    /// A comparison of one variable with literals.
    private static func compare(
        _ name: String,
        _ arguments: [Part],
        at part: Part
    ) throws -> Condition {
        let known = ["==", "===", "in", "starts_with", "ends_with", "sem_ver"] + self.numbers.keys
        guard known.contains(name) else {
            throw part.obstacle(.operatorUnknown(TextRules.abridged(name)))
        }
        let unusable = part.obstacle(.comparisonUnusable(name))
        guard let index = arguments.firstIndex(where: { $0["var"] != nil }),
            var variable = try self.variable(arguments[index])
        else { throw unusable }
        let attribute = variable.attribute
        let others = try arguments.indices.filter { $0 != index }.map { try arguments[$0].value() }
        let condition: Condition
        switch (name, index, others.count, others.last ?? .null) {
        case ("==", _, 1, .null), ("===", _, 1, .null): condition = .not(.exists(attribute))
        case ("==", _, 1, let value), ("===", _, 1, let value):
            guard arguments[1 - index].scalar != nil else { throw unusable }
            let equal = Condition.compare(attribute, .isIn, [value])
            let isDisputed =
                name == "==" && variable.fallback == .null
                && [.bool(false), .number(0)].contains(value)
            condition = isDisputed ? .except(equal, .exceptEnginesDiffer(attribute)) : equal
        case ("in", 0, 1, .array(let values)):
            guard
                arguments[1].elements?.allSatisfy({ $0.scalar != nil && $0.scalar != .null })
                    == true
            else { throw unusable }
            condition = .compare(attribute, .isIn, values)
        case ("in", 1, 1, .string(let text)):
            condition = .except(
                .compare(attribute, .contains, [.string(text)]),
                .exceptListContaining(attribute)
            )
        case ("starts_with", 0, 1, .string(let text)), ("ends_with", 0, 1, .string(let text)):
            condition = .compare(
                attribute,
                name == "starts_with" ? .startsWith : .endsWith,
                [.string(text)]
            )
        case ("sem_ver", 0, 2, let version):
            guard let found = self.version(attribute, arguments[1].string ?? "", version) else {
                throw unusable
            }
            condition = found
        default:
            guard let comparison = self.numbers[name],
                others.count == 1 || others.count == 2 && index == 1 && name.hasPrefix("<"),
                others.allSatisfy({ $0.kind == .number })
            else { throw unusable }
            condition = .all(
                others.enumerated().map {
                    .compare(attribute, $0 < index ? comparison.turned : comparison.straight, [$1])
                }
            )
            if variable.fallback == .null { variable.fallback = .number(0) }
        }
        return self.about(variable, condition)
    }

    /// The condition, with the variable's default for contexts that lack it.
    private static func about(_ variable: Variable, _ condition: Condition) -> Condition {
        let (attribute, fallback) = variable
        guard attribute != self.clock else { return .except(condition, .exceptWithout(attribute)) }
        guard fallback != .null else { return condition }
        let holds = condition.holds(for: attribute, fallback)
        guard holds != condition.holds(for: attribute, .null) else { return condition }
        return holds
            ? .any([condition, .not(.exists(attribute))]) : .all([condition, .exists(attribute)])
    }

    private static func version(_ attribute: String, _ name: String, _ version: Value) -> Condition?
    {
        if let comparisons = self.versions[name] {
            return .any(comparisons.map { .compare(attribute, $0, [version], isLenient: true) })
        }
        guard name == "^" || name == "~", Condition.accepts(.versionEqual, version, isLenient: true)
        else { return nil }
        let text = if case .string(let text) = version { text } else { version.json }
        let numbers =
            text.drop { !$0.isNumber }.prefix { $0 != "-" && $0 != "+" }.split(separator: ".").map {
                UInt32($0)
            } + [0]
        guard let major = numbers[0].map(Int.init), let minor = numbers[1].map(Int.init) else {
            return nil
        }
        // The same major version, or also the same minor one.
        let ends =
            name == "^"
            ? ["\(major).0", "\(major + 1).0"] : ["\(major).\(minor)", "\(major).\(minor + 1)"]
        return .all(
            zip([ClauseOperator.versionGreaterOrEqual, .versionLess], ends).map {
                .compare(attribute, $0, [.string("\($1).0-0")], isLenient: true)
            }
        )
    }
}

extension Part {
    /// The operator and the arguments of an expression.
    func operation() throws -> (name: String, arguments: [Part]) {
        try self.budget.spend(1)
        guard let only = self.members?.first, self.members?.count == 1 else {
            throw self.obstacle(.memberOfOtherType("targeting"))
        }
        return (only.name, only.part.elements ?? [only.part])
    }
}
