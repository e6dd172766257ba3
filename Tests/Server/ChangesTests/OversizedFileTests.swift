import ClusterTestKit
import Testing
import VirtualCluster

/// The command line plans the files that no node reads, and keeps whole lists in place of their elements.
struct OversizedFileTests {
    private static let padding = "\n# " + String(repeating: "x", count: 8 << 20)
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    private func file(testers: String = "ana", blocked: [String]) -> String {
        """
        segments: [{key: blocked, included: [\(blocked.joined(separator: ", "))]}]
        flags:
          - {key: pay, enabled: true, status: active, targets: [{variation: 'on', values: [\(testers)]}],
             rules: ['stop: segment blocked -> off']}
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
}
