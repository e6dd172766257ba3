import ClusterTestKit
import Flags
import Testing
import VirtualCluster

struct VirtualClusterTests {
    @Test func allDoorsReachTheSameNode() throws {
        let admin = try Acme.start()
        try admin.createFlag("checkout")
        try admin.run("flag rollout checkout 25")
        #expect(try admin.get("\(Acme.flags)/checkout")["rollout_percentage"] == 25)
        #expect(try admin.request("GET", "/panel/sign-in").text.contains("<form"))
        #expect(try admin.request("GET", "/metrics").text.contains("bandera_writes_total"))
    }

    @Test func aChangeIsPushed() throws {
        let admin = try Acme.start()
        let stream = try admin.open("GET", "\(Acme.production)/events")
        try admin.createFlag("pushed")
        try admin.cluster.wait(for: "the push") {
            try stream.response()?.text.contains("pushed") == true
        }
    }

    @Test func aRestartKeepsFlagsAndHistory() throws {
        let admin = try Acme.start()
        try admin.createFlag("checkout")
        let history = try admin.run("flag history checkout").description
        #expect(history.contains("operator/admin"))
        try admin.cluster.kill(1)
        try admin.cluster.start(1)
        try admin.cluster.waitUntilCurrent()
        #expect(try admin.run("flag get checkout")["enabled"] == true)
        #expect(try admin.run("flag history checkout").description.contains("operator/admin"))
    }

    @Test func writesGoOnWithAnotherLeader() throws {
        let cluster = try VirtualCluster(nodes: 3)
        var admin = try Acme.start(on: cluster)
        let first = try cluster.leader()
        let second = try cluster.changeLeader()
        #expect(try second != first && cluster.leader() == second)
        try cluster.kill(second)
        try admin.createFlag("meanwhile")
        try cluster.start(second)
        try cluster.waitUntilCurrent()
        admin.node = second
        #expect(try admin.run("flag get meanwhile")["enabled"] == true)
    }

    @Test func aScheduleRunsAfterASkippedWeek() throws {
        let admin = try Acme.start(on: VirtualCluster(nodes: 3))
        try admin.createFlag("checkout")
        let time = admin.cluster.now.advanced(by: 7 * 86_400_000)
        try admin.run("flag rollout checkout 25 --at \(time.rfc3339)")
        admin.cluster.skip(.seconds(6 * 86_400))
        #expect(try admin.run("flag get checkout")["rollout_percentage"] == 100)
        admin.cluster.skip(.seconds(86_400))
        #expect(try admin.run("flag get checkout")["rollout_percentage"] == 25)
    }

    @Test func aWaitEndsAtItsLimit() throws {
        let cluster = try VirtualCluster()
        let start = cluster.now
        #expect(throws: VirtualCluster.Timeout.self) {
            try cluster.wait(for: "nothing", within: .seconds(2)) { false }
        }
        #expect(cluster.now.milliseconds(since: start) == 2_000)
    }

    @Test func aClusterLeavesNothingBehind() throws {
        weak var web: VirtualWeb?
        do {
            let admin = try Acme.start(on: VirtualCluster(nodes: 3))
            try admin.run("flag create checkout")
            web = admin.cluster.web
        }
        // Every node refers to it.
        #expect(web == nil)
    }
}
