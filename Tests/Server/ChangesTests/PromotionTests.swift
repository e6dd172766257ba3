import ClusterTestKit
import Testing
import VirtualCluster

struct PromotionTests {
    private let promote = "flag promote pay --from staging --to production"

    @Test func theTargetKeepsItsStateRolloutAndOverrides() throws {
        let admin = try Acme.startWithStaging()
        try admin.createFlag("pay", ["description": "new"], in: Acme.staging)
        try admin.createFlag("pay", ["enabled": false, "rollout_percentage": 20])
        try admin.run("flag override set pay off --for company=bigbank")
        #expect(try admin.run(self.promote)["state"] == "applied")
        var flag = try admin.run("flag get pay")
        #expect(
            flag.values(of: "description", "enabled", "rollout_percentage") == ["new", false, 20]
        )
        #expect(flag["overrides"].array.count == 1)
        #expect(try admin.run(self.promote)["state"] == "unchanged")
        try admin.run("\(self.promote) --include rollout,enabled")
        flag = try admin.run("flag get pay")
        #expect(flag.values(of: "enabled", "rollout_percentage") == [true, 100])
    }

    @Test func dependenciesArePromotedAndUndoneTogether() throws {
        let admin = try Acme.startWithStaging()
        try admin.run("segment put beta --include ana -e acme/staging")
        try admin.createFlag("base", in: Acme.staging)
        let fields: JSON = [
            "rules": .rules(forSegment: "beta"),
            "prerequisites": [["flag": "base", "variations": ["on"]]],
        ]
        try admin.createFlag("pay", fields, in: Acme.staging)
        let promotion = try admin.run(self.promote)
        #expect(promotion.actions == ["create beta", "create base", "create pay"])
        let flag = try admin.run("flag get pay")
        #expect(flag.values(of: "enabled", "status", "rollout_percentage") == [false, "draft", 0])
        let undone = try admin.run("undo \(promotion["id"])")
        #expect(undone.actions == ["archive pay", "archive base", "remove beta"])
        #expect(try admin.refusal(self.promote).contains("unarchive it first"))
        try admin.run("undo \(undone["id"])")
        #expect(try admin.run("flag get pay")["archived"] == false)
    }

    /// Promotes a flag with a blocklist, and then changes its rules in staging.
    private func blocklist(then rules: String) throws -> User {
        let admin = try Acme.startWithStaging()
        for (index, rules) in ["'stop: segment blocked -> off'", rules].enumerated() {
            let file = """
                segments: [{key: blocked, included: [bob]}, {key: fraud, included: [bob]}]
                flags: [{key: pay, enabled: true, status: active, rollout_percentage: 100, rules: [\(rules)]}]
                """
            try admin.command("apply -f - -e acme/staging", input: file)
            if index == 0 { try admin.run("\(self.promote) --include rollout,enabled,status") }
        }
        return admin
    }

    @Test(
        arguments: [
            "", "'stop: segment fraud -> off'",
            "'staff: user in ana -> on', 'stop: segment blocked -> off'",
        ],
        [false, true]
    )
    func aBlockInTheTargetOutlastsAPromotion(rules: String, isWaiting: Bool) throws {
        let admin = try self.blocklist(then: rules)
        if isWaiting { try admin.run("\(self.promote) --at 1h") }
        try admin.run("segment add blocked ana")
        admin.cluster.skip(.seconds(3_601))
        #expect(try admin.refusal(self.promote).contains(#"no longer be off for "ana","#))
        #expect(try admin.run("evaluate pay --user ana")["value"] == false)
        try admin.run("\(self.promote) --include rules")
        #expect(try admin.run("evaluate pay --user ana")["value"] == true)
    }

    @Test(arguments: ["acme/staging", "acme/production"])
    func aRenamedBlocklistIsPromotedOnceItHasAllIDs(place: String) throws {
        let admin = try self.blocklist(then: "'stop: segment fraud -> off'")
        try admin.run("segment add blocked ana")
        try admin.run("segment add fraud ana -e \(place)")
        if place == "acme/production" {
            #expect(try admin.refusal(self.promote).contains(#"no longer be off for "bob","#))
            let list = try admin.output("segment get blocked -o json")
            try admin.command("segment add fraud -f -", input: list)
        }
        try admin.run(self.promote)
        for user in ["ana", "bob"] {
            #expect(try admin.run("evaluate pay --user \(user)")["value"] == false)
        }
    }

    @Test(arguments: ["", "--at 1h", "--at 3h"])
    func aPromotionOrphansNoScheduledBlock(time: String) throws {
        let admin = try self.blocklist(then: "'stop: segment fraud -> off'")
        try admin.run("segment add blocked ana --at 2h")
        #expect(try admin.outcome("\(self.promote) \(time)").status != 0)
        admin.cluster.skip(.seconds(4 * 3_600))
        #expect(try admin.run("evaluate pay --user ana")["value"] == false)
    }

    @Test func includedRulesOrphanNoScheduledBlock() throws {
        let admin = try self.blocklist(then: "'stop: segment fraud -> off'")
        let id = try admin.run("segment add blocked ana --at 2h")["id"]
        #expect(try admin.refusal("\(self.promote) --include rules").contains("\(id)"))
    }

    @Test func includedRulesReplaceNoBlocklist() throws {
        let admin = try self.blocklist(then: "'stop: segment blocked -> off'")
        try admin.run("segment add blocked ana")
        let refusal = try admin.refusal("\(self.promote) --replace-segments --include rules")
        #expect(refusal.contains(#"would lose "ana":"#))
    }

    @Test(arguments: ["", "--propose"])
    func aProposedPromotionIsMarkedByABlockThatItWouldOrphan(option: String) throws {
        let admin = try self.blocklist(then: "'stop: segment fraud -> off'")
        let (author, reviewer) = (try admin.addMember("luis"), try admin.addMember("rita"))
        let id = try author.run("\(self.promote) --propose")["id"]
        var answer = try author.run("segment add blocked ana --at 2h \(option)")
        if !option.isEmpty { answer = try reviewer.run("proposal approve \(answer["id"]) --yes") }
        #expect(answer["warnings"].description.contains(" \(id)"), "\(answer)")
        #expect(try reviewer.refusal("proposal approve \(id) --yes").contains("segment blocked"))
    }

    @Test func aScheduledBlockOfAMemberNamesTheProposalThatItStops() throws {
        let admin = try self.blocklist(then: "")
        let id = try admin.run("\(self.promote) --propose")["id"]
        let answer = try admin.run("segment add blocked bob --at 2h")
        #expect(answer["warnings"].description.contains("this stops proposal \(id)"), "\(answer)")
    }

    @Test func anApprovalOrphansNoBlockOfItsOwnTime() throws {
        let admin = try self.blocklist(then: "'stop: segment fraud -> off'")
        let (author, reviewer) = (try admin.addMember("luis"), try admin.addMember("rita"))
        let set = try author.run("\(self.promote) --propose --at 2h")
        try admin.run("segment add blocked ana --at \(set["at"].string)")
        #expect(
            try reviewer.refusal("proposal approve \(set["id"]) --yes").contains("segment blocked")
        )
    }

    @Test func aScheduledPromotionEndsNoScheduledBlock() throws {
        let admin = try self.blocklist(then: "'stop: segment blocked -> off'")
        try admin.run("segment add blocked ana --at 1h")
        let refusal = try admin.refusal("\(self.promote) --replace-segments --at 2h")
        #expect(refusal.contains(#"would lose "ana":"#))
    }

    @Test func aBlockInBothEnvironmentsHolds() throws {
        let admin = try self.blocklist(
            then: "'staff: user in ana -> on', 'stop: segment blocked -> off'"
        )
        for place in ["staging", "production"] {
            try admin.run("segment add blocked ana -e acme/\(place)")
        }
        #expect(try admin.refusal(self.promote).contains(#"no longer be off for "ana","#))
    }

    @Test func aPromotedCompanyPassesNoBlock() throws {
        let admin = try self.blocklist(then: "'stop: segment blocked -> off'")
        try admin.run("segment add blocked ana")
        try admin.run("flag on pay --company globex -e acme/staging")
        #expect(try admin.refusal(self.promote).contains(#"might no longer be off for "ana":"#))
        try admin.run("flag off pay --segment blocked")
        try admin.run(self.promote)
        #expect(try admin.run("evaluate pay --user ana --company globex")["value"] == false)
    }

    @Test func aReplacedListEndsNoExclusion() throws {
        let admin = try Acme.startWithStaging()
        try admin.run("segment add testers ana bob -e acme/staging")
        try admin.run("flag create pay -e acme/staging")
        try admin.run("flag on pay --segment testers -e acme/staging")
        try admin.run(self.promote)
        try admin.run("segment put testers --exclude bob")
        let replace = "\(self.promote) --replace-segments"
        #expect(try admin.refusal(replace).contains(#"no longer exclude "bob":"#))
        try admin.run("segment remove testers bob -e acme/staging")
        try admin.run(replace)
        #expect(try admin.run("segment get testers")["included"] == ["ana"])
    }

    @Test func aReplacedBlocklistLosesOnlyPromotedIDs() throws {
        let admin = try self.blocklist(then: "'stop: segment blocked -> off'")
        let replace = "\(self.promote) --replace-segments"
        try admin.run("segment add blocked eva -e acme/staging")
        try admin.run(replace)
        try admin.run("segment remove blocked eva -e acme/staging")
        try admin.run("segment add blocked ana")
        #expect(try admin.refusal(replace).contains(#"would lose "ana":"#))
        try admin.run("segment add blocked ana -e acme/staging")
        try admin.run(replace)
        #expect(try admin.run("segment get blocked")["included"] == ["bob", "ana"])
    }

    @Test func aSegmentIsReplacedOnlyOnRequest() throws {
        let admin = try Acme.startWithStaging()
        try admin.run("segment put beta --include ana -e acme/staging")
        try admin.run("segment put beta --include eva")
        try admin.createFlag("pay", ["rules": .rules(forSegment: "beta")], in: Acme.staging)
        #expect(try admin.outcome(self.promote).error.contains("segment beta differs"))
        #expect(try admin.run("\(self.promote) --replace-segments").actions == ["update beta"])
    }

    @Test func aRunningReleaseKeepsItsRollout() throws {
        let admin = try Acme.startWithPay()
        try admin.createFlag("pay", ["description": "new"], in: Acme.staging)
        try admin.run("release start pay --steps", "5%:1d, 100%")
        try admin.run("\(self.promote) --include rollout")
        #expect(try admin.run("flag get pay")["rollout_percentage"] == 5)
    }

    @Test func anInvalidPromotionChangesNothing() throws {
        let admin = try Acme.startWithStaging()
        try admin.createOrganization("other")
        try admin.createFlag("pay", in: Acme.staging)
        for (command, words) in [
            "\(self.promote) --include enabld": "did you mean 'enabled'",
            "flag promote pay missing --from staging --to production": "missing",
            "flag promote pay --from other/production --to acme/production":
                "different organizations",
        ] {
            #expect(try admin.refusal(command).contains(words), "\(command)")
        }
        #expect(try admin.run("flag list")["flags"] == [])
    }

    @Test func noSuggestedCommandActsInAnotherEnvironment() throws {
        let admin = try Acme.startWithStaging()
        let created = try admin.output("flag create pay --all-environments -o table")
        #expect(created.contains("turn it on") && !created.contains("bandera flag on"))
        let refused = try admin.outcome("release pause pay -e acme/staging -o table")
        #expect(refused.error.contains("'bandera release start pay -e acme/staging'"))
    }

    @Test func commandsCompareEnvironmentsAndCloneFlags() throws {
        let admin = try Acme.startWithStaging()
        let diff = "environment diff staging production"
        try admin.run("flag create pay --all-environments --enabled --status active --rollout 30")
        #expect(try admin.run(diff) == ["changes": []])
        try admin.updateFlag("pay", ["description": "new"])
        let different = try admin.outcome("\(diff) -o json")
        #expect(different.status == 1)
        let change = try different.json["changes"][0]
        #expect(change["differences"][0]["path"] == "description")
        #expect(try admin.outcome("environment diff staging nowhere").status == 3)
        let limited = try admin.createToken("ci", role: "developer", ["environment": "staging"])
        #expect(try limited.outcome("\(diff) -e acme/staging").status == 4)
        #expect(try admin.run("flag clone pay refund --all-environments").actions.count == 2)
        let clone = try admin.run("flag get refund")
        #expect(clone.values(of: "description", "status", "salt") == ["new", "draft", "refund"])
    }

    @Test func flagsAreComparedPromotedAndClonedOverHTTP() throws {
        let admin = try Acme.startWithTwoFlags()
        let staged: JSON = ["key": "a", "name": "New name", "enabled": true]
        try admin.request("POST", "\(Acme.staging)/flags", staged).success()
        let differences = "\(Acme.staging)/differences/production"
        #expect(try admin.get(differences)["differences"].each("subject") == ["a", "b"])
        let promotion: JSON = ["from": "staging", "to": "production", "flags": ["a"]]
        try admin.request("POST", "\(Acme.path)/promotions", promotion).success()
        let compared = try admin.get("\(differences)?flags=a")["differences"].single()
        let paths = compared["differences"].each("path").array
        #expect(paths.contains("enabled"))
        #expect(!paths.contains("name"))
        try admin.request("POST", "\(Acme.flags)/a/clone", ["new_key": "copy"]).success()
        #expect(try admin.get("\(Acme.flags)/copy")["status"] == "draft")
    }

    @Test func aScheduledBlockHoldsInANestedSegment() throws {
        let admin = try Acme.startWithStaging()
        for rules in ["'stop: segment all -> off'", ""] {
            let file = """
                segments: [{key: blocked, included: [bob]}, {key: all, rules: [segment blocked]}]
                flags: [{key: pay, enabled: true, status: active, rollout_percentage: 100, rules: [\(rules)]}]
                """
            try admin.command("apply -f - -e acme/staging", input: file)
            if !rules.isEmpty { try admin.run("\(self.promote) --include rollout,enabled,status") }
        }
        try admin.run("segment add blocked ana -e acme/staging")
        try admin.run("segment add blocked ana --at 1h")
        #expect(try admin.refusal("\(self.promote) --at 2h").contains(#""ana""#))
    }

    @Test(arguments: ["segment early", "user in ana, bob"])
    func aPromotionPassesNoExclusion(condition: String) throws {
        let admin = try Acme.startWithStaging()
        for condition in ["segment pilots", condition] {
            let file = """
                segments: [{key: pilots, included: [ana, bob]}, {key: early, included: [ana, bob]}]
                flags: [{key: pay, enabled: true, status: active, rules: ['pilot: \(condition) -> on']}]
                """
            try admin.command("apply -f - -e acme/staging", input: file)
            if condition == "segment pilots" {
                try admin.run("\(self.promote) --include enabled,status")
            }
        }
        try admin.run("segment exclude pilots bob")
        #expect(try admin.refusal(self.promote).contains(#""bob", which somebody has excluded"#))
        try admin.run("segment add pilots bob")
        try admin.run(self.promote)
    }

    @Test(arguments: ["--segment early", "--user bob"])
    func aFurtherListPassesNoExclusion(users: String) throws {
        let admin = try Acme.startWithStaging()
        try admin.run("flag create pay --all-environments")
        try admin.run("segment add early bob eva -e acme/staging")
        for place in ["-e acme/staging", "-e acme/production"] {
            try admin.run("segment add pilots ana bob \(place)")
            try admin.run("flag on pay --segment pilots \(place)")
        }
        try admin.run("segment exclude pilots bob")
        try admin.run("flag on pay \(users) -e acme/staging")
        #expect(try admin.refusal(self.promote).contains(#""bob", which somebody has excluded"#))
    }

    @Test func aPromotionNamesTheScheduledOneThatItBringsEarly() throws {
        let admin = try Acme.startWithPay()
        try admin.createFlag("pay", ["description": "new"], in: Acme.staging)
        let id = try admin.run("\(self.promote) --at 1h")["id"]
        #expect(
            try admin.command(self.promote).error.contains(
                "change set \(id) promotes the same flag"
            )
        )
    }

    /// Gives staging a flag with one rule, and a list of its pilots.
    private func stage(_ rule: String, list: String, by admin: User) throws {
        let file = """
            segments: [{key: \(list), included: [ana, eva]}]
            flags: [{key: pay, enabled: true, status: active, rules: [\(rule)]}]
            """
        try admin.command("apply -f - -e acme/staging", input: file)
    }

    @Test(arguments: ["pilots", "beta"]) func noListBringsARemovedPilotBack(key: String) throws {
        let admin = try Acme.startWithStaging()
        try self.stage("'p: segment pilots -> on'", list: "pilots", by: admin)
        try admin.run("\(self.promote) --include enabled,status")
        try admin.run("segment remove pilots ana")
        try self.stage("'p: segment \(key) -> on'", list: key, by: admin)
        #expect(try admin.refusal("\(self.promote) --replace-segments").contains(#""ana""#))
        try admin.run("segment remove \(key) ana -e acme/staging")
        try admin.run("\(self.promote) --replace-segments")
        #expect(try admin.run("evaluate pay --user ana")["value"] == false)
    }

    @Test func aBlocklistOutlastsTheRuleThatHasNegatedIt() throws {
        let admin = try Acme.startWithStaging()
        try self.stage("'p: plan in PRO and not segment out -> on'", list: "out", by: admin)
        try admin.run("\(self.promote) --include enabled,status")
        try admin.run("segment add out zoe")
        for rule in ["", "'p: plan in PRO -> on'"] {
            try self.stage(rule, list: "out", by: admin)
            try admin.run(self.promote)
        }
        let served = try ["zoe", "bob"].map {
            try admin.run("evaluate pay --plan PRO --user \($0)")
        }
        #expect(served.map(\.["value"]) == [false, true])
    }
}
