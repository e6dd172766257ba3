package import BanderaValues

/// The costly requests of a greedy tenant, in a drill and in the simulator.
package enum GreedyLoad: String, CaseIterable, Codable, Sendable {
    /// Evaluations of a long attribute against many regular expressions.
    case evaluations
    /// Writes of regular expressions that are slow to compile.
    case patterns
    /// Large change sets.
    case changeSets = "change_sets"

    /// The most patterns of `wideRules` that one request may have.
    package static let widePatternsMax = 3

    /// Rules that take about 0.2 s for `slowContext`.
    package static var slowRules: Value {
        Self.rules((0..<50).map { #"[\w.+-]{1,64}@customer\#($0)\.com"# })
    }

    /// A context with an attribute of nearly the longest size that patterns search.
    package static var slowContext: Value {
        ["targetingKey": "ana", "email": .string(String(repeating: "a", count: 8_000))]
    }

    /// Rules whose patterns take about 6 ms each to compile, and differ in each round.
    package static func wideRules(
        patterns count: Int = Self.widePatternsMax,
        round: Int = 0
    ) -> Value {
        Self.rules((0..<count).map { #"(?i)[\x{80}-\x{10FFFF}]\#(round)-\#($0)"# })
    }

    /// A flag that half of the users get.
    package static func flag(_ key: String, rules: Value = []) -> Value {
        [
            "key": .string(key), "enabled": true, "status": "active", "rollout_percentage": 50,
            "rules": rules,
        ]
    }

    private static func rules(_ patterns: [String]) -> Value {
        let clause: Value = [
            "attribute": "email", "operator": "matches", "values": .texts(patterns),
        ]
        return [["id": "greedy", "clauses": [clause], "serve": ["variation": "on"]]]
    }
}
