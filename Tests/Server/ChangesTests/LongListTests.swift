import ClusterTestKit
import SizeTestKit
import Testing
import VirtualCluster

/// A segment in parts gives the answers of a short one.
struct LongListTests {
    private static let sizes = [3, 17_000]
    private let admin: User

    init() throws { self.admin = try Acme.startWithStaging() }

    private static func ids(_ count: Int) -> [String] { (0..<count).map { "u\($0)" } }

    @discardableResult
    private func apply(
        _ ids: [String],
        role: String = "QA",
        _ options: String = "--source git"
    ) throws -> JSON {
        let segment: JSON = [
            "key": "beta", "included": JSON(ids.map { "\($0)" }), "rules": ["role in \(role)"],
        ]
        return try self.apply(segments: [segment], options)
    }

    private func apply(segments: JSON, _ options: String) throws -> JSON {
        let file: JSON = ["segments": segments]
        return try self.admin.command("apply -f - \(options) -o json", input: file.description).json
    }

    private func included(_ options: String = "") throws -> Set<String> {
        Set(try self.admin.run("segment get beta \(options)")["included"].array.map(\.string))
    }

    private func stored(in environment: String = Acme.production) throws -> [JSON] {
        try self.admin.get("\(environment)/segments")["segments"].array
    }

    @Test(arguments: Self.sizes) func aChangeOfTheRuleLeavesAnUpload(size: Int) throws {
        try self.apply([])
        try self.admin.command(
            "segment add beta -f -",
            input: Self.ids(size).joined(separator: "\n")
        )
        let answer = try self.apply([], role: "SUPPORT", "--source git --prune")
        #expect(try answer["applied"].single()["differences"].each("path") == ["rules"])
        #expect(try answer["drift"].single()["fields"] == ["included"])
        #expect(try self.included() == Set(Self.ids(size)))
    }

    @Test(.fullSize, arguments: Self.sizes) func aCommitKeepsTheEditsOfOthers(size: Int) throws {
        let ids = Self.ids(size)
        #expect(try self.apply(ids)["applied"].each("subject") == ["beta"])
        let added = try self.admin.run("segment add beta ana")
        #expect(added["changes"].each("subject") == ["beta"])
        try self.admin.run("segment remove beta u1")
        try self.admin.cluster.restart()
        let answer = try self.apply(ids.dropFirst() + ["eva"])
        #expect(try self.included() == Set(ids.dropFirst(2) + ["ana", "eva"]))
        #expect(answer.description.utf8.count < 2_000 && !answer.description.contains("part-"))
        #expect(try self.apply(ids.dropFirst() + ["eva"])["state"] == "unchanged")
    }

    @Test(.fullSize, arguments: Self.sizes, [false, true])
    func noFileRepeatsWhatWasUndone(size: Int, wasShort: Bool) throws {
        let (first, second) = (Self.ids(wasShort ? 1 : size - 1), Self.ids(size))
        try self.apply(first, "")
        try self.admin.run("undo --yes \(try self.apply(second, "")["change_set"])")
        let drift = try self.apply(second, "")["drift"].single()
        #expect(
            drift.values(of: "subject", "fields", "cause") == ["beta", ["included"], "rollback"]
        )
        #expect(try self.included() == Set(first))
    }

    @Test(.fullSize, arguments: Self.sizes) func aRevertCancelsItsSchedule(size: Int) throws {
        try self.apply(Self.ids(size))
        let id = try self.apply(Self.ids(size + 2), "--source git --at 1h")["change_set"]
        try self.apply(Self.ids(size))
        #expect(try self.admin.changeSet(id)["change_set"]["state"] == "cancelled")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.included().count == size)
    }

    @Test(.fullSize, arguments: Self.sizes) func anExportUndoesNoLaterEdit(size: Int) throws {
        try self.apply(Self.ids(size), "")
        let file = try self.admin.output("export")
        #expect(!file.contains("part-"))
        try self.admin.addMember("ana").run("segment add beta ana")
        let refusal = try self.admin.outcome("apply -f -", input: file)
        #expect(refusal.status != 0 && refusal.error.contains("segment acme/production/beta\n"))
    }

    @Test(.fullSize) func answersHaveRoomForTheLongestList() throws {
        let ids = Self.ids(100_000)
        let created = try self.apply(ids)["applied"].single()["differences"].single()["after"]
        #expect(created["included_count"] == 100_000 && created["included"].array.count == 1_000)
        #expect(try self.admin.outcome("environment diff acme/staging acme/production").status == 1)
        try self.admin.run("segment add beta ana --only --yes")
        try self.admin.run("undo --yes")
        #expect(try self.included() == Set(ids))
    }

    @Test(.fullSize) func aPutOverHTTPTakesTheLongestListAndShowsItsPlan() throws {
        let ids = Self.ids(100_000)
        let (path, body): (String, JSON) = (
            "\(Acme.production)/segments/beta", ["included": JSON(ids.map { "\($0)" })]
        )
        let plan = try self.admin.send("PUT", "\(path)?dry_run", body)["changes"].single()
        #expect(
            plan["subject"] == "beta"
                && plan["differences"][0]["after"]["included_count"] == 100_000
        )
        try self.admin.send("PUT", path, body)
        #expect(try self.included() == Set(ids))
    }

    @Test(arguments: Self.sizes) func aReadThatGetsOtherRulesKeepsItsIDs(size: Int) throws {
        try self.apply(Self.ids(size))
        let path = "\(Acme.production)/segments/beta"
        try self.admin.send("PUT", path, try self.admin.get(path).merging(["rules": []]))
        #expect(try self.included() == Set(Self.ids(size)))
        #expect(try self.admin.run("segment get beta")["rules"].array.isEmpty)
        try self.admin.send("PUT", path, ["included": []])
        #expect(try self.included().isEmpty)
    }

    @Test(arguments: Self.sizes) func anOutdatedReadIsRefused(size: Int) throws {
        try self.apply(Self.ids(size))
        let path = "\(Acme.production)/segments/beta"
        let read = try self.admin.get(path)
        try self.admin.run("segment add beta zoe")
        let statuses = try [read, try self.admin.get(path)].map {
            let (body, tag) = ($0.merging(["excluded": ["zoe"]]), "\($0["revision"])")
            return try self.admin.request("PUT", path, body, headers: ["if-match": tag]).status
        }
        #expect(statuses == [412, 200])
    }

    @Test(arguments: Self.sizes) func aReadWithAllButOneIDRemovesThat(size: Int) throws {
        try self.apply(Self.ids(size))
        let (path, rest) = ("\(Acme.production)/segments/beta", Self.ids(size).dropFirst())
        let body = try self.admin.get(path).merging(["included": JSON(rest.map { "\($0)" })])
        try self.admin.send("PUT", path, body)
        #expect(try self.admin.run("segment get beta")["included"].array.count == rest.count)
        #expect(try self.included() == Set(rest))
    }

    @Test(arguments: Self.sizes, [["u1", "ana"], []])
    func aWholeReadIsEditedAtAnySize(size: Int, ids: [String]) throws {
        try self.apply(Self.ids(size))
        let path = "\(Acme.production)/segments"
        let read = try self.admin.get("\(path)?whole=true")["segments"].single()
        #expect(read["included"].array.count == size && read["rules"].array.count == 1)
        let body = read.merging(["included": JSON(ids.map { "\($0)" })])
        let tag = ["if-match": "\(read["revision"])"]
        #expect(try self.admin.request("PUT", "\(path)/beta", body, headers: tag).status == 200)
        #expect(try self.included() == Set(ids))
    }

    @Test(arguments: Self.sizes, [false, true])
    func driftNamesTheBlockThatAnOverwriteWouldEnd(size: Int, afterUndo: Bool) throws {
        try self.apply(Self.ids(size))
        try self.admin.createFlag("pay")
        try self.admin.run("flag off pay --segment beta")
        let first = try self.admin.run("segment add beta ana")["id"]
        try self.admin.run("segment add beta eva")
        if afterUndo { try self.admin.run("undo --yes \(first)") }
        let warning = try self.apply(Self.ids(size))["warnings"].single().string
        #expect(warning.contains("use overwrite, which ends what revision"), "\(warning)")
    }

    @Test(arguments: Self.sizes) func anEditOfIDsAndExclusionsIsUndone(size: Int) throws {
        try self.apply(Self.ids(size))
        try self.admin.run("segment put beta --exclude u1")
        try self.admin.run("undo --yes \(try self.admin.run("segment add beta u1 ana")["id"])")
        #expect(try self.included() == Set(Self.ids(size)))
        #expect(try self.admin.run("segment get beta")["excluded"] == ["u1"])
    }

    @Test(arguments: Self.sizes) func anEditAfterAnUndoEndsItsDrift(size: Int) throws {
        let ids = Self.ids(size) + ["ana"]
        try self.apply(ids, "")
        try self.admin.run("segment remove beta ana")
        try self.admin.run("segment add beta eva")
        try self.admin.run("undo --yes \(try self.admin.run("segment add beta ana")["id"])")
        try self.admin.run("segment remove beta eva")
        try self.apply(ids, "")
        #expect(try self.included() == Set(ids))
    }

    @Test func aReadWithAPartOfItsIDsIsRefused() throws {
        try self.apply(Self.ids(17_000))
        let path = "\(Acme.production)/segments/beta"
        let put = { (ids: [String]) in
            let body = try self.admin.get(path).merging(["included": JSON(ids.map { "\($0)" })])
            return try self.admin.request("PUT", path, body)
        }
        let addition = try put(["u1", "ana"])
        #expect(addition.status == 200 && addition.text.contains("keeps 16999 other IDs"))
        let refusal = try put(Self.ids(5_000))
        #expect(refusal.status == 400 && refusal.text.contains("5000 of the 17001 IDs"))
        #expect(try self.included() == Set(Self.ids(17_000) + ["ana"]))
    }

    @Test(arguments: Self.sizes) func aReadUnderAnotherKeyIsACopy(size: Int) throws {
        try self.apply(Self.ids(size))
        let path = "\(Acme.production)/segments"
        try self.admin.send(
            "PUT",
            "\(path)/copy",
            try self.admin.get("\(path)/beta").merging(["key": "copy"])
        )
        try self.admin.run("segment remove beta u1")
        let copy = try self.admin.run("segment get copy")
        #expect(Set(copy["included"].array.map(\.string)) == Set(Self.ids(size)))
        #expect(copy["rules"].array.count == 1)
    }

    @Test(arguments: [
        "Company\nglobex", "Company ID,Name\nglobex,Globex Inc",
        "Company ID,Email\nglobex,it@globex.example",
    ])
    func aNewSegmentListsTheCompaniesOfItsFile(file: String) throws {
        try self.admin.command("segment add firms -f -", input: file)
        let segment = try self.admin.run("segment get firms")
        #expect(segment["attribute"] == "company" && segment["included"] == ["globex"])
        let users = try self.admin.outcome("segment add firms -f -", input: "User ID,Name\nu1,Ana")
        #expect(users.status != 0 && users.error.contains("User ID"), "\(users.error)")
        let named = try self.admin.command("segment add firms -f -", input: "User ID\nu1\nu2")
        #expect(named.error.contains("lists companies"), "\(named.error)")
    }

    @Test(arguments: Self.sizes) func thePanelDownloadsAListThatCanBeUploaded(size: Int) throws {
        let ids = Self.ids(size) + ["-1"]
        try self.apply(ids)
        let file = try self.admin.visitor().page("segments/beta?download=ids").text
        try self.admin.command("segment add copy -f -", input: file)
        #expect(
            Set(try self.admin.run("segment get copy")["included"].array.map(\.string)) == Set(ids)
        )
    }

    @Test func aColumnOfCompaniesIsNoListOfUsers() throws {
        try self.apply(Self.ids(3))
        let add = { (key: String) in
            try self.admin.command("segment add \(key) -f -", input: "Company ID\nglobex").error
        }
        #expect(
            try add("beta").contains("lists users, but") && add("firms").contains("lists companies")
        )
        #expect(try self.admin.run("segment get firms")["attribute"] == "company")
    }

    @Test func aReplacementOfTheListNamesTheRulesThatStay() throws {
        try self.apply(Self.ids(3))
        let answer = try self.admin.run("segment add beta ana --only --yes")
        #expect(answer["warnings"].description.contains("the rules of segment beta can still"))
    }

    @Test(.fullSize) func twoEditsDoNotPassTheLimitTogether() throws {
        try self.apply(Self.ids(99_999), "")
        let id = try self.admin.run("segment add beta ana --at 1h")["id"]
        try self.admin.run("segment add beta eva")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.admin.changeSet(id)["change_set"]["state"] == "failed")
        #expect(try self.included().count == 100_000)
    }

    @Test(.fullSize) func pruningAndShorteningLeaveNoParts() throws {
        try self.apply(Self.ids(17_000))
        try self.apply(Self.ids(3))
        #expect(try self.stored().count == 1)
        try self.apply(Self.ids(17_000))
        let answer = try self.apply(segments: [], "--source git --prune")
        #expect(try answer["applied"].each("subject") == ["beta"] && self.stored().isEmpty)
    }

    @Test(.fullSize) func filesThatNameThePartsWorkAndCanBecomeOneList() throws {
        let ids = Self.ids(17_000)
        try self.apply(ids, "")
        let parts = try self.stored().map { stored in
            ["key", "name", "included", "rules"].reduce([:] as JSON) {
                stored[$1] == .null ? $0 : $0.merging(JSON([$1: stored[$1]]))
            }
        }
        #expect(try self.apply(segments: JSON(parts), "--source git")["state"] == "unchanged")
        try self.admin.run("segment remove beta u1")
        #expect(try self.apply(ids)["state"] == "unchanged")
        try self.apply(ids + ["eva"])
        #expect(try self.included() == Set(ids + ["eva"]).subtracting(["u1"]))
    }

    @Test(.fullSize) func environmentsDifferAndPromoteByWholeSegments() throws {
        try self.apply(Self.ids(17_000), "")
        try self.apply(["u1"], "-e acme/staging")
        let fields: JSON = ["key": "dark", "rules": .rules(forSegment: "beta")]
        try self.admin.send("POST", "\(Acme.staging)/flags", fields)
        let difference = try self.admin.outcome("environment diff acme/staging acme/production")
        #expect(difference.output.contains("beta") && !difference.output.contains("part-"))
        try self.admin.run(
            "flag promote dark --from acme/staging --to acme/production --replace-segments --yes"
        )
        #expect(try self.included() == ["u1"] && self.stored().count == 1)
    }

    @Test func aReadThatIsPutBackNamesTheIDsThatItKeeps() throws {
        try self.apply(Self.ids(17_000))
        let path = "\(Acme.production)/segments/beta"
        let answer = try self.admin.send("PUT", path, try self.admin.get(path))
        #expect(answer["warnings"].description.contains("keeps 17000 other IDs"))
    }
}
