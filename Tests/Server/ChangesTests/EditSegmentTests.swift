import ClusterTestKit
import SizeTestKit
import Testing
import VirtualCluster

struct EditSegmentTests {
    private let admin: User
    private let path = "\(Acme.production)/segments/beta"

    init() throws { self.admin = try Acme.start() }

    @discardableResult
    private func add(_ count: Int) throws -> JSON {
        let list = (0..<count).map { "user-\($0)" }.joined(separator: "\n")
        return try self.admin.command("segment add beta -f -", input: "ID\n" + list).json
    }

    private func included() throws -> [String] {
        try self.admin.run("segment get beta")["included"].array.map(\.string)
    }

    private func gets(_ user: String, _ options: String = "") throws -> Bool {
        try self.admin.run("evaluate dark --user \(user) \(options)")["value"] == true
    }

    private func useInFlag() throws {
        let fields: JSON = ["rollout_percentage": 0, "rules": .rules(forSegment: "beta")]
        try self.admin.createFlag("dark", fields)
    }

    @Test func effectsNameALongListAndNotItsParts() throws {
        try self.add(17_000)
        try self.useInFlag()
        let effects = try self.admin.run("segment add beta ana")["effects"].array
        #expect(effects.first?["message"].string.hasSuffix("segment beta") == true)
        #expect(try self.admin.output("flag list -o table").contains("users in segment beta"))
    }

    @Test func aColumnOfCompaniesMakesASegmentOfCompanies() throws {
        try self.admin.command(
            "segment add beta -f - --column Company",
            input: "company,contact\nglobex,Ana\n"
        )
        try self.useInFlag()
        #expect(try self.gets("luis", "--company globex"))
    }

    @Test func aTextFileCanHoldAWholeSegment() throws {
        let file = try self.admin.cluster.write("name: Beta\nincluded: [ana]\n", to: "beta.txt")
        try self.admin.run("segment put beta -f", file)
        #expect(try self.included() == ["ana"])
    }

    @Test func everyDoorAddsAndRemoves() throws {
        let created = try self.admin.run("segment add beta ana luis")
        #expect(created["summary"] == "the new segment beta has 2 IDs: 2 added")
        let again = try self.admin.send("POST", "\(self.path)/add", ["ids": ["ana", "eva"]])
        #expect(again["summary"] == "beta has 3 IDs: 1 added (ana, eva), 1 already there")
        let file = try self.admin.begin(
            "POST",
            "\(self.path)/remove",
            text: "name;id\nLuis;luis\nOmar;omar",
            contentType: "text/csv"
        )
        #expect(
            try file.response().success()["summary"]
                == "beta has 2 IDs: 1 removed (column 'id': luis, omar), 1 not found"
        )
        _ = try self.admin.visitor().act("segment-list", ["key": "beta", "ids": "zoe\nana"])
        #expect(try self.included() == ["ana", "eva", "zoe"])
        try self.admin.run("segment add beta eva ida --only")
        #expect(try self.included() == ["eva", "ida"])
    }

    @Test(arguments: ["999\n1,001\n1,002", "1001.0\n1002.0", "7\n1.23457E+11"])
    func aPastedColumnIsReadLikeAFile(text: String) throws {
        let page = try self.admin.visitor().visit(
            "\(Visitor.home)/do/segment-list",
            ["key": "pasted", "ids": text]
        )
        #expect(page.text.contains("is a number that the spreadsheet formatted"))
    }

    @Test(arguments: ["segment add typed", "flag on pay --user"])
    func aTypedIDThatLooksLikeAChangedNumberIsNamed(command: String) throws {
        try self.admin.run("flag create pay")
        #expect(try self.admin.command("\(command) 1001.0").error.contains(#"check "1001.0""#))
        #expect(try !self.admin.command("\(command) 1002").error.contains("spreadsheet"))
    }

    @Test func aFileWithoutLineBreaksReplacesNoList() throws {
        try self.admin.run("segment add joined user-1 user-2")
        let outcome = try self.admin.outcome(
            "segment add joined -f - --only",
            input: "iduser-1user-2"
        )
        #expect(outcome.status != 0 && outcome.error.contains("--data-binary"))
    }

    @Test(arguments: ["3f2504e0-4f89-41d3-9a0c-0305e82c3301", "ana@acme.example"])
    func joinedIDsAreNotAdded(id: String) throws {
        let outcome = try self.admin.outcome("segment add joined -f -", input: id + id)
        #expect(outcome.status != 0 && outcome.error.contains("--data-binary"))
        try self.admin.command("segment add joined -f -", input: id)
    }

    @Test func addressesInAListOfUsersGetAWarning() throws {
        #expect(try self.admin.outcome("segment add a a@b.c").error.contains("--attribute email"))
        #expect(try self.admin.outcome("segment add b a@b.c --attribute email").error.isEmpty)
    }

    @Test func companiesCanBeNamed() throws {
        try self.admin.run("company put globex --name Globex")
        try self.admin.run("segment add beta --attribute company Globex")
        #expect(try self.included() == ["globex"])
        #expect(
            try self.admin.refusal("segment add beta --attribute email a@b.c")
                .contains("lists values of company")
        )
    }

    @Test(arguments: TestSize.sample([1_000, 20_000]))
    func oneMoreIDCostsLittleAndCanBeTakenBack(count: Int) throws {
        try self.add(count)
        try self.useInFlag()
        let start = try self.admin.flag("dark")["revision"]
        let streams = try [["bandera-level": "2", "bandera-edits": "1"], ["bandera-level": "2"]].map
        {
            try self.admin.open("GET", "\(Acme.production)/events?from=\(start)", headers: $0)
        }
        self.admin.cluster.advance(by: .seconds(1))
        try self.admin.run("segment add beta ana")
        self.admin.cluster.advance(by: .seconds(1))
        let sent = try streams.map { try $0.response()?.text ?? "" }
        #expect(sent[0].contains("event: segment_edit") && sent[0].utf8.count < 1_500)
        #expect(sent[1].contains("event: segment\n") && sent[1].contains("user-"))
        let rows = try self.admin.get("\(Acme.path)/history?kind=segment")["rows"].array
        let row = rows.last?.description ?? ""
        #expect(row.contains("ana") && row.utf8.count < 2_000)

        try self.admin.run("segment remove beta user-7")
        try self.admin.cluster.restart()
        #expect(try self.gets("ana") && !self.gets("user-7") && self.gets("user-8"))
        #expect(
            try !self.gets("ana", "--as-of \(start)") && self.gets("user-7", "--as-of \(start)")
        )
        try self.admin.run("undo --yes")
        #expect(try self.gets("user-7") && self.included().count == count + 1)
        try self.admin.run("history verify")
    }

    @Test(.fullSize) func aLongListIsOneSegmentToPeopleAndFiles() throws {
        try self.add(20_000)
        #expect(try self.admin.run("segment list")["segments"].each("key") == ["beta"])
        let file = try self.admin.output("export")
        #expect(try self.admin.command("apply -f -", input: file).json["state"] == "unchanged")
        #expect(try !self.admin.visitor().page("segments").text.contains("part-01"))
        try self.admin.run("segment remove beta")
        #expect(try self.admin.get("\(Acme.production)/segments")["segments"].array.isEmpty)
    }

    @Test(.fullSize) func theLimitIsNamedAndNothingIsLost() throws {
        try self.add(100_000)
        #expect(try self.admin.refusal("segment add beta ana").contains("100000"))
        #expect(try self.included().count == 100_000)
    }

    @Test(arguments: ["-f -", "-f - --only --yes", "ana bob --only --yes"])
    func anImportEndsNoExclusion(options: String) throws {
        try self.admin.run("segment put beta --include ana --exclude ana")
        let answer = try self.admin.command("segment add beta \(options)", input: "ana\nbob")
        #expect(answer.error.contains(#"still excludes "ana""#))
        let segment = try self.admin.run("segment get beta")
        #expect(segment.values(of: "included", "excluded") == [["ana", "bob"], ["ana"]])
    }

    @Test func anAdditionNamesTheExclusionsThatItEnds() throws {
        try self.admin.run("segment put beta --include ana,bob --exclude ana")
        let answer = try self.admin.run("segment add beta ana bob")
        #expect(answer["summary"].string.hasSuffix("1 added, 1 already there"))
        #expect(answer["warnings"] == ["this ends the exclusion from segment beta for ana"])
    }

    @Test(
        arguments: [("add", "remove", "u1"), ("remove", "add", "new")],
        ["--at 1h", "--propose"]
    )
    func aRepeatedEditNamesTheWaitingOneAgainstIt(
        edit: (String, String, String),
        later: String
    ) throws {
        let (verb, opposite, id) = edit
        try self.admin.run("segment add beta u1 u2")
        let set = try self.admin.run("segment \(opposite) beta \(id) \(later)")["id"]
        let warnings = try self.admin.command("segment \(verb) beta \(id)").error
        let text = verb == "add" ? "\(set) will still remove \(id)" : "the opposite for \(id)"
        #expect(warnings.contains(" \(set)") && warnings.contains(text))
        #expect(
            try !self.admin.command("segment \(verb) beta other u2").error.contains(
                "will still \(opposite)"
            )
        )
    }

    @Test func otherExclusionsNameThoseThatTheyEnd() throws {
        try self.admin.run("segment put beta --exclude ana")
        let warnings = try self.admin.command("segment put beta --exclude eva").error
        #expect(warnings.contains("ends the exclusion from segment beta for ana"))
    }

    @Test func aRemovalFallsWithTheMovedScheduleThatMakesItsList() throws {
        let first = try self.admin.run("segment add beta u1 u2 --at 48h")["id"]
        try self.admin.run("segment remove beta u1 --at 48h")
        let moved = try self.admin.run("schedule move \(first) --at 1h")["id"]
        try self.admin.run("schedule cancel \(moved)")
        self.admin.cluster.skip(.seconds(49 * 3_600))
        #expect(try self.admin.run("segment list")["segments"].array.isEmpty)
    }

    @Test func aProposalBeyondTheLimitOfMergesIsToldSo() throws {
        try self.add(12_000)
        for id in 1...6 { try self.admin.run("segment put beta --name B --propose --at \(id)h") }
        let warnings = try self.admin.command("segment add beta ana").error
        #expect(warnings.contains("so many waiting ones"), "\(warnings)")
    }

    @Test func aListThatAServingFlagUsesNeedsTheApproval() throws {
        try self.add(3)
        try self.useInFlag()
        let developer = try self.admin.addMember("dev", role: "developer")
        #expect(try developer.outcome("segment add beta ana").status != 0)
        try self.admin.requireApproval()
        let luis = try self.admin.addMember("luis")
        #expect(try luis.refusal("segment add beta ana").contains("--propose"))
        let id = try luis.run("segment add beta ana --propose")["id"]
        try self.admin.addMember("eva").run("proposal approve \(id)")
        #expect(try self.gets("ana"))
    }
}
