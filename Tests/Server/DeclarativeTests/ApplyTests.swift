import ClusterTestKit
import Testing

struct ApplyTests {
    @Test func aFileIsOneChangeSetWithARevisionForEachObject() throws {
        let admin = try Acme.start()
        let flags: JSON = [
            ["key": "a", "status": "paused"], ["key": "b", "rules": .rules(forSegment: "s")],
            ["key": "c", "status": "paused"],
        ]
        let document: JSON = ["segments": [["key": "s"]], "flags": flags]
        let answer = try admin.apply(document).json
        #expect(answer["state"] == "applied")
        #expect(try #require(answer["change_set"].int) > 0)
        #expect(answer["applied"].array.count == 4)
        for step in answer["applied"].array.dropFirst() {
            let revision = try #require(step["revision"].int)
            #expect(try admin.run("flag get", step["subject"].string)["revision"].int == revision)
        }
        let again = try admin.apply(document).json
        #expect(again["state"] == "unchanged")
        #expect(again.members["change_set"] == JSON.null)
        #expect(again["applied"] == [])
    }

    @Test(arguments: ["", "--dry-run"])
    func aRejectedChangeLeavesAllOrganizationsUnchanged(options: String) throws {
        let admin = try Acme.start()
        try admin.createOrganization("other")
        for place: JSON in ["acme/production", "other/production"] {
            let document = file(
                ["key": "good"],
                ["key": "bad", "rules": .rules(forSegment: "ghost"), "environment": place]
            )
            #expect(try admin.apply(document, options, status: 1).error.contains("ghost"))
            #expect(try admin.lacksFlag("good"))
        }
    }

    @Test func aDryRunFailsIfApprovalsAreNeeded() throws {
        let admin = try Acme.start()
        try admin.requireApproval()
        let document = file(live("a"), ["key": "b"])
        for options in ["", "--dry-run"] {
            #expect(try admin.apply(document, options, status: 1).error.contains("--propose"))
        }
        #expect(try admin.apply(document, "--dry-run --propose").json["state"] == "planned")
        #expect(try admin.lacksFlag("b"))
    }

    @Test func aListWithoutAValuePrunesNothing() throws {
        let admin = try Acme.start()
        try admin.apply(file(["key": "a"]))
        #expect(try admin.apply("flags:\n", "--prune", status: 2).error.contains("flags: []"))
        try admin.apply("flags: []\n", "--prune")
        #expect(try admin.run("flag list")["flags"] == [])
    }

    @Test func ignoredFieldsKeepAKillSwitchAndARollback() throws {
        let admin = try Acme.start()
        let document = file(live("a"), live("b"))
        try admin.apply(document.merging(["ignore": ["state"]]))
        try admin.run("flag disable a")
        try admin.run("flag emergency-rollback b")
        let refusal = try admin.apply(document, status: 1).error
        #expect(refusal.contains("ignore: [state]"))
        #expect(refusal.contains("bandera flag reopen b"))
        let comment = try admin.diff(document, "--markdown", status: 1).output
        #expect(comment.contains("! apply will fail"))
        let owned = file(
            live("a", ["ignore": ["enabled"], "owner": "ana"]),
            live("b", ["ignore": ["state"]])
        )
        let steps = try admin.apply(owned).json["applied"]
        #expect(steps.array.count == 1)
        #expect(steps[0]["differences"].each("path") == ["owner"])
        let error = try admin.apply(document.merging(["ignore": ["key"]]), status: 2).error
        #expect(error.contains(#"cannot ignore "key""#))
    }

    @Test(arguments: [["scopes": ["release"]], ["role": "release_manager"]] as [JSON])
    func limitedTokensCompareAndApply(limit: JSON) throws {
        let admin = try Acme.start()
        try admin.send("PUT", Acme.production, ["hide_new_flags": true])
        try admin.createFlag("pay")
        let token = limit.merging(["id": "ci", "environment": "production"])
        var holder = admin
        holder.token = try admin.send("POST", "\(Acme.path)/tokens", token)["secret"].string
        let exported = try holder.run("export")
        try holder.diff(exported, status: 0)

        let flags: [JSON] = exported["flags"].array + [["key": "new"]]
        let segments: [JSON] = (0..<40).map { ["key": "s\($0)"] }
        let edited = exported.merging(["flags": JSON(flags), "segments": JSON(segments)])
        try holder.apply(edited)
        #expect(try admin.run("flag get new")["client_side"] == false)

        try admin.updateFlag("pay", ["enabled": false])
        #expect(try holder.apply(edited, status: 1).error.contains("others changed 1 object"))
        let comment = try holder.diff(edited, "--markdown", status: 1).output
        #expect(comment.contains("! apply will fail"))
        try holder.apply(["plans": [["id": "PRO"]]], status: 4)

        try admin.run("organization put acme --time-zone America/Mexico_City")
        try holder.apply(file(["key": "new", "start_date": "2040-01-01 09:00"]))
        let start = try admin.get("\(Acme.flags)/new")["start_date"].string
        #expect(start.hasPrefix("2040-01-01T15:00"))
        let later = try holder.apply(file(["key": "later"]), "--at 30d -o table")
        #expect(later.output.contains("-06:00"))
    }

    @Test func aMarkdownDiffKeepsTextInItsBlockAndNamesAMissingSegment() throws {
        let document = file([
            "key": "a", "description": "x\n```\n# @all <img>", "rules": .rules(forSegment: "ghost"),
        ])
        let output = try Acme.start().diff(document, "--markdown", status: 1).output
        let lines = output.dropLast().split(separator: "\n", omittingEmptySubsequences: false)
        try #require(lines.count > 4)
        #expect(lines[0] == "### Bandera: create 1 flag in `acme/production`")
        #expect(lines[2] == "````diff")
        #expect(lines[3] == "! flag a needs segment acme/production/ghost, which is missing")
        #expect(lines.last == "````")
        for line in lines.dropFirst(3).dropLast() {
            #expect(!line.hasPrefix("`") && !line.hasPrefix("#"))
        }
    }
}
