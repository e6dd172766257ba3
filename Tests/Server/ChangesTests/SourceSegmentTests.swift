import ClusterTestKit
import Testing
import VirtualCluster

/// Git declares a segment, and people fill it.
struct SourceSegmentTests {
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    /// Sends a flag for the users of a segment, or for everybody without one.
    @discardableResult
    private func commit(
        _ key: String?,
        _ ids: String = "a, b",
        _ options: String = ""
    ) throws -> JSON {
        let users = key.map { "rules: [segment \($0)]" } ?? "rollout_percentage: 100"
        let file = """
            segments: [\(key.map { "{key: \($0), name: Pilots, included: [\(ids)]}" } ?? "")]
            flags: [{key: pay, enabled: true, status: active, \(users)}]
            """
        return try self.admin.command(
            "apply -f - --source git --prune -o json \(options)",
            input: file
        ).json
    }

    private func add(_ count: Int) throws {
        let list = (0..<count).map { "u\($0)" }.joined(separator: "\n")
        try self.admin.command("segment add pilots -f -", input: "ID\n" + list)
    }

    private func served(_ users: String...) throws -> [Bool] {
        try users.map { try self.admin.run("evaluate pay --user \($0)")["value"] == true }
    }

    private func segments() throws -> JSON {
        try self.admin.run("segment list")["segments"].each("key")
    }

    @Test(arguments: [0, 3, 17_000]) func aRevertedLaunchReturnsToTheListOfPeople(size: Int) throws
    {
        try self.commit("pilots")
        if size > 0 { try self.add(size) }
        try self.admin.run("segment remove pilots b")
        for _ in 1...2 { #expect(try self.commit(nil)["drift"].each("subject") == ["pilots"]) }
        try self.commit("pilots")
        #expect(try self.served("a", "b", "u1", "eva") == [true, false, size > 0, false])
        try self.commit(nil, "", "--overwrite")
        #expect(try self.segments().array.isEmpty)
    }

    @Test func aRenamedListGoesOnceTheFilesHaveItsIDs() throws {
        try self.commit("pilots")
        try self.add(1)
        #expect(throws: (any Error).self) { try self.commit("early", "a, b") }
        try self.commit("early", "a, b, u0")
        #expect(try self.segments() == ["early"])
    }

    @Test func aListWithOnlyItsOwnEditsIsPruned() throws {
        try self.commit("pilots")
        try self.commit("pilots", "b, a, c", "--propose")
        try self.commit(nil)
        #expect(try self.segments().array.isEmpty)
    }

    @Test(arguments: ["", "a"], [3, 17_000])
    func theFirstFilesKeepTheIDsOfPeople(ids: String, size: Int) throws {
        try self.add(size)
        #expect(try self.commit("pilots", ids)["drift"].each("subject") == ["pilots"])
        #expect(try self.admin.run("segment get pilots")["name"] == "Pilots")
        #expect(try self.served("u1", "a") == [true, ids == "a"])
        try self.commit("pilots", "b")
        #expect(try self.served("u1", "a", "b") == [true, false, true])
    }

    @Test func anExportBesideTheFirstFilesRemovesNoID() throws {
        try self.admin.run("flag create pay")
        let export = try self.admin.output("export")
        try self.admin.run("segment add pilots ana")
        let path = try self.admin.cluster.write(export, to: "flags.yaml")
        try self.admin.command(
            "apply -f \(path) -f - --source git",
            input: "segments: [{key: pilots, included: [eva]}]"
        )
        #expect(try self.admin.run("segment get pilots")["included"].array.count == 2)
    }

    @Test func anEditedExportRemovesAnIDAsTheFirstFiles() throws {
        try self.admin.run("segment add pilots ana bob")
        let export = try self.admin.output("export").replacing("ana", with: "eva")
        try self.admin.command("apply -f - --source git", input: export)
        #expect(try self.admin.run("segment get pilots")["included"] == ["eva", "bob"])
    }
}
