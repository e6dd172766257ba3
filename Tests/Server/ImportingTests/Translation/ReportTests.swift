import BanderaClientProtocol
import ClusterTestKit
import Flags
import Importing
import Testing

struct ReportTests {
    @Test func missingPagesAndSummariesAreReported() throws {
        let summary: JSON = [
            "key": "f", "variations": [["value": true]],
            "environments": ["production": ["on": true]],
        ]
        let flag = try Imported(.launchdarkly, ["items": [summary], "totalCount": 3])
        try flag.expectOmission("only a summary")
        #expect(flag.result.warnings.map(\.english).joined().contains("have 1 of 3 flags"))
    }

    @Test func aFlagCanOccurTwiceOnlyWithTheSameContents() throws {
        let file = Sample.unleash(["f": 10])
        #expect(try Imported(.unleash, [file, file]).result.entries.count == 1)
        let failure = try #require(throws: ImportFailure.self) {
            try Imported(.unleash, [file, Sample.unleash(["f": 20])])
        }
        #expect(failure.message.english.contains(#""f" is also in flags.json:1"#))
    }

    @Test func verificationLocatesDifferencesAndSkipsArchivedFlags() throws {
        let file = Sample.launchDarkly(["f": [:], "old": ["archived": true]])
        let answers = """
            {"context": {"key": "ana"}, "flags": {"f": true, "old": false}}

            {"context": {"key": "ana"}, "flag": "f", "value": false}
            {"context": {"key": "ana"}, "flag": "f", "value": true, "variation": 1}
            {"context": {"key": "ana"}, "flag": "ghost", "value": true}
            """
        let verification = try Verification(
            of: Imported(.launchdarkly, file).result,
            with: FileText(name: "answers", content: Array(answers.utf8)),
            now: Imported.now
        )
        #expect(verification.compared == 4)
        #expect(verification.skipped == 1)
        #expect(verification.differing == 3)
        #expect(verification.differences.map(\.place) == ["answers:3", "answers:4", "answers:5"])
        #expect(verification.differences.last?.cause.english == "the files do not have this flag")
    }

    @Test func contextsOnWhichTheSourceCanDifferAreNamed() throws {
        let few: JSON = ["features": ["f": Sample.forced(if: ["orders": ["$lt": 3]])]]
        #expect(try Imported(.growthbook, few).report.contains("orders is missing or not a number"))
        let split = try Sample.share("flagd", 20, of: "MX", salt: "")
        #expect(
            try Imported(.flagd, split) { $0.flagdHash = 3 }.report.contains(
                "empty or not a string"
            )
        )
    }

    @Test(arguments: ["/a~b", "/a~", "/a~~0"])
    func aMalformedReferenceIsNotImported(reference: String) throws {
        let clause: JSON = [
            "contextKind": "user", "attribute": "\(reference)", "op": "in", "values": [1],
        ]
        let file = Sample.launchDarkly(["f": ["rules": [["variation": 0, "clauses": [clause]]]]])
        try Imported(.launchdarkly, file).expectOmission(reference)
    }
}
