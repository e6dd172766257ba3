import ClusterTestKit
import RepositoryTestKit

/// Small files of the other systems.
enum Sample {
    /// The paths of a system's files in the fuzzing corpus.
    static func paths(_ system: String) throws -> [String] {
        let folder = "Tests/Programs/FuzzTests/Corpus/import"
        return try Repository.entries(folder).filter { $0.hasPrefix("\(system)-") }.map {
            "\(Repository.root)/\(folder)/\($0)"
        }
    }

    /// A payload with rollouts, from their percentages by name.
    static func unleash(_ percentages: KeyValuePairs<String, Int>) -> JSON {
        let features = percentages.map { name, percent -> JSON in
            let parameters: JSON = ["rollout": "\(percent)", "groupId": "\(name)"]
            let strategy: JSON = ["name": "flexibleRollout", "parameters": parameters]
            return ["name": "\(name)", "enabled": true, "strategies": [strategy]]
        }
        return ["version": 2, "features": JSON(features)]
    }

    /// A payload with flags that are true for everybody, unless their fields change that.
    static func launchDarkly(_ flags: JSON, segments: JSON = [:]) -> JSON {
        let plain: JSON = [
            "on": true, "variations": [true, false], "offVariation": 1,
            "fallthrough": ["variation": 0],
        ]
        return ["flags": JSON(flags.members.mapValues(plain.merging)), "segments": segments]
    }

    /// A GrowthBook definition that is true where a condition holds.
    static func forced(if condition: JSON = [:]) -> JSON {
        ["defaultValue": false, "rules": [["condition": condition, "force": true]]]
    }

    /// The feature `a`, as the REST API returns it.
    static func growthBook(_ definition: JSON = Self.forced(), enabled: JSON = true) -> JSON {
        [
            "id": "a",
            "environments": ["production": ["enabled": enabled, "definition": "\(definition)"]],
        ]
    }

    /// A Boolean flag that is off by default.
    static func flagd(_ targeting: JSON) -> JSON {
        [
            "state": "ENABLED", "variants": ["on": true, "off": false], "defaultVariant": "off",
            "targeting": targeting,
        ]
    }

    /// The flag `f` for a percentage of a country; `form` is the system, and optionally a way to write it.
    static func share(_ form: String, _ percent: Int, of country: JSON, salt: String) throws -> JSON
    {
        func number(_ value: some Numeric) throws -> JSON { try JSON(parsing: "\(value)") }
        switch form {
        case "growthbook":
            let rule: JSON = [
                "condition": ["country": country], "force": true, "seed": "\(salt)",
                "coverage": percent == 100 ? .null : try number(Double(percent) / 100),
            ]
            return ["features": ["f": ["defaultValue": false, "rules": [rule]]]]
        case "flagd":
            let split: JSON = try [
                "fractional": [["on", number(percent)], ["off", number(100 - percent)]]
            ]
            return [
                "flags": ["f": self.flagd(["if": [["==": [["var": "country"], country]], split]])]
            ]
        case "launchdarkly", "launchdarkly reversed":
            let on: JSON = ["variation": 0, "weight": try number(percent * 1_000)]
            let off: JSON = ["variation": 1, "weight": try number(100_000 - percent * 1_000)]
            let rule: JSON = [
                "id": "\(salt)",
                "clauses": [["attribute": "country", "op": "in", "values": [country]]],
                "rollout": ["variations": form == "launchdarkly" ? [on, off] : [off, on]],
            ]
            return self.launchDarkly([
                "f": ["salt": "\(salt)", "rules": [rule], "fallthrough": ["variation": 1]]
            ])
        default:
            let variants: JSON = [["name": "a", "weight": 500], ["name": "b", "weight": 500]]
            let stickiness: JSON = form == "unleash userId" ? "userId" : "default"
            let strategy: JSON = [
                "name": "flexibleRollout", "variants": form == "unleash variants" ? variants : [],
                "constraints": [["contextName": "country", "operator": "IN", "values": [country]]],
                "parameters": [
                    "rollout": "\(percent)", "groupId": "\(salt)", "stickiness": stickiness,
                ],
            ]
            let staff: JSON = ["name": "userWithId", "parameters": ["userIds": "ana"]]
            let all: JSON = form == "unleash staff" ? [strategy, staff] : [strategy]
            return ["features": [["name": "f", "enabled": true, "strategies": all]]]
        }
    }
}
