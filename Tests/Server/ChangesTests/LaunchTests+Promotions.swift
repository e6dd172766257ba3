import ClusterTestKit
import PropertyTestKit
import Testing
import VirtualCluster

/// A share belongs to its environment.
extension LaunchTests {
    @Test(arguments: [
        ("flag on pay --company bank,shop", "--company bank"),
        ("flag update pay --add-rule os=ios --add-rule company=shop", "--if os=ios"),
    ])
    func aPromotionRaisesNoGroupOfTheTarget(source: String, group: String) throws {
        try self.run("\(source) -e staging", "flag on pay 0.001% \(group)", Self.promote)
        #expect(
            try self.served("--company bank --attribute os=ios", "--company shop") == [false, true]
        )
        #expect(try self.admin.run(Self.promote)["state"] == "unchanged")
        try self.run("\(Self.promote) --include rollout")
        #expect(try self.served("--company bank --attribute os=ios") == [true])
    }

    @Test(arguments: [
        ("flag on pay --company bank", "0% --company bank"),
        ("flag update pay --add-rule plan=A", "0.001% --plan A --company bank"),
    ])
    func neitherAShareOfZeroNorAWiderRuleIsAWayAround(source: String, share: String) throws {
        try self.run("\(source) -e staging", "flag on pay \(share)")
        for _ in 1...2 {
            #expect(
                try self.admin.command(Self.promote).error.contains("keeps its own percentages")
            )
            #expect(try self.served("--company bank --plan A") == [false])
        }
    }

    @Test func aPromotionSaysThatAWiderConditionRaisesAGroup() throws {
        try self.run(
            "flag on pay --if seats>200 -e staging",
            "flag on pay --if seats>100 -e staging",
            "flag on pay 0.001% --if seats>200"
        )
        let warnings = try self.admin.command(Self.promote).error
        #expect(warnings.contains("does not limit") && !warnings.contains("turn it on for them"))
    }

    @Test func aCompanyThatIsFinishedInTheSourceKeepsItsShareInTheTarget() throws {
        try self.run(
            "flag on pay 50% --company bank -e staging",
            "flag on pay 0.001% --company bank",
            "flag on pay --company bank -e staging",
            Self.promote
        )
        #expect(try self.served("--company bank") == [false])
    }

    @Test func noPromotionRaisesAShareThatTheTargetHasChosen() throws {
        var random = SeededGenerator(seed: PropertyCases.seed("promoted shares"))
        for number in 0..<PropertyCases.count(100) {
            let key = "flag-\(number)"
            let promote = "promote \(key) --from staging --to production"
            let pilots = Self.pilots.indices.filter { $0 == number % 5 || random.isOne(in: 2) }
            var script = ["create \(key) --all-environments"]
            script += pilots.map { "on \(key) \(Self.pilots[$0].0) -e staging" }
            script += [
                "on \(key) --user ana", random.pick([promote, "\(promote) --at 1h", "get \(key)"]),
            ]
            var lowered: Set<Int> = []
            for _ in 0...random.below(5) {
                let (pilot, share) = (
                    random.pick(pilots), random.pick(["0%", "0.001%", "0.002%", "100%"])
                )
                if random.isOne(in: 3) {
                    script.append("on \(key) 0.003% --everybody")
                } else if share != "0%" || script.contains(promote) {
                    script.append("on \(key) \(share) \(Self.pilots[pilot].0)")
                    if share == "100%" { lowered.remove(pilot) } else { lowered.insert(pilot) }
                }
            }
            for command in script { try self.admin.run("flag \(command)") }
            let served = {
                try lowered.sorted().map {
                    try self.admin.run("evaluate \(key) --user u \(Self.pilots[$0].1)")["value"]
                }
            }
            let before = try served()
            self.admin.cluster.skip(.seconds(3_601))
            #expect(try served() == before, "\(script)")
            try self.admin.run("flag \(promote)")
            #expect(try served() == before, "\(script), promoted again")
        }
    }

    @Test func aPromotionNamesThoseWhomItGivesTheFlagAndThoseWhomItDoesNot() throws {
        try self.run(
            "flag on pay --company bank,shop -e staging",
            "flag on pay 20% --company bank",
            "flag on pay 20% --everybody"
        )
        let answer = try self.admin.run(Self.promote)
        #expect(answer["summary"] == "pay is also on for company shop in production")
        #expect(try answer["warnings"].single().string.contains("for company bank:"))
        try self.run("flag on pay --company bank")
        #expect(try self.admin.command(Self.promote).error.isEmpty)
    }

    @Test func aPilotArrivesOnceItsExceptionIsRemoved() throws {
        try self.run(
            "flag on pay --company bank -e staging",
            "flag on pay --company bank,shop",
            "flag on pay --company shop --only",
            "flag off pay --company bank",
            "flag remove-exception pay --company bank",
            Self.promote
        )
        #expect(try self.served("--company bank") == [true])
    }

    @Test func anImportedFlagKeepsItsSharesToo() throws {
        let hashing = #"{"algorithm":"sha1","prefix":"old."}"#
        for place in ["staging", "production"] {
            try self.admin.run("flag update pay -e \(place) --hashing", hashing)
        }
        try self.run(
            "flag on pay --company bank,shop -e staging",
            "flag on pay 0.001% --company bank",
            Self.promote
        )
        #expect(try self.served("--company bank", "--company shop") == [false, true])
    }

    @Test func aScheduledPromotionOutlastsTheShareOfAnotherGroup() throws {
        try self.run(
            "flag on pay --company bank -e staging",
            "flag on pay --user ana -e staging",
            "flag on pay --user ana",
            "\(Self.promote) --at 1h",
            "flag on pay 0.001% --company shop"
        )
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("--company bank", "--company shop") == [true, false])
    }

    @Test func aPromotionNamesACompanyThatPassesAnExceptionOfBoth() throws {
        try self.run(
            "flag off pay --plan A",
            "flag off pay --plan A -e staging",
            "flag on pay --company bank -e staging"
        )
        #expect(
            try self.admin.command(Self.promote).error.contains(
                "company bank ahead of the exception"
            )
        )
    }

    @Test func aPromotionKeepsTheEverybodyThatTheTargetChoseLater() throws {
        try self.run("flag on pay 10% --plan A -e staging", "flag on pay --everybody", Self.promote)
        #expect(try self.served("--plan B") == [true])
    }

    @Test func aPromotionDoesNotOvertakeARelease() throws {
        try self.run(
            "flag on pay --plan A -e staging",
            Self.promote,
            "release start pay --turn-on --steps 0.001%:manual,plans=*:0.002%:manual,100%",
            "release approve pay --yes"
        )
        self.admin.cluster.skip(.seconds(5))
        #expect(try self.admin.flag("pay")["target_plans"].array.isEmpty)
        try self.run("flag on pay 20% --region MX -e staging", Self.promote)
        #expect(try self.served("--plan A") == [false])
    }

    @Test func aScheduledPromotionTakesNoLaterShareToOtherUsers() throws {
        try self.run(
            "flag on pay --plan A -e staging",
            Self.promote,
            "flag on pay 0.001%",
            "flag on pay --plan B --only -e staging",
            "\(Self.promote) --at 1h",
            "flag on pay 100%"
        )
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("--plan A", "--plan B") == [true, false])
    }
}
