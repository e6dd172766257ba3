import Flags
import Testing

@testable import CLI
@testable import Declarative

@Suite struct FileProblemTests {
    private static func problems(_ text: String, path: String = "x.yaml") -> [FileProblem] {
        do throws(FileFailure) {
            _ = try DeclarativeFileTests.desired(text, path: path)
            return []
        } catch {
            #expect(!error.isConflict)
            return error.problems
        }
    }

    @Test("All errors of a file are found at once, each with its line and member")
    func allAtOnce() {
        let text = """
            environment: acme/production
            flogs: []
            segments:
              - key: s
                included: [1001, ana, 1002]
                rules:
                  - clauses: [{attribute: a, operator: inn, values: [1]}]
                  - clauses: [{attribute: email, operator: matches, values: ["(a"]}]
            flags:
              - key: a
                rollot: 5
                tags: [a, 3]
                owner: 0123
              - 3
              - key: b
                status: activ
                rules:
                  - {id: r1, clauses: [], serve: {variation: blue}}
                  - {id: r2, clauses: [], serve: {variation: on}}
                  - {id: r2, clauses: [], serve: {variation: red}}
            """
        let found = Self.problems(text).map { "\($0.line ?? 0) \($0.member)" }
        #expect(
            found == [
                "2 flogs", "5 segments[0]/included[0]", "5 segments[0]/included[2]",
                "7 segments[0]/rules[0]/clauses[0]", "8 segments[0]/rules[1]", "11 flags[0]/rollot",
                "12 flags[0]/tags[1]", "13 flags[0]/owner", "14 flags[1]", "16 flags[2]/status",
                "18 flags[2]/rules[0]", "20 flags[2]/rules[2]",
            ]
        )
    }

    @Test func JSONFilesHaveLinesToo() {
        let text = """
            {"environment": "a/b",
             "flags": [{"key": "x",
               "tags": ["\\u0061\\"", 3],
               "rollot": 1342647857257299305}]}
            """
        let problems = Self.problems(text, path: "x.json")
        #expect(problems.map(\.line) == [3, 4])
        #expect(Self.problems("{\"flags\":\n [1,]}", path: "x.json").first?.line == 2)
    }

    @Test("The usual causes of a text that cannot be read are named")
    func syntaxCauses() {
        let causes: [(text: String, path: String, line: Int, cause: String)] = [
            ("```yaml\nflags: []\n```\n", "x.yaml", 1, "Markdown"),
            ("```json\n{}\n```\n", "x.json", 1, "Markdown"),
            ("flags:\n  - key: a\n\tname: b\n", "x.yaml", 3, "tab"),
            ("environment:\u{A0}a/b\nflags: []\n", "x.yaml", 1, "no-break space"),
            ("{\n // all flags\n \"flags\": []}", "x.json", 2, "comments"),
            ("{\"flags\": [],\n}", "x.json", 2, "no comma before"),
            ("flags: []\n---\nflags: []\n", "x.yaml", 2, "second document"),
            ("{\"flags\": [}", "x.json", 1, "expected a value"),
        ]
        for (text, path, line, cause) in causes {
            let problem = Self.problems(text, path: path).first
            #expect(problem?.line == line && problem?.message.contains(cause) == true, "\(text)")
        }
    }

    @Test func aProgramGetsThemAsJSON() throws {
        let failure = FileFailure.file(
            "x.yaml",
            line: 3,
            member: "flags[0]",
            "expected an object"
        )
        let expected = """
            "code":"invalid_file","exit_status":2,\
            "errors":[{"file":"x.yaml","line":3,"member":"flags[0]","message":"expected an object"}]}
            """
        #expect(CommandFailure(failure).problemLine.hasSuffix(expected + "\n"))
        #expect(!CommandFailure.usage("x").problemLine.contains("errors"))
    }

    @Test(
        "A member that decides something may not be empty",
        arguments: ["rollout_percentage", "enabled", "status", "target_companies", "rules"]
    )
    func emptyMembers(name: String) {
        let problems = Self.problems("environment: a/b\nflags:\n  - key: x\n    \(name):\n")
        #expect(problems.map(\.line) == [4])
        #expect(problems.first?.message.hasPrefix("'\(name)' has no value") == true)
        let data = "{key: x, variations: [{name: a, value: {\(name): null}}], start_date: null}"
        #expect(Self.problems("environment: a/b\nflags: [\(data)]").isEmpty)
    }

    @Test func aPlanWithAnEmptyHoldIsRefused() throws {
        let text = "steps:\n  - rollout_percentage: 5\n    hold:\n  - rollout_percentage: 100\n"
        let file = try DeclarativeFile.parse(Array(text.utf8), path: "plan.yaml")
        #expect(throws: FileFailure.self) { try file.plan() }
        let list = try DeclarativeFile.parse(Array("- {hold: 1h}\n".utf8), path: "plan.yaml")
        #expect(try list.plan().steps.map(\.holdMilliseconds) == [3_600_000])
    }
}
