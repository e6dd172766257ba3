import ClusterTestKit
import RepositoryTestKit
import Testing

struct RejectedImportTests {
    private static let untranslatable: [String: JSON] = [
        "a b": ["a b": [:]],
        "cycle: a → b → a": [
            "a": ["prerequisites": [["key": "b", "variation": 0]]],
            "b": ["prerequisites": [["key": "a", "variation": 0]]],
        ],
        #"operator "near""#: [
            "a": [
                "rules": [
                    ["variation": 0, "clauses": [["attribute": "x", "op": "near", "values": []]]]
                ]
            ]
        ],
        "names no variation": ["a": ["fallthrough": ["variation": 7]]],
        #""rules" does not have the expected form"#: ["a": ["rules": 3]],
    ]

    @Test(arguments: Self.untranslatable)
    func aFlagThatCannotBeImportedStopsTheOthers(cause: String, flags: JSON) throws {
        let admin = try Acme.start()
        let document = Sample.launchDarkly(flags.merging(["good": [:]]))
        let report = try admin.importFile("launchdarkly", document, status: 2).json["report"]
        let note = report[0]["notes"][0].string
        #expect(note.hasPrefix("standard input:1: "))
        #expect(note.contains(cause))
        #expect(try admin.lacksFlag("good"))
        try admin.importFile("launchdarkly", document, "--partial")
        #expect(try admin.flag("good")["key"] == "good")
    }

    @Test func theErrorOfAnInvalidFileNamesItsCause() throws {
        let admin = try Acme.start()
        let resource = try Repository.text(
            "Tests/Programs/FuzzTests/Corpus/import/flagd-resource.yaml"
        )
        let cases: [(String, JSON, String)] = [
            ("unleash", "\(Sample.unleash(["a": 1]).string.dropLast(9))", "standard input:1"),
            ("unleash", Sample.launchDarkly(["a": [:]]), "looks like a file of LaunchDarkly"),
            ("growthbook", ["features": [:], "encryptedFeatures": "x"], "encrypted"),
            ("flagd", ["message": "Unauthorized"], "is no export"),
            ("flagd", "\(resource)", "use --flagd-hash"),
            ("unleash", ["features": []], "no flags"),
            ("split", [:], "the systems are"),
        ]
        for (system, file, cause) in cases {
            let error = try admin.importFile(system, file, status: 2).error
            #expect(error.contains(cause))
        }
    }

    @Test func dataThatAnAPIOmitsIsNotGuessed() throws {
        let admin = try Acme.start()
        let state: JSON = ["name": "production", "enabled": true, "strategies": []]
        let holdout = Sample.growthBook().merging(["holdout": ["id": "h"]])
        let constant = Sample.growthBook().merging(["defaultValue": "{{ @const:host }}"])
        let rule: JSON = ["variation": 0, "clauses": [["op": "segmentMatch", "values": ["s"]]]]
        let unsalted = Sample.launchDarkly(
            ["a": ["rules": [rule]]],
            segments: ["s": ["rules": [["clauses": [], "weight": 500]]]]
        )
        let cases: [(String, JSON, String)] = [
            ("unleash", ["name": "a", "environments": [state]], "release plan"),
            ("growthbook", ["feature": holdout], #""holdout""#),
            ("growthbook", ["feature": constant], #""@const:""#),
            ("launchdarkly", unsalted, #""salt""#),
        ]
        for (system, file, cause) in cases {
            let report = try admin.importFile(system, file, "--report", status: 2).json["report"]
            #expect(report[0]["notes"][0].string.contains(cause))
        }
    }
}
