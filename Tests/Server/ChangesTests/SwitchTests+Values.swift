import ClusterTestKit
import Testing
import VirtualCluster

/// Values, weights and typed conditions.
extension SwitchTests {
    @Test(arguments: [
        ("app_version=2.9", #"app_version="2.9""#), ("app_version=2.9", "app_version=2.9"),
        ("os_version<17", "os_version=16.4.1"), ("os_version<16.10", #"os_version="16.9""#),
        ("app_version=2.10", "app_version=2.10.0"), ("app_version>=2.9", "app_version=2.10"),
        ("email~is~set", "email=a@acme.com"),
        ("os_version<17.0.0~(lenient)", #"os_version="16.4""#),
    ])
    func aConditionMatchesWhatApplicationsSend(condition: String, attribute: String) throws {
        try self.run("on dark", "off dark --if \(condition)")
        #expect(try !self.gets("--attribute \(attribute)") && self.gets(""))
    }

    @Test func aSecondShareLeavesTheVariationsOfASplit() throws {
        try self.run("create ab --values old,a,b --weight a=50 --weight b=50", "on ab 30% --plan A")
        #expect(try self.refusal("on ab 10% --everybody").contains("only one group"))
        try self.run("on ab 30% --everybody", "on ab --role ADMIN")
        #expect(
            try self.admin.output("flag get ab -o table").contains(
                "a for users where role in ADMIN"
            )
        )
    }

    @Test(arguments: [
        ["--plan A", "--region MX"], ["--region MX", "--plan A"], ["10% --plan A", "20% --plan B"],
    ])
    func aSecondGroupThatWeightsCannotDivideIsRefused(groups: [String]) throws {
        try self.run("create ab --values old,a,b --weight a=50 --weight b=50", "on ab \(groups[0])")
        #expect(try self.refusal("on ab \(groups[1])").contains("only one group"))
    }

    @Test func weightsDivideTheShareOfACondition() throws {
        try self.run("create ab --values old,a,b --weight b=100")
        #expect(try self.refusal("on ab 50% --if orders>2").contains("segment"))
        try self.run("on ab 99.999% --if country=MX")
        let values = try ["MX", "DE"].map {
            try self.admin.run("evaluate ab --user u --attribute country=\($0)")["value"]
        }
        #expect(values == ["b", "old"])
    }

    @Test func pilotsNeverBecomeExceptions() throws {
        try self.run("create ab --values old,a,b", "on ab --company bank")
        #expect(try self.admin.outcome("flag update ab --default a").error.contains("both"))
        let warning = try self.admin.command("flag update ab --on-variation b").error
        #expect(warning.contains("still serves a to company bank"))
    }

    @Test(arguments: [[], ["on ab --role QA"], ["on ab 50% --role QA"]])
    func usersOutsideAllGroupsGetANewOffVariation(others: [String]) throws {
        try self.run("create ab --values old,a,b", "on ab 20% --plan A")
        for command in others { try self.run(command) }
        try self.admin.send("PATCH", "\(Acme.production)/flags/ab", ["off_variation": "b"])
        #expect(try self.admin.run("evaluate ab --user u --plan B")["value"] == "b")
    }

    @Test func aWholeVersionSaysWhatItMisses() throws {
        let warns = try ["v < 17.0.0", "v < 17", "v < 17.0.0 (lenient)"].map {
            try self.admin.command("flag on dark --dry-run", ["--if", $0]).error.contains(
                "three parts"
            )
        }
        #expect(warns == [true, false, false])
    }

    @Test(arguments: [
        "--value blue --default grey", "--values grey,blue,green", "--values grey,blue",
    ])
    func aValueChangesWithTheOptionsThatCreatedIt(options: String) throws {
        try self.run(
            "create theme \(options)",
            "on theme --user ana",
            "update theme --value green",
            "update theme --default 7"
        )
        let values = try ["ana", "bo"].map {
            try self.admin.run("evaluate theme --user \($0)")["value"]
        }
        #expect(values == ["green", "7"])
    }

    @Test func aGroupInsideASplitStaysAPartOfIt() throws {
        try self.run(
            "create theme --values off,blue,green --weight green=100 --on",
            "on theme --plan A"
        )
        let values = {
            try ["A", "B"].map {
                try self.admin.run("evaluate theme --user u --plan \($0)")["value"]
            }
        }
        #expect(try values() == ["green", "green"])
        try self.admin.run("flag rollout theme 0")
        #expect(try values() == ["off", "off"])
    }

    @Test func thePlansOfASplitAreLoweredTogether() throws {
        try self.run(
            "create theme --values off,blue,green --weight green=100",
            "on theme --plan A",
            "on theme --plan B"
        )
        #expect(try self.refusal("on theme 5% --plan A").contains("only one group"))
        try self.run("on theme 0.001% --plan A,B")
        #expect(try self.admin.run("evaluate theme --user u --plan A")["value"] == "off")
    }

    @Test func aConditionTakesTheNamesOfCompanies() throws {
        try self.run("on dark --if company=Globex")
        #expect(try self.gets("--company globex"))
    }

    @Test(arguments: [
        ("--region", "ar", "AR"), ("--role", "admin", "ADMIN"),
        ("--if", "Plan = FREE", "field plan"),
        ("--user", "u1 u2", "commas"),
    ])
    func aNameThatProbablyMatchesNobodyIsQuestioned(
        option: String,
        value: String,
        meant: String
    ) throws {
        try self.run("on dark --if os=ios", "on dark 5% --role ADMIN --region AR")
        let error = try self.admin.command("flag on dark", [option, value]).error
        #expect(error.split(separator: "\n").count { $0.contains(meant) } == 1, "\(error)")
    }
}
