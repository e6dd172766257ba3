import ClusterTestKit
import Testing
import VirtualCluster

/// The command line plans the files that no node reads, and keeps whole lists in place of their elements.
struct OversizedFileTests {
    private static let padding = "\n# " + String(repeating: "x", count: 8 << 20)
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    private func file(testers: String = "ana", blocked: [String], share: Int = 0) -> String {
        """
        segments: [{key: blocked, included: [\(blocked.joined(separator: ", "))]}]
        flags:
          - {key: pay, enabled: true, status: active, targets: [{variation: 'on', values: [\(testers)]}],
             rollout_percentage: \(share), rules: ['stop: segment blocked -> off']}
        """
    }

    private func members() throws -> Set<String> {
        Set(try self.admin.run("segment get blocked")["included"].array.map(\.string))
    }

    @Test func noScheduledElementComesEarly() throws {
        try self.admin.command("apply -f -", input: self.file(blocked: ["a", "b"]))
        try self.admin.command(
            "apply -f - --at 1h",
            input: self.file(testers: "ana, bob", blocked: ["a"])
        )
        let later = self.file(testers: "ana, bob, eva", blocked: ["a", "c"])
        try self.admin.command("apply -f -", input: later + Self.padding)
        #expect(try self.admin.run("evaluate pay --user bob")["value"] == false)
        #expect(try self.members().contains("b"))
    }

    @Test(arguments: [3, 17_000]) func aBlockStaysInAListOfAnySize(count: Int) throws {
        let ids = (0..<count).map { "u\($0)" }
        try self.admin.command("apply -f -", input: self.file(blocked: ids))
        try self.admin.run("segment add blocked luis")
        let later = self.file(blocked: ids + ["v1", "v2", "v3"])
        try self.admin.command("apply -f -", input: later + Self.padding)
        #expect(try self.members().contains("luis"))
    }

    @Test(arguments: ["scheduled", "undone", "held"]) func aShareComesWithItsLimits(
        how: String
    ) throws {
        try self.admin.command("apply -f -", input: self.file(blocked: ["a"]))
        let launch = self.file(blocked: ["a", "b"], share: 50)
        switch how {
        case "scheduled": try self.admin.command("apply -f - --at 1h", input: launch)
        case "undone":
            let id = try self.admin.command("apply -f - -o json", input: launch).json["change_set"]
            try self.admin.run("undo \(id) --yes")
        default: try self.admin.run("segment add blocked luis")
        }
        let wider = self.file(blocked: ["a", "b"], share: 100) + Self.padding
        let outcome = try self.admin.outcome("apply -f -", input: wider)
        let isRefused = outcome.error.contains("without a limit")
        #expect(isRefused || how == "undone", "\(outcome.error)")
        #expect(try self.admin.run("evaluate pay --user b")["value"] == false)
    }

    @Test func theyAreToldThatTheyCanReverseAnUndo() throws {
        try self.admin.command("apply -f -", input: self.file(blocked: []))
        let first = self.file(testers: "ana, bob", blocked: [])
        let id = try self.admin.command("apply -f - -o json", input: first).json["change_set"]
        try self.admin.run("undo \(id) --yes")
        let next = self.file(testers: "ana, bob, eva", blocked: []) + Self.padding
        #expect(try self.admin.command("apply -f -", input: next).error.contains("can reverse"))
    }

    @Test func anExportDoesNotReverseTheAuthorsOwnSchedule() throws {
        try self.admin.run("segment add trial a b")
        try self.admin.run("segment remove trial b --at 1h")
        let export = try self.admin.command("export").output
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.admin.outcome("apply -f -", input: export + Self.padding).status != 0)
        #expect(try self.admin.run("segment get trial")["included"] == ["a"])
    }
}
