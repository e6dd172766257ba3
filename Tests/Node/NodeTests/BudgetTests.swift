import BanderaClientProtocol
import ClusterTestKit
import FlagStore
import Flags
import Node
import Testing
import VirtualCluster

/// Budgets of bytes and the memory of nodes, as users meet them.
struct BudgetTests {
    private func segment(_ count: Int) -> JSON {
        ["included": JSON((0..<count).map { JSON(stringLiteral: "user-\(1_000_000 + $0)") })]
    }

    private func path(_ segment: String) -> String { "\(Acme.production)/segments/\(segment)" }

    private func used(_ budget: String, by user: User) throws -> Int {
        try #require(try user.get("\(Acme.path)/budget")[budget]["used_bytes"].int)
    }

    /// An organization with a flag and a segment of 1,000 users.
    private func start(on cluster: VirtualCluster? = nil) throws -> User {
        let admin = try Acme.start(on: cluster)
        try admin.createFlag("checkout")
        try admin.send("PUT", self.path("big"), self.segment(1_000))
        return admin
    }

    /// Everything here must work whatever limit is reached.
    private func editAndShrink(as user: User) throws {
        try user.updateFlag("checkout", ["name": "A longer name", "rollout_percentage": 50])
        try user.run("flag off checkout --user bob")
        try user.run("flag emergency-rollback checkout --reason incident")
        try user.updateFlag("checkout", ["enabled": false])
        try user.send("PUT", self.path("big") + "?at=1d", self.segment(900))
        try user.send("PUT", self.path("big"), self.segment(500))
        _ = try user.createToken("new", role: "viewer")
        try user.send("DELETE", "\(Acme.path)/tokens/new")
    }

    @Test func anOrganizationAboveItsBudgetCanDoAllButGrow() throws {
        let admin = try self.start()
        try admin.run("organization put acme --quota-memory 10kB")
        for query in ["", "?dry_run=true", "?at=1d", "?at=1d&dry_run=true"] {
            let response = try admin.request("PUT", self.path("more") + query, self.segment(10))
            #expect(try response.problem(409).contains("memory budget of 10 kB"), "\(query)")
        }
        #expect(try admin.refusal("flag create another").contains("--quota-memory"))
        try self.editAndShrink(as: admin)
        let other = try admin.createOrganization("globex")
        try admin.createFlag("checkout", in: other)
    }

    @Test func changesNearABudgetHaveAWarning() throws {
        let admin = try self.start()
        func isWarned(_ query: String) throws -> Bool {
            try admin.send("PUT", self.path("more") + query, self.segment(10)).description
                .contains("of its memory budget")
        }
        let used = try self.used("memory", by: admin)
        try admin.run("organization put acme --quota-memory \(used * 10 / 8)B")
        #expect(try !isWarned("?dry_run=true"))
        try admin.run("organization put acme --quota-memory \(used * 11 / 10)B")
        for query in ["?dry_run=true", "?at=1d&dry_run=true", ""] {
            #expect(try isWarned(query), "\(query)")
        }
        try admin.run("organization put acme --quota-memory 10kB")
        let edit = try admin.updateFlag("checkout", ["name": "Another name"])
        #expect(edit.description.contains("memory budget of 10 kB"))
        let off = try admin.updateFlag("checkout", ["enabled": false])
        #expect(!off.description.contains("budget"))
    }

    @Test func switchingAndRollingBackUseNoMemory() throws {
        let admin = try self.start()
        func use() throws -> Int {
            try admin.run("flag on checkout")
            try admin.run("flag off checkout")
            return try self.used("memory", by: admin)
        }
        let before = try use()
        for _ in 0..<5 { #expect(try use() == before) }
        for _ in 0..<5 { try admin.run("flag emergency-rollback checkout --reason incident") }
        #expect(try self.used("memory", by: admin) < before + 500)
    }

    @Test func concurrentWritesDoNotOvershoot() throws {
        let admin = try self.start(on: VirtualCluster(nodes: 3))
        let budget = try self.used("memory", by: admin) + 120_000
        try admin.run("organization put acme --quota-memory \(budget)B")
        let body = self.segment(1_000).description
        let pending = try (0..<10).map { try admin.begin("PUT", self.path("s\($0)"), text: body) }
        let statuses = try pending.map { try $0.response().status }
        #expect(statuses.contains(200) && statuses.contains(409))
        #expect(try self.used("memory", by: admin) <= budget)
    }

    @Test func schedulesDoNotOvershootTogether() throws {
        let admin = try self.start()
        let before = try self.used("memory", by: admin)
        try admin.run("organization put acme --quota-memory \(before + 100_000)B")
        func file(_ prefix: String) throws -> String {
            let flags: [JSON] = (0..<20).map { ["key": JSON(stringLiteral: "\(prefix)\($0)")] }
            let file: JSON = ["environment": "acme/production", "flags": JSON(flags)]
            return try admin.cluster.write(file.description, to: "\(prefix).json")
        }
        for prefix in ["a", "b"] { try admin.run("apply --at 1d -f", try file(prefix)) }
        #expect(try admin.refusal("apply --at 1d -f", try file("c")).contains("memory budget"))
        let waiting = try self.used("memory", by: admin)
        admin.cluster.skip(.seconds(86_400))
        admin.cluster.advance(by: .seconds(3))
        #expect(try !admin.lacksFlag("b0"))
        #expect(try self.used("memory", by: admin) <= waiting)
    }

    @Test func everybodySeesTheBudgetsAndOnlyOperatorsSetThem() throws {
        let admin = try self.start()
        let owner = try admin.createToken("owner", role: "organization_admin")
        #expect(try owner.request("PUT", Acme.path, ["quotas": ["memory": "9GB"]]).status == 403)
        #expect(try admin.request("PUT", Acme.path, ["quotas": ["disk": "much"]]).status == 400)
        for option in ["--quota-memory", "--quota-disk"] {
            #expect(try admin.refusal("organization put acme \(option) 500").contains("like 500MB"))
        }
        try admin.send("PUT", Acme.path, ["quotas": ["memory": "500MB"]])
        let budget = try owner.run("organization budget")
        #expect(budget["memory"]["budget_bytes"] == 500_000_000)
        #expect(budget["disk"]["budget_bytes"] == 10_000_000_000)
        #expect(try admin.output("overview --by-organization -o table").contains("kB / 500 MB"))
        let page = try owner.visitor().page("organizations")
        #expect(page.text.contains("kB / 500 MB"))
    }

    @Test func pruningFreesTheBudgetOfDiskSpace() throws {
        let admin = try self.start()
        let cluster = admin.cluster
        try admin.run("organization put acme --quota-disk 10kB")
        // Reading the history waits until it is recorded.
        _ = try admin.output("audit")
        cluster.advance(by: .seconds(2))
        #expect(try self.used("disk", by: admin) > 10_000)
        #expect(try admin.refusal("flag create another").contains("disk budget of 10 kB"))
        try self.editAndShrink(as: admin)
        let prune = TenancyCommand(kind: .pruneHistory("acme", try cluster.store().applied))
        try admin.call(WriteRequest(command: .tenancy(prune)))
        _ = try admin.output("audit")
        cluster.advance(by: .seconds(2))
        #expect(try self.used("disk", by: admin) < 10_000)
        try admin.createFlag("another")
    }

    @Test func aSmallNodeKeepsRoomForOneLargeRequest() throws {
        let admin = try self.start()
        admin.cluster.setMemory(MemoryUse(usedBytes: 400 << 20, limitBytes: 540 << 20), of: 1)
        admin.cluster.advance(by: .seconds(3))
        #expect(try admin.refusal("flag create another").contains("near its memory limit"))
    }

    @Test func noNodeAcceptsGrowthWhileOneLacksMemory() throws {
        let cluster = try VirtualCluster(nodes: 3)
        let admin = try self.start(on: cluster).at(node: 1)
        func createsFlags() throws -> Bool {
            try admin.request("POST", "\(Acme.flags)?dry_run=true", ["key": "another"]).status
                == 200
        }
        cluster.setMemory(MemoryUse(usedBytes: 900 << 22, limitBytes: 1_000 << 22), of: 2)
        cluster.advance(by: .seconds(3))
        #expect(try admin.refusal("flag create another").contains("near its memory limit"))
        let health = try admin.get("/api/v1/cluster/health")["checks"].array
        #expect(health.first { $0["name"] == "memory" }?["status"] == "critical")
        #expect(
            try admin.at(node: 2).request("GET", "/metrics").text.contains("bandera_memory_low 1")
        )
        try self.editAndShrink(as: admin.at(node: 2))
        cluster.setMemory(MemoryUse(usedBytes: 820 << 22, limitBytes: 1_000 << 22), of: 2)
        cluster.advance(by: .seconds(3))
        #expect(try !createsFlags())
        cluster.setMemory(MemoryUse(usedBytes: 700 << 22, limitBytes: 1_000 << 22), of: 2)
        cluster.advance(by: .seconds(3))
        #expect(try createsFlags())
    }
}
