import ClusterTestKit
import FlagStore
import Flags
import Testing
import VirtualCluster

struct ReleaseGuardrailTests {
    private let change = "release guardrails pay --guardrail"

    @Test func aStartWithoutAPlanIsGuarded() throws {
        let admin = try Acme.start()
        try admin.run("flag create cart")
        #expect(try admin.refusal("release start cart").contains("--turn-on"))
        try admin.createFlag("pay", ["rollout_percentage": 0])
        let warnings = try admin.command("release start pay").error
        #expect(warnings.contains("has no traffic yet") && !warnings.contains("control group"))
        try admin.run(
            "release start cart --turn-on --require-proof --guardrail",
            "latency max=900ms"
        )
        let plan = try admin.run("release show pay")["plan"]
        #expect(plan["steps"].each("rollout_percentage") == [5, 25, 50, 90, 100])
        #expect(try self.events(of: "pay", admin) == ["error"])
        #expect(try self.events(of: "cart", admin) == ["latency"])
        #expect(try admin.run("release show cart")["plan"]["require_proof"] == true)
    }

    @Test func theStartFollowsTheTrafficOfTheEnvironment() throws {
        let admin = try Acme.start()
        try admin.createFlag("old")
        try admin.createFlag("pay", ["rollout_percentage": 0])
        let app = try admin.createToken("app", role: "server_sdk", ["environment": "production"])
        func report(users: Int) throws {
            let units: [JSON] = (0..<users).map {
                [
                    "context": ["targetingKey": "user\($0)"], "exposures": [["flag": "old"]],
                    "events": [["name": "latency", "flag": "old", "value": 80]],
                ]
            }
            try app.send(
                "POST",
                "\(Acme.production)/observations",
                ["units": JSON(units), "wait_for_commit": true]
            )
        }
        try report(users: 5)
        #expect(try admin.command("release preview pay").error.contains("cannot prove harm"))
        try report(users: 300)
        for command in ["release preview pay", "release start pay --dry-run"] {
            #expect(
                try admin.command(command).error.contains("users, the guardrails see harm to")
            )
        }
        let few = try admin.command(
            "release preview pay --guardrail latency --steps companies=acme:50%:1h"
        )
        #expect(!few.error.contains("the guardrails see"), "the size of an audience is unknown")
        try admin.run("release start pay")
        #expect(try self.events(of: "pay", admin) == ["error", "latency"])
    }

    @Test func aStartSaysIfNothingGuardsIt() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay", ["rollout_percentage": 0])
        let start = try admin.command("release start pay --steps 5%:1m,100% -o table")
        #expect(start.error.contains("has no guardrails"))
        try admin.run("flag emergency-rollback pay --reason test")
        #expect(try admin.output("release show pay -o table").contains("release retry pay"))
    }

    @Test func aNewLeaderWaitsForTheReportsThatClientsHaveKept() throws {
        let admin = try Acme.start()
        let cluster = admin.cluster
        try admin.createFlag("pay", ["rollout_percentage": 0])
        try admin.run("release start pay --steps 50%:10m,100% --guardrail", "error_rate max=20%")
        func report(failing: Bool) throws {
            let units = (0..<400).map { user -> JSON in
                let isOn = user.isMultiple(of: 2)
                let errors: [JSON] = isOn && failing ? [["name": "error", "flag": "pay"]] : []
                return [
                    "context": ["targetingKey": "u\(user)"], "events": JSON(errors),
                    "exposures": [["flag": "pay", "variant": isOn ? "on" : "off"]],
                ]
            }
            try admin.send(
                "POST",
                "\(Acme.production)/observations",
                ["units": JSON(units), "wait_for_commit": true]
            )
        }
        try report(failing: false)
        try cluster.stop(1)
        cluster.skip(.seconds(3_600))
        try cluster.start(1)
        cluster.advance(by: .seconds(10))
        #expect(try admin.flag("pay")["rollout_percentage"] == 50)
        try report(failing: true)
        try cluster.wait(for: "the rollback") { try admin.flag("pay")["status"] == "rolled_back" }
    }

    @Test func newGuardrailsBeginTheStepAgain() throws {
        let team = try self.started()
        let before = try team.ana.run("release show pay")
        team.admin.cluster.skip(.seconds(60))
        let warnings = try team.ana.command(
            "release guardrails pay --dry-run --guardrail",
            ["latency max=900ms"]
        ).error
        #expect(warnings.contains("'error_rate max=2%' of pay no longer applies"))
        #expect(try self.events(of: "pay", team.ana) == ["error"])
        try team.ana.run(self.change, "latency max=900ms")
        let after = try team.ana.run("release show pay")
        #expect(after["step_started_at"].string > before["step_started_at"].string)
        let store = try team.admin.cluster.store()
        let stored = try #require(store.openExperiments.first)
        let flag = store.flag(stored.experiment.environment, stored.experiment.flag)?.flag
        #expect(flag?.phase?.events == ["evaluation", "latency"])
        #expect(
            flag?.phase?.id == stored.experiment.phase
                && stored.experiment.phase > stored.experiment.id
        )
        #expect(stored.data == PhaseData(stored.experiment.plan) && stored.experiment.waivesProof)
        try team.ana.run("release guardrails pay --require-proof")
        #expect(
            try team.admin.cluster.store().openExperiments.first?.experiment.waivesProof == false
        )
        #expect(try self.events(of: "pay", team.ana) == ["latency"])
    }

    @Test(arguments: [[], ["--at", "1h"]])
    func aChangeNeedsTheApprovalsOfTheEnvironment(time: [String]) throws {
        let team = try self.started()
        try team.admin.requireApproval()
        #expect(try team.ana.refusal(self.change, "latency max=900ms").contains("approval"))
        try team.ana.command(self.change, ["latency max=900ms", "--propose"] + time)
        #expect(try self.events(of: "pay", team.ana) == ["error"])
        let id = try team.ben.run("proposal list --inbox")["proposals"][0]["id"]
        if time.isEmpty {
            #expect(
                try team.ben.output("proposal show \(id) -o table").contains("0.02"),
                "the old limit"
            )
        }
        try team.ben.run("proposal approve \(id)")
        #expect(try team.rollout(afterHours: 2) == 20)
        #expect(try self.events(of: "pay", team.ana) == ["latency"])
    }

    @Test func aChangeIsUndone() throws {
        let team = try self.started()
        let first = try team.ana.run(self.change, "latency max=900ms")["revision"]
        let second = try team.ana.run(self.change, "conversion min=1%")["revision"]
        #expect(try team.ana.refusal("undo \(first)").contains("guardrails"))
        try team.ana.run("undo \(second)")
        #expect(try self.events(of: "pay", team.ana) == ["latency"])
    }

    @Test func aReleaseStaysGuardedOrUnguarded() throws {
        let team = try self.started()
        let path = "\(Acme.flags)/pay/release-guardrails"
        #expect(
            try team.ana.request("PUT", path, ["guardrails": []]).text.contains(
                "must keep a guardrail"
            )
        )
        try team.ana.run("release abort pay")
        try team.ana.run("release start pay --steps 20%:1d,100%")
        #expect(try team.ana.refusal(self.change, "latency").contains("has no guardrails"))
    }

    private func started() throws -> ReleaseTeam {
        let team = try ReleaseTeam()
        try team.ana.run("release start pay --steps 20%:1d,100% --guardrail", "error_rate max=2%")
        return team
    }

    private func events(of key: String, _ user: User) throws -> [String] {
        try user.run("release show \(key)")["plan"]["guardrails"].array.map {
            $0["metric"]["event"].string
        }
    }
}
