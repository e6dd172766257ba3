import ClusterTestKit
import Testing

struct WarningTests {
    private let rule: JSON = [
        "id": "r", "clauses": [["attribute": "tenant", "operator": "in", "values": ["21"]]],
        "serve": ["variation": "on"],
    ]

    private func count(in text: String) -> Int { text.ranges(of: "write 21 without quotes").count }

    @Test func everyDoorWarnsOnceOfANumberInQuotes() throws {
        let admin = try Acme.start()
        let answer = try admin.createFlag("by_http", ["rules": [self.rule]])
        #expect(self.count(in: answer["warnings"].description) == 1)
        let command = try admin.outcome("flag create by_command --rule", [self.rule.description])
        #expect(self.count(in: command.error) == 1)
        let file: JSON = ["flags": [["key": "by_file", "rules": [self.rule]], ["key": "other"]]]
        #expect(self.count(in: try admin.outcome("apply -f -", input: file.description).error) == 1)
    }

    /// The command line compares such a file itself, and the node then plans each organization.
    @Test func aFileOfSeveralOrganizationsWarnsOnce() throws {
        let file: JSON = [
            "organizations": [["id": "other", "name": "Other"]],
            "flags": [["key": "by_file", "rules": [self.rule]], ["key": "other"]],
        ]
        let outcome = try Acme.start().outcome("apply -f -", input: file.description)
        #expect(outcome.status == 0 && self.count(in: outcome.error) == 1, "\(outcome.error)")
    }
}
