import ClusterTestKit
import Testing
import VirtualCluster

/// An incident finds a flag off already, and decides all the same.
struct RepeatedStopTests {
    private let admin: User
    private let bob: User

    init() throws {
        self.admin = try Acme.start()
        self.bob = try self.admin.addMember("bob")
        try self.commit()
    }

    @discardableResult
    private func commit(
        _ fields: String = "enabled: true",
        blocked: String = "",
        excluded: String = ""
    ) throws -> String {
        let file = """
            segments: [{key: block, included: [\(blocked)]}, {key: beta, included: [ana], excluded: [\(excluded)]}]
            flags: [{key: pay, status: active, rules: ['b: segment block -> off', 'p: segment beta -> on'], \(fields)}]
            """
        return try self.admin.command("apply -f - --source git", input: file).error
    }

    private func gets(after hours: Int = 0) throws -> Bool {
        if hours > 0 { self.admin.cluster.skip(.seconds(hours * 3_600 + 1)) }
        return try self.admin.run("evaluate pay --user ana --company c1 --plan FREE")["value"]
            == true
    }

    @Test(
        arguments: [
            ["flag off pay", "flag on pay"],
            ["flag disable pay", "flag enable pay"],
            ["flag off pay --company c1", "flag override set pay on --for company=c1"],
            ["flag off pay --plan FREE", "flag remove-exception pay --plan FREE"],
            [
                "flag override set pay off --for user=ana",
                "flag override remove pay --for user=ana",
            ],
            [
                "flag override set pay off --for user=ana",
                "flag override set pay on --for user=ana --locked",
            ],
        ],
        [false, true]
    )
    func itStopsTheScheduleThatWouldEndIt(commands: [String], isRepeated: Bool) throws {
        try self.admin.run(commands[0])
        let id = try self.admin.run("\(commands[1]) --at 1h")["id"]
        for option in isRepeated ? [" --dry-run", ""] : [] {
            let warnings = try self.bob.command(commands[0] + option).error
            #expect(warnings.contains("this stops change set \(id)") && !warnings.contains("still"))
        }
        #expect(try self.gets(after: 1) != isRepeated)
    }

    @Test func itLeavesTheOtherSchedules() throws {
        try self.admin.run("flag off pay --company c1")
        let ids = try [
            "override set pay on --for company=c2", "update pay --add-target on=eva",
            "rollout pay 50",
        ].map {
            try self.admin.run("flag \($0) --at 1h")["id"]
        }
        #expect(try !self.bob.command("flag off pay --company c1").error.contains("stops"))
        #expect(try !self.gets(after: 1))
        for id in ids {
            #expect(
                try self.admin.run("schedule show \(id)")["change_sets"].array.first?["state"]
                    == "applied"
            )
        }
    }

    @Test(arguments: ["flag off pay", "flag disable pay"])
    func aDeveloperStopsNoScheduleWithIt(command: String) throws {
        try self.admin.run("flag off pay")
        try self.admin.run("flag on pay --at 1h")
        _ = try self.admin.limited(to: "developer").outcome(command)
        #expect(try self.gets(after: 1))
    }

    @Test func anOverrideNamesACompanyOnlyByItsID() throws {
        try self.admin.run("company put c1 --name Globex")
        let body: JSON = ["level": "company", "subject": "Globex", "variation": "off"]
        for user in [self.admin, self.bob] {
            _ = try user.send("PUT", "\(Acme.flags)/pay/overrides", body)
        }
        #expect(try self.gets())
    }

    @Test(
        arguments: [
            "flag off pay", "flag off pay --company c1", "flag override set pay off --for user=ana",
            "segment add block ana", "segment exclude beta ana",
        ],
        [false, true]
    )
    func aRevertInGitDoesNotEndIt(command: String, isRepeated: Bool) throws {
        let fields = [
            "flag off pay": "enabled: false",
            "flag off pay --company c1":
                "enabled: true, targets: [{variation: 'off', attribute: company, values: [c1]}]",
            "flag override set pay off --for user=ana":
                "enabled: true, overrides: [{level: user, subject: ana, variation: 'off'}]",
        ]
        try self.commit(
            fields[command] ?? "enabled: true",
            blocked: command.contains("block") ? "ana" : "",
            excluded: command.contains("exclude") ? "ana" : ""
        )
        if isRepeated { try self.bob.run(command) }
        for _ in 0..<2 {
            #expect(try self.commit().contains("drift") == isRepeated)
            #expect(try self.gets() != isRepeated)
        }
    }

    @Test(arguments: [
        ["flag off pay", "flag off pay", "flag on pay --at 1h"],
        [
            "flag off pay --user ana", "flag off pay --user ana",
            "flag remove-exception pay --user ana",
        ],
        [
            "flag override set pay off --for company=c1", "flag off pay --company c1",
            "flag override remove pay --for company=c1",
        ],
    ])
    func itsEndNamesWhoAskedForIt(commands: [String]) throws {
        try self.admin.run(commands[0])
        #expect(try !self.admin.command("\(commands[2]) --dry-run").error.contains("asked for"))
        try self.bob.run("\(commands[1]) --reason outage")
        let warnings = try self.admin.command(commands[2]).error
        #expect(warnings.contains("bob") && warnings.contains("outage"))
    }

    @Test(arguments: [
        ["flag off pay --company c1", "flag override set pay on --for company=c1"],
        ["flag override set pay off --for company=c1", "flag on pay --company c1"],
    ])
    func anotherFormNamesTheOffThatItPasses(commands: [String]) throws {
        try self.admin.run(commands[0])
        #expect(try self.admin.command(commands[1]).error.contains("was turned off for company c1"))
    }

    @Test func anOverrideOfAPlanFromFilesPassesNoCompany() throws {
        try self.admin.run("flag off pay --company c1")
        let warnings = try self.commit(
            "enabled: true, overrides: [{level: plan, subject: FREE, variation: 'on'}]"
        )
        #expect(try !warnings.contains("off for company") && !self.gets())
    }

    @Test func aBlockNamesTheScheduledOverrideAheadOfIt() throws {
        let id = try self.admin.run("flag override set pay on --for company=c1 --at 1h")["id"]
        #expect(
            try self.bob.command("segment add block ana").error.contains(
                "change set \(id) will turn"
            )
        )
    }

    @Test func filesStopAScheduledStartToo() throws {
        try self.admin.run("flag off pay")
        let id = try self.admin.run("flag on pay --at 1h")["id"]
        let refusal = try self.bob.refusal("flag disable pay --propose")
        #expect(refusal.contains("to stop change set \(id)"), "\(refusal)")
        let warnings = try self.commit("enabled: false")
        #expect(
            warnings.contains("this stops change set \(id)") && !warnings.contains("still"),
            "\(warnings)"
        )
        #expect(try !self.gets(after: 1))
    }

    @Test func filesEndTheirOwnRepetition() throws {
        try self.admin.run("flag off pay")
        try self.admin.run("flag on pay --at 1h")
        try self.commit("enabled: false")
        try self.commit()
        #expect(try self.gets())
    }

    @Test(arguments: ["--at 1h", "--propose"])
    func aNewTesterIsToldOfTheExceptionThatHePasses(option: String) throws {
        let id = try self.bob.run("flag off pay --company c1 \(option)")["id"]
        let warnings = try self.commit("enabled: true, targets: [{variation: 'on', values: [eva]}]")
        #expect(warnings.contains("change set \(id) will turn pay off"), "\(warnings)")
    }

    @Test(
        arguments: ["add block eva", "remove beta ana"],
        ["on pay --plan PRO", "update pay --rollout 20"]
    )
    func anEditOfALiveListOutdatesNoProposal(edit: String, change: String) throws {
        try self.bob.run("flag \(change) --propose")
        try self.admin.run("segment \(edit)")
        let id = try self.admin.run("proposal list")["proposals"][0]["id"]
        let outcome = try self.admin.addMember("eva").outcome("proposal approve \(id) --yes")
        #expect(outcome.status == 0, "\(outcome.error)")
    }
}
