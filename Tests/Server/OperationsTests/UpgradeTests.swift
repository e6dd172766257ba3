import BanderaClientProtocol
import ClusterTestKit
import FlagStore
import Flags
import Testing
import VirtualCluster

/// The time between an upgrade and its finalization, on nodes that have played release aa2d5af.
struct UpgradeTests {
    private static let place = "-e acme/production"

    @Test func theCommandFinalizesWhenAllNodesAreUpgraded() throws {
        let admin = try Self.start(nodes: 3, upgrading: [1, 2])
        #expect(try admin.call(StatusRequest()).nodes.last?.version == "0.3")
        #expect(try Self.health(admin)?.message.contains("node 3 runs an earlier version") == true)
        #expect(try admin.refusal("cluster finalize-upgrade").contains("node 3 runs an earlier"))
        try admin.cluster.stop(3)
        admin.cluster.advance(by: .seconds(1))
        #expect(try admin.refusal("cluster finalize-upgrade").contains("node 3 is unreachable"))

        try admin.cluster.start(3)
        try admin.cluster.wait(for: "the countdown") {
            try Self.health(admin)?.message.contains("waits to be finalized") == true
        }
        #expect(try Self.health(admin)?.status == .ok)
        try admin.run("cluster finalize-upgrade --dry-run")
        #expect(try admin.call(StatusRequest()).format == FormatLevel.events)
        #expect(try admin.output("cluster finalize-upgrade -o table").contains("from 3 to 5"))
        #expect(try admin.output("cluster finalize-upgrade -o table").contains("nothing to"))
        #expect(try Self.health(admin) == nil)
    }

    @Test func thePanelOffersToFinalizeOnlyWhileThatIsPossible() throws {
        let admin = try Self.start(nodes: 3, upgrading: [1, 2]).at(node: 1)
        let visitor = try admin.visitor()
        func isOffered() throws -> Bool {
            try visitor.page("cluster").text.contains("do/finalize-upgrade")
        }
        #expect(try !isOffered())
        #expect(try visitor.act("finalize-upgrade", [:]).text.contains("3 runs an earlier version"))

        try admin.cluster.restart(3)
        try admin.cluster.wait(for: "node 3") { try admin.call(StatusRequest()).canFinalizeUpgrade }
        #expect(try isOffered())
        #expect(try visitor.page("cluster").text.contains("previous version cannot run"))
        let owner = try admin.createToken("owner", role: "organization_admin").visitor()
        #expect(try owner.act("finalize-upgrade", [:]).status == 403)
        #expect(try visitor.act("finalize-upgrade", [:]).status == 200)
        #expect(try admin.call(StatusRequest()).format == FormatLevel.newest)
        #expect(try !isOffered())
    }

    @Test func theLeaderFinalizesAtTheTimeThatTheStatusShows() throws {
        let admin = try Self.start()
        let status = try admin.call(StatusRequest())
        let end = try #require(status.finalizesAt)
        #expect((86_000_000...86_400_000).contains(end.milliseconds(since: admin.cluster.now)))
        let page = try admin.visitor().visit("/panel/acme/production/cluster").text
        #expect(page.contains(end.rfc3339) && page.contains("<td>\(status.nodes[0].version)</td>"))
        admin.cluster.skip(.seconds(86_400))
        #expect(try admin.cluster.store().cluster.format == FormatLevel.newest)
    }

    @Test func aGuardActsBeforeTheLevelRises() throws {
        let admin = try Self.start()
        let developer = try admin.addMember("dan", role: "developer")
        try developer.run("flag create pay \(Self.place)")
        let change: JSON = ["off_variation": "on"]
        #expect(try developer.request("PATCH", "\(Acme.flags)/pay", change).status == 403)
        #expect(try admin.flag("pay")["off_variation"].string == "off")
        try admin.updateFlag("pay", change)
        #expect(try admin.cluster.store().cluster.format == FormatLevel.events)
    }

    @Test(arguments: ["member sign-out ana", "member put a+b@acme.example --role viewer"])
    func aRefusalNamesTheCommand(_ command: String) throws {
        let admin = try Self.start()
        _ = try admin.addMember("ana")
        let refusal = try admin.refusal("\(command) \(Self.place)")
        #expect(refusal.contains("bandera cluster finalize-upgrade"))
        try admin.run("cluster finalize-upgrade")
        try admin.run("\(command) \(Self.place)")
    }

    private static func start(nodes: Int = 1, upgrading: [UInt64] = [1]) throws -> User {
        let cluster = try VirtualCluster(nodes: nodes, formatMax: FormatLevel.events)
        let admin = try Acme.start(on: cluster)
        cluster.formatMax = FormatLevel.newest
        for id in upgrading { try cluster.restart(id) }
        cluster.advance(by: .seconds(1))
        return admin
    }

    private static func health(_ admin: User) throws -> HealthFinding? {
        try admin.call(ClusterHealthRequest()).checks.first { $0.name == "upgrade" }
    }
}
