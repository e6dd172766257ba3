internal import FlagStore
package import Flags

/// A part of all users.
package enum UserShare: Hashable, Sendable {
    case nobody
    /// Some users or none: the analysis cannot tell.
    case possibly
    /// The users with certain attributes.
    case some
    /// The users in certain buckets, whatever their attributes.
    case percentage(RolloutPercentage)
}

/// All possible users, as the variables of a decision diagram: their attributes and their buckets.
///
/// Lists of values and buckets are modeled exactly. Any other clause is a variable of its own, so a set
/// of users can contain impossible ones, such as those older than 21 and not older than 18. It never
/// lacks a possible one that has the attribute to bucket by.
final class UserSpace {
    typealias Node = DecisionDiagram.Node
    private typealias Edge = DecisionDiagram.Edge

    private enum Variable: Hashable {
        /// The class of the value of a context's field.
        case field(String)
        /// Whether an attribute, which can be a list, has a value of a class.
        case element(String, Int)
        /// Whether an attribute has a value that `in` can compare.
        case comparable(String)
        case clause(OpaqueClause)
        /// The place of a unit in the order that a hashing gives.
        case bucket(String, Hashing)

        var attribute: String {
            switch self {
            case .field(let name), .element(let name, _), .comparable(let name),
                .bucket(let name, _):
                name
            case .clause(let opaque): opaque.clause.attribute
            }
        }
    }

    /// A clause whose hash costs the same for any number of values.
    private struct OpaqueClause: Hashable {
        let clause: Clause

        func hash(into hasher: inout Hasher) {
            hasher.combine(self.clause.attribute)
            hasher.combine(self.clause.values.first)
        }
    }

    /// Buckets come last in the diagram, so that a set that starts with one depends on nothing else.
    private static let firstBucket = 1 << 30
    /// The length up to which the values of every list are told apart.
    private static let shortListMax = 256
    /// The comparison of targets and segments, which also matches numbers by their digits.
    private static let isUnit = ClauseOperator("")

    /// The closures that its operations call must not use it.
    @safe @exclusivity(unchecked) var diagram: DecisionDiagram
    private var variables = IndexedSet<Variable>()
    /// For each attribute and comparison, the class of each value: no list tells its members apart.
    private var classes: [[String]: [Value: Int]] = [:]
    /// By class; class 0 has the values that no list contains.
    private var classSizes = [0]
    private var hasSplitClass = false

    private let trustsTypes: Bool

    /// - Parameter trustsTypes: leaves out the users with an attribute that a clause cannot compare.
    init(steps: Int, trustsTypes: Bool = false) {
        (self.diagram, self.trustsTypes) = (DecisionDiagram(steps: steps), trustsTypes)
    }

    /// Repeats `build` if a list split a class, which outdates the sets that were built before.
    func settled<Result>(_ build: () -> Result) -> Result {
        while true {
            self.hasSplitClass = false
            let result = build()
            if !self.hasSplitClass { return result }
        }
    }

    /// The users whose attribute is one of `units`.
    func users(_ attribute: String, in units: [String], isEdited: Bool) -> Node {
        guard !units.isEmpty else { return .no }
        let values = units.map(Value.string)
        return self.users(
            meeting: Clause(attribute: attribute, Self.isUnit, values),
            isEdited: isEdited
        )
    }

    /// The users who meet a clause; only an edited object is worth telling apart the values of a long list.
    func users(meeting clause: Clause, isEdited: Bool) -> Node {
        var clause = clause
        clause.attribute = Self.name(of: clause.attribute)
        guard self.diagram.spend(1) else { return .no }
        if clause.comparison == .position, EvaluationContext.fieldNames.contains(clause.attribute) {
            return self.users(withPosition: clause)
        }
        if clause.comparison == .exists,
            self.trustsTypes || EvaluationContext.fieldNames.contains(clause.attribute)
        {
            let present = self.users(having: clause.attribute)
            return clause.isNegated ? self.diagram.not(present) : present
        }
        guard [.isIn, Self.isUnit].contains(clause.comparison), !clause.ignoresCase,
            !clause.isLenient,
            isEdited || clause.values.count <= Self.shortListMax,
            !clause.values.contains(where: Self.matchesDigits)
        else { return self.users(withOpaque: clause) }
        guard self.diagram.spend(clause.values.count / 8) else { return .no }
        return EvaluationContext.fieldNames.contains(clause.attribute)
            ? self.users(withField: clause) : self.users(withElement: clause)
    }

    /// A condition about which nothing is known.
    func unknown(_ name: String) -> Node {
        self.users(with: .clause(OpaqueClause(clause: Clause(attribute: name, .segment))))
    }

    /// Divides users by their bucket; the last part takes the rest.
    func split(
        _ parts: [(weight: UInt32, result: Node)],
        by attribute: String,
        _ hashing: Hashing
    ) -> Node {
        let name = Self.name(of: attribute)
        let bucket = self.number(.bucket(name, hashing.ordering))
        var sum = 0
        let edges = parts.enumerated().map { index, part in
            sum += Int(part.weight)
            let end = Int(hashing.share(below: UInt32(clamping: sum)))
            let isLast = index == parts.count - 1 || end >= Int(WeightedVariation.total)
            return Edge(end: isLast ? .max : end, node: part.result)
        }
        return self.diagram.branch(on: bucket, edges)
    }

    /// The size of a set of users.
    func share(of users: Node) -> UserShare {
        guard users != .no else { return .nobody }
        let total = Int(WeightedVariation.total)
        let size: Int? = self.diagram.fold(users) {
            $0 * total
        } branch: { variable, edges in
            guard variable >= Self.firstBucket else { return nil }
            var (sum, start) = (0, 0)
            for edge in edges {
                let end = min(edge.end, total)
                sum += (edge.summary ?? 0) * (end - start)
                start = end
            }
            return sum / total
        }
        guard let size else { return self.isInhabited(users) ? .some : .possibly }
        return RolloutPercentage(thousandths: UInt32(max(size, 1))).map { .percentage($0) } ?? .some
    }

    /// Whether a set has users, however clauses depend on each other and wherever named units are hashed.
    private func isInhabited(_ users: Node) -> Bool {
        var units: Set<String> = []
        var tests: [String: Int] = [:]
        for variable in self.variables.elements {
            if case .bucket = variable {
                units.insert(variable.attribute)
            } else {
                tests[variable.attribute, default: 0] += 1
            }
        }
        let found: (inSomeBucket: Bool, inEveryBucket: Bool) = self.diagram.fold(users) {
            ($0 == 1, $0 == 1)
        } branch: { number, edges in
            let some = edges.map(\.summary.inSomeBucket)
            let every = edges.map(\.summary.inEveryBucket)
            switch self.variables.elements[number % Self.firstBucket] {
            case .bucket: return (some.contains(true), !every.contains(false))
            case .clause(let opaque) where tests[opaque.clause.attribute] != 1:
                return (!some.contains(false), !every.contains(false))
            case let variable where units.contains(variable.attribute):
                return (some[0] || every.contains(true), every.contains(true))
            default: return (some.contains(true), every.contains(true))
            }
        }
        return found.inSomeBucket
    }

    private func users(withField clause: Clause) -> Node {
        // An empty field is missing, and meets no clause, negated or not.
        let missing = Value.string("")
        let values = clause.values.filter { $0.kind == .string && $0 != missing }
        let classes = self.classes(
            of: clause.isNegated ? values + [missing] : values,
            [clause.attribute]
        )
        let (inside, outside): (Node, Node) = clause.isNegated ? (.no, .yes) : (.yes, .no)
        let edges = classes.flatMap {
            [Edge(end: $0, node: outside), Edge(end: $0 + 1, node: inside)]
        }
        return self.diagram.branch(
            on: self.number(.field(clause.attribute)),
            edges + [Edge(end: .max, node: outside)]
        )
    }

    /// A field is never a list, so it has one bucket, or none if it is missing.
    private func users(withPosition clause: Clause) -> Node {
        let ranges = clause.values.compactMap { PositionRange($0) }.map { range in
            let width = max(range.from, range.to) - range.from
            return self.split(
                [(range.from, .no), (width, .yes), (0, .no)],
                by: clause.attribute,
                range.hashing
            )
        }
        let inside = self.diagram.first(of: ranges)
        let met = clause.isNegated ? self.diagram.not(inside) : inside
        return self.diagram.when(self.users(having: clause.attribute), met)
    }

    private func users(having attribute: String) -> Node {
        EvaluationContext.fieldNames.contains(attribute)
            ? self.users(withField: Clause(attribute: attribute, .isIn, isNegated: true))
            : self.users(with: .comparable(attribute))
    }

    private func users(withOpaque clause: Clause) -> Node {
        guard self.trustsTypes else {
            return self.users(with: .clause(OpaqueClause(clause: clause)))
        }
        let present = self.users(having: clause.attribute)
        // A variable for each value, so that a list implies a longer one.
        let matches = clause.values.map { value in
            var single = clause
            (single.values, single.isNegated) = ([value], false)
            return self.users(with: .clause(OpaqueClause(clause: single)))
        }
        let holds = self.diagram.first(of: matches)
        return self.diagram.when(present, clause.isNegated ? self.diagram.not(holds) : holds)
    }

    private func users(withElement clause: Clause) -> Node {
        let name = clause.attribute
        let comparable = self.users(with: .comparable(name))
        let classes = self.classes(of: clause.values, [name, clause.comparison.rawValue])
        let listed = self.diagram.first(of: classes.map { self.users(with: .element(name, $0)) })
        let met = clause.isNegated ? self.diagram.not(listed) : listed
        return self.diagram.when(comparable, met)
    }

    private func users(with variable: Variable) -> Node {
        self.diagram.branch(
            on: self.number(variable),
            [Edge(end: 1, node: .no), Edge(end: .max, node: .yes)]
        )
    }

    /// The classes that make up a list, in order; splits those that it contains in part.
    private func classes(of values: [Value], _ family: [String]) -> [Int] {
        var known = self.classes.removeValue(forKey: family) ?? [:]
        defer { self.classes[family] = known }
        let parts = Dictionary(grouping: Set(values)) { known[$0] ?? 0 }
        return parts.sorted { $0.key < $1.key }.map { old, part in
            if old != 0 {
                guard part.count < self.classSizes[old] else { return old }
                self.classSizes[old] -= part.count
                self.hasSplitClass = true
            }
            for value in part { known[value] = self.classSizes.count }
            self.classSizes.append(part.count)
            return self.classSizes.count - 1
        }.sorted()
    }

    private func number(_ variable: Variable) -> Int {
        let index = self.variables.insert(variable)
        return if case .bucket = variable { index + Self.firstBucket } else { index }
    }

    /// Whether a value is a number so long that it also matches strings.
    private static func matchesDigits(_ value: Value) -> Bool {
        if case .number(let number) = value {
            number.magnitude >= Value.wholeNumberMax
        } else {
            false
        }
    }

    private static func name(of attribute: String) -> String {
        attribute.isEmpty ? Flag.targetingKeyName : attribute
    }
}
