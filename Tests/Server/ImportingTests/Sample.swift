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
}
