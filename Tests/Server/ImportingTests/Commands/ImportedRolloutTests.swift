import ClusterTestKit
import SizeTestKit
import Testing

/// Ordinary commands on the imported flag `f`.
struct ImportedRolloutTests {
    private static let promote = "flag promote f --from staging --to production"
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.send("PUT", Acme.staging, [:])
    }

    /// Imports a percentage of one country, hashed by the name of the environment.
    @discardableResult
    private func load(
        _ form: String = "unleash",
        _ percent: Int,
        to place: String = "production",
        country: JSON = "MX",
        _ options: String = ""
    ) throws -> User.Outcome {
        let system = String(form.prefix { $0 != " " })
        let file = try Sample.share(form, percent, of: country, salt: place)
        let hash = system == "flagd" ? "--flagd-hash 2" : ""
        return try self.admin.importFile(system, file, "-e acme/\(place) \(hash) \(options)")
    }

    /// Creates the flag as release aa2d5af imported it from Unleash.
    private func loadAsReleased(_ percent: Int, to place: String = "production") throws {
        let hashing: JSON = [
            "algorithm": "murmur3_modulo", "positions": 100, "prefix": "production:",
        ]
        let country: JSON = [
            "attribute": "country", "lenient": true, "operator": "in", "values": ["MX"],
        ]
        let range: JSON = ["from": 0, "to": 20, "hashing": hashing]
        let share: JSON = ["attribute": "targetingKey", "operator": "position", "values": [range]]
        let rule: JSON = [
            "id": "strategy-1", "clauses": percent == 20 ? [country, share] : [country],
            "serve": ["variation": "on"],
        ]
        let mark = try #require([0: "fd92053eee", 20: "8b5665e27f", 100: "1dda474e65"][percent])
        let flag: JSON = [
            "description": "Imported from Unleash (5931-\(mark)-d30a)", "tags": ["unleash"],
            "rollout_percentage": 0, "rules": percent == 0 ? [] : [rule],
            "hashing": percent == 20 ? hashing : .null,
        ]
        try self.admin.createFlag(
            "f",
            flag,
            in: place == "staging" ? Acme.staging : Acme.production
        )
    }

    private func users(in country: JSON = "MX") throws -> Set<Int> {
        try Set(0..<30).filter {
            let context: JSON = ["targetingKey": "u\($0)", "userId": "u\($0)", "country": country]
            return try self.admin.evaluate(context)[0]["value"] == true
        }
    }

    /// Runs commands, and expects that no user of production gets another value.
    private func expectSameUsers(_ commands: () throws -> Void) throws {
        let before = try [self.users(), self.users(in: "DE")]
        let anonymous = try self.admin.evaluate(["country": "MX"])[0]["value"]
        try commands()
        #expect(try [self.users(), self.users(in: "DE")] == before)
        #expect(try self.admin.evaluate(["country": "MX"])[0]["value"] == anonymous)
    }

    @Test(arguments: [
        "unleash", "unleash variants", "unleash staff", "growthbook", "launchdarkly", "flagd",
    ])
    func theRolloutStaysWithinItsCondition(form: String) throws {
        try self.load(form, 20)
        #expect(try self.admin.flag("f")["rollout_percentage"] == 20)
        #expect(try !self.admin.flag("f")["description"].string.contains("\n"))
        let first = try self.users()
        #expect(!first.isEmpty)
        try self.admin.updateFlag("f", ["rollout_percentage": 70])
        #expect(try self.users().isStrictSuperset(of: first))
        #expect(try self.users(in: "DE").isEmpty)
        #expect(try self.users(in: .null).isEmpty)
        try self.admin.updateFlag("f", ["rollout_percentage": 0])
        #expect(try self.users().isEmpty)
    }

    @Test(
        arguments: [
            "unleash", "unleash variants", "unleash userId", "growthbook", "launchdarkly",
            "launchdarkly reversed", "flagd",
        ],
        TestSize.sample([[100, 20], [20, 100], [100, 0], [50, 20]])
    )
    func aPromotionAndTheNextImportMoveNobody(form: String, percentages: [Int]) throws {
        try self.load(form, percentages[0], to: "staging")
        try self.load(form, percentages[1])
        try self.admin.send("PATCH", "\(Acme.staging)/flags/f", ["tags": ["new"]])
        try self.expectSameUsers {
            try self.admin.run(Self.promote)
            #expect(try self.load(form, percentages[1]).json["state"] == "unchanged")
        }
        #expect(try self.admin.flag("f")["tags"] == ["new"])
    }

    @Test(arguments: ["unleash", "unleash variants", "launchdarkly"], TestSize.sample([0, 100]))
    func theHashingOutlastsAnImportAtEitherEnd(form: String, percent: Int) throws {
        try self.load(form, 40)
        let users = try self.users()
        try self.load(form, percent)
        try self.admin.updateFlag("f", ["rollout_percentage": 40])
        #expect(try self.users() == users)
    }

    @Test func aKeptPercentageKeepsItsVariation() throws {
        for (place, coverage): (String, JSON) in [("staging", .null), ("production", 0.2)] {
            let rules: JSON = [
                ["condition": ["country": "DE"], "force": "a"],
                ["condition": ["country": "MX"], "force": "b", "coverage": coverage],
            ]
            let file: JSON = ["features": ["f": ["defaultValue": "old", "rules": rules]]]
            try self.admin.importFile("growthbook", file, "-e acme/\(place)")
        }
        try self.admin.run(Self.promote)
        #expect(try self.admin.flag("f")["on_variation"] == "b")
    }

    @Test func aComparisonOmitsTheFingerprints() throws {
        try self.load("unleash", 100, to: "staging")
        try self.load("unleash", 20)
        let text = try self.admin.outcome("environment diff acme/staging acme/production").output
        #expect(text.contains("rollout_percentage"))
        #expect(!text.contains("Imported from"))
    }

    @Test func aPromotionCarriesANewCondition() throws {
        try self.load("unleash", 100, to: "staging", country: "DE")
        try self.load("unleash", 20)
        let before = try self.users()
        try self.admin.run(Self.promote)
        #expect(try self.users(in: "DE") == before)
        #expect(try self.users().isEmpty)
    }

    @Test func aPercentageInARuleIsNamedAndGoesWithTheRollout() throws {
        try self.load("unleash userId", 100, to: "staging")
        #expect(try self.load("unleash userId", 20).error.contains("does not change: f"))
        #expect(try self.admin.command(Self.promote).error.contains("keeps rules"))
        try self.admin.run("\(Self.promote) --include rollout")
        #expect(try self.users().count == 30)
        #expect(try self.admin.command("flag clone f g").error.contains("the same users"))
    }

    @Test func aCloneHasNeitherTheHashingNorTheMark() throws {
        try self.load("unleash", 20)
        try self.admin.run("flag clone f g")
        #expect(try self.admin.flag("g")["hashing"] == .null)
        #expect(try !self.admin.flag("g")["description"].string.contains("Imported"))
    }

    @Test(
        arguments: TestSize.sample([[100, 20], [20, 100], [100, 0], [0, 100]]),
        ["staging", "production"]
    )
    func releasedImportsKeepTheirUsers(percentages: [Int], renewed: String) throws {
        try self.loadAsReleased(percentages[0], to: "staging")
        try self.loadAsReleased(percentages[1])
        try self.expectSameUsers {
            try self.admin.run(Self.promote)
            let percent = percentages[renewed == "staging" ? 0 : 1]
            #expect(try self.load("unleash", percent, to: renewed).changed.contains("f"))
            try self.admin.run(Self.promote)
        }
    }

    @Test(arguments: ["flag rollout f 30", "release start f --steps 30%:1h,100%"])
    func anEditOfAReleasedImportIsNoConflict(command: String) throws {
        try self.loadAsReleased(20)
        try self.admin.run(command)
        try self.expectSameUsers {
            let changed = try self.load("unleash", 20).changed
            #expect(!changed.contains("f"))
        }
    }

    @Test(
        arguments: TestSize.sample([[100, 0], [0, 100]]),
        ["flag rollout f 30", "flag update f --description new"]
    )
    func anEditedReleasedImportKeepsTheTargetsUsers(percentages: [Int], edit: String) throws {
        try self.loadAsReleased(percentages[0], to: "staging")
        try self.loadAsReleased(percentages[1])
        try self.admin.run("\(edit) -e acme/staging")
        try self.expectSameUsers {
            let warnings = try self.admin.command(Self.promote).error
            #expect(warnings.contains("keeps rules"))
        }
    }

    @Test func aPromotionCarriesARuleThatSomebodyAdded() throws {
        try self.loadAsReleased(0, to: "staging")
        try self.loadAsReleased(0)
        let clause: JSON = ["attribute": "country", "operator": "in", "values": ["DE"]]
        let rule: JSON = ["id": "rule-1", "clauses": [clause], "serve": ["variation": "on"]]
        try self.admin.send("PATCH", "\(Acme.staging)/flags/f", ["rules": [rule]])
        try self.admin.run(Self.promote)
        #expect(try self.users(in: "DE").count == 30)
    }

    @Test func aShareAfterTheOffVariationIsWidenedByItsWeights() throws {
        let flag = Sample.flagd(["fractional": [["off", 80], ["on", 20]]])
        let outcome = try self.admin.importFile("flagd", ["flags": ["f": flag]], "--flagd-hash 2")
        #expect(outcome.error.contains("widen them by their weights"))
        let first = try self.users()
        try self.admin.run("flag update f --weight off=50 --weight on=50")
        #expect(try !first.isEmpty && self.users().isStrictSuperset(of: first))
    }

    @Test(arguments: [
        ["unleash userId", "see rules", "has a percentage in a rule"],
        ["launchdarkly reversed", "see weights", "off variation to 80 % of its rollout"],
    ])
    func aRolloutThatIsNotTheShareIsPointedOut(texts: [String]) throws {
        try self.load(texts[0], 20)
        #expect(try self.admin.command("flag list -o wide").output.contains(texts[1]))
        #expect(try self.admin.command("flag get f -o table").output.contains(texts[2]))
        let steps = "f --steps 50%:1h,100%"
        for command in ["flag rollout f 50", "release preview \(steps)", "release start \(steps)"] {
            #expect(try self.admin.command(command).error.contains(texts[2]), "\(command)")
        }
    }

    @Test func aGrowthBookImportNamesTheConversionsOfJavaScript() throws {
        let outcome = try self.load("growthbook", 20, "-o table")
        #expect((outcome.output + outcome.error).contains("JavaScript SDK converts"))
    }
}
