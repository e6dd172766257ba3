import ClusterTestKit
import SizeTestKit
import Testing
import VirtualCluster

struct WorkBudgetTests {
    private let admin: User
    private let wide = "(?i)[\u{100}-\u{10FFFF}]"
    private let addresses = (0..<50).map { #"[\w.+-]{1,64}@customer\#($0)\.com"# }

    init() throws { self.admin = try Acme.start() }

    private func rules(_ patterns: [String]) -> JSON {
        let clause: JSON = [
            "attribute": "email", "operator": "matches",
            "values": JSON(patterns.map { JSON(stringLiteral: $0) }),
        ]
        return [["id": "r", "clauses": [clause], "serve": ["variation": "on"]]]
    }

    private func context(letters: Int) -> JSON {
        [
            "context": [
                "targetingKey": "ana",
                "email": JSON(
                    stringLiteral: String(repeating: "a", count: letters) + "@customer0.com"
                ),
            ]
        ]
    }

    @Test func aFlagWhosePatternsCompileSlowlyIsRefused() throws {
        try self.admin.createFlag("one", ["rules": self.rules([self.wide])])
        let flag: JSON = ["key": "many", "rules": self.rules((0..<8).map { self.wide + "\($0)" })]
        let response = try self.admin.request("POST", Acme.flags, flag)
        #expect(response.status == 400 && response.text.contains("take too long to compile"))
        #expect(try self.admin.lacksFlag("many"))
    }

    @Test func storedPatternsCostNothing() throws {
        let patterns = (0..<8).map { self.wide + "\($0)" }
        try self.admin.createFlag("f", ["rules": self.rules(Array(patterns[..<4]))])
        try self.admin.send("PATCH", "\(Acme.flags)/f", ["rules": self.rules(patterns)])
        let export = try self.admin.output("export").replacing("id: r\n", with: "id: renamed\n")
        try self.admin.run("apply -f", try self.admin.cluster.write(export, to: "flags.yaml"))
        #expect(try self.admin.send("GET", "\(Acme.flags)/f").description.contains("renamed"))
    }

    @Test func aFlagAboveTheBudgetCanBeClonedAndBroughtBack() throws {
        let patterns = (0..<8).map { self.wide + "\($0)" }
        try self.admin.createFlag("f", ["rules": self.rules(Array(patterns[..<4]))])
        try self.admin.updateFlag("f", ["rules": self.rules(patterns)])
        try self.admin.run("flag clone f copy")
        try self.admin.updateFlag("f", ["rules": self.rules(["other"])])
        try self.admin.run("undo --yes")
        for key in ["f", "copy"] {
            let flag = try self.admin.send("GET", "\(Acme.flags)/\(key)")
            #expect(flag.description.contains("]7"), "\(key)")
        }
    }

    @Test func theChangesOfASetShareOneBudget() throws {
        let flags: [JSON] = (0..<2).map {
            [
                "key": JSON(stringLiteral: "f\($0)"),
                "rules": self.rules((0..<6).map { self.wide + "\($0)" }),
            ]
        }
        let file: JSON = ["environment": "acme/production", "flags": JSON(flags)]
        let path = try self.admin.cluster.write(file.description, to: "flags.json")
        #expect(try self.admin.refusal("apply -f", path).contains("take too long to compile"))
    }

    @Test func aCostlyEvaluationHasTheSameValue() throws {
        try self.admin.createFlag(
            "f",
            ["rollout_percentage": 0, "rules": self.rules(self.addresses)]
        )
        for letters in [3, 8_000] {
            let one = try self.admin.send(
                "POST",
                "\(Acme.flags)/f/evaluation",
                self.context(letters: letters)
            )
            #expect(one["value"] == true)
            let all = try self.admin.send(
                "POST",
                "\(Acme.production)/evaluation",
                self.context(letters: letters)
            )
            #expect(all.description.contains("TARGETING_MATCH"))
        }
    }

    @Test(.fullSize) func theEvaluationsOfARequestShareOneBudget() throws {
        for index in 0..<20 {
            try self.admin.createFlag("f\(index)", ["rules": self.rules(self.addresses)])
        }
        let path = "\(Acme.production)/evaluation"
        try self.admin.send("POST", path, self.context(letters: 60))
        let response = try self.admin.request("POST", path, self.context(letters: 8_000))
        #expect(response.status == 400 && response.text.contains("send shorter attributes"))
    }
}
