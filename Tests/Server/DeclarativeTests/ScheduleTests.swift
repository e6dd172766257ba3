import ClusterTestKit
import Testing

/// Files and commands that are scheduled, or that affect a schedule.
struct ScheduleTests {
    @Test func aFileIsScheduled() throws {
        let admin = try Acme.start()
        let document = file(["key": "a"])
        try admin.command(
            "apply -f - --at",
            ["2001-01-01 09:00"],
            input: document.string,
            status: 1
        )
        try admin.command("apply -f - --at", [""], input: document.string, status: 2)
        let time = admin.cluster.inTwoDays
        let answer = try admin.apply(document, "--at \(time)").json
        #expect(answer["state"] == "scheduled")
        #expect(answer["at"].string.hasPrefix(time))
        #expect(answer["applied"][0].members["revision"] == JSON.null)
        #expect(try admin.lacksFlag("a"))
    }

    @Test(arguments: [("--propose", "proposal reject"), ("--at 2d", "schedule cancel")])
    func aRevertedFileNamesTheSetThatStillWaits(options: String, command: String) throws {
        let admin = try Acme.start()
        let first = file(live("a", ["rollout_percentage": 10]))
        let second = file(live("a", ["rollout_percentage": 50]))
        try admin.apply(first)
        if options == "--propose" { try admin.requireApproval() }
        let id = try admin.apply(second, options).json["change_set"]
        #expect(try admin.apply(first, options).error.contains("bandera \(command) \(id)"))
        #expect(try !admin.apply(second, options).error.contains("still waits"))
        #expect(try !admin.apply(file(["key": "b"])).error.contains("still waits"))
    }

    @Test func aRevertedNewFlagNamesTheSetThatStillWaits() throws {
        let admin = try Acme.start()
        let first = file(["key": "a"])
        try admin.apply(first)
        let id = try admin.apply(file(["key": "a"], ["key": "b"]), "--at 2d").json["change_set"]
        #expect(try admin.apply(first).error.contains("bandera schedule cancel \(id)"))
    }

    @Test func aLaterScheduleNamesTheEarlierOne() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay")
        #expect(try !admin.command("flag rollout pay 60 --at 2d").error.contains("first, at"))
        let later = try admin.command("flag rollout pay 30 --at 3d")
        #expect(later.error.contains("changes pay first, at"))
    }

    @Test func aScheduleStartsFromTheResultOfAnEarlierOne() throws {
        let admin = try Acme.start()
        try admin.run("flag create pay")
        try admin.command("flag pause pay --at 3d", status: 1)
        try admin.run("flag activate pay --at 2d")
        try admin.command("flag pause pay --at 1d", status: 1)
        let first = try admin.run("flag pause pay --at 3d")
        let id = try #require(first["id"].int)
        #expect(first["state"] == "scheduled")
        #expect(try admin.run("flag pause pay --at 3d")["id"].int == id)
        #expect(first["changes"][0]["before"]["status"] == "active")
        #expect(try admin.command("flag pause pay --at 4d").error.contains("this changes nothing"))
    }

    @Test func aWaitingEditIsShownAsItWillRun() throws {
        let admin = try Acme.start()
        try admin.apply(file(live("a")))
        try admin.run("flag update a --add-tag x --at 24h")
        // This is within the time in which a repetition is the same set.
        let planned = try admin.run("flag update a --add-tag y --at 24h3m")
        let shown = try admin.run("schedule show \(planned["id"])")["plans"]
        #expect(shown.array.count == 1)
        for plan in [planned, shown[0]] {
            let tags = plan["changes"][0]["after"]["tags"].array.map(\.string)
            #expect(tags.sorted() == ["x", "y"])
        }
    }

    @Test func aScheduledFileIsComparedWithTheStateOfItsTime() throws {
        let admin = try Acme.start()
        let off = live("a", ["enabled": false])
        try admin.apply(file(off))
        try admin.run("flag enable a --at 2d")
        try admin.run("segment put s --at 2d")
        #expect(try admin.apply(file(off), "--at 3d").json["state"] == "scheduled")
        let targeted = file(off.merging(["rules": .rules(forSegment: "s")]))
        try admin.apply(targeted, "--at 1d", status: 1)
        #expect(try admin.apply(targeted, "--at 4d").json["state"] == "scheduled")
    }

    @Test func diffAndApplyNameTheScheduleThatAFileStops() throws {
        let admin = try Acme.start()
        try admin.apply(file(live("a")))
        let id = try admin.run("flag rollout a 60 --at 2d")["id"]
        let document = file(live("a", ["rollout_percentage": 5]))
        #expect(try admin.diff(document, status: 1).error.contains("change set \(id)"))
        #expect(try admin.apply(document).json["warnings"].string.contains("change set \(id)"))
    }
}
