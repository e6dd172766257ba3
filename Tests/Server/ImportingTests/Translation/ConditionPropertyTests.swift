import ClusterTestKit
import Importing
import PropertyTestKit
import Testing

/// Nested conditions keep their meaning when they become flat rules and helper segments.
struct ConditionPropertyTests {
    /// A random condition in two formats, with its meaning.
    private struct Formula {
        let growthBook: JSON
        let flagd: JSON
        let holds: (JSON) -> Bool
    }

    private static let attributes = ["x", "y", "z"]
    private static let values: [JSON] = ["a", "b"]

    /// All contexts in which each attribute has one of the values, or is missing.
    private static let contexts: [JSON] = attributes.reduce([[:]]) { contexts, name in
        contexts + values.flatMap { value in contexts.map { $0.merging([name: value]) } }
    }

    private static func formula(depth: Int, _ random: inout SeededGenerator) -> Formula {
        guard depth > 0, !random.isOne(in: 4) else {
            let name = random.pick(self.attributes)
            let listed = random.some(self.values, most: 3)
            return Formula(
                growthBook: [name: ["$in": JSON(listed)]],
                flagd: ["in": [["var": "\(name)"], JSON(listed)]]
            ) { listed.contains($0[name]) }
        }
        let name = random.pick(["not", "and", "or"])
        guard name != "not" else {
            let inner = self.formula(depth: depth - 1, &random)
            return Formula(growthBook: ["$not": inner.growthBook], flagd: ["!": [inner.flagd]]) {
                !inner.holds($0)
            }
        }
        let parts = (0...random.below(3)).map { _ in self.formula(depth: depth - 1, &random) }
        return Formula(
            growthBook: ["$\(name)": JSON(parts.map(\.growthBook))],
            flagd: [name: JSON(parts.map(\.flagd))]
        ) { context in
            let results = parts.map { $0.holds(context) }
            return name == "and" ? !results.contains(false) : results.contains(true)
        }
    }

    @Test func theFirstRuleThatHoldsDecidesForEveryContext() throws {
        var random = SeededGenerator(seed: PropertyCases.seed("imported conditions"))
        for _ in 0..<PropertyCases.count(100) {
            let rules = (0...random.below(3)).map { _ in
                (formula: Self.formula(depth: 3, &random), isOn: !random.isOne(in: 3))
            }
            let forced = rules.map { rule -> JSON in
                ["condition": rule.formula.growthBook, "force": rule.isOn ? true : false]
            }
            let choices = rules.flatMap { rule -> [JSON] in
                [rule.formula.flagd, rule.isOn ? "on" : "off"]
            }
            let files: [ImportSystem: JSON] = [
                .growthbook: ["features": ["f": ["defaultValue": false, "rules": JSON(forced)]]],
                .flagd: ["flags": ["f": Sample.flagd(["if": JSON(choices)])]],
            ]
            for (system, file) in files {
                let flag = try Imported(system, file)
                try #require(flag.report == "f is exact", "\(file)")
                for context in Self.contexts {
                    let isOn = rules.first { $0.formula.holds(context) }?.isOn ?? false
                    let value = try flag.value(context)
                    try #require(value == JSON(booleanLiteral: isOn), "\(context) in \(file)")
                }
            }
        }
    }
}
