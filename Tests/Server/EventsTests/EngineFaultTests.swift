import BanderaClientProtocol
import ClusterTestKit
import PropertyTestKit
import SizeTestKit
import Testing
import VirtualCluster

struct EngineFaultTests {
    @Test(.fullSize) func aStuckDeletionIsHiddenReportedAndRepeated() throws {
        let engine = try SimulatedEngine(seed: 0)
        let shop = try Shop(engine: engine)
        let cluster = shop.admin.cluster
        func warns() throws -> Bool {
            try shop.admin.call(StatusRequest()).nodes[0].events?.engineWarning == "deletions"
        }
        try shop.send([["name": "click", "user": "ana"], ["name": "click", "user": "bo"]])
        try cluster.wait(for: "the delivery") { try engine.users.count == 2 }
        engine.ignoreDeletions()
        try shop.admin.run("events erase ana")
        cluster.advance(by: .seconds(290))
        #expect(try shop.list().users == ["bo"] && !warns())
        cluster.advance(by: .seconds(20))
        #expect(try warns())
        engine.heal()
        cluster.advance(by: .seconds(70))
        #expect(try engine.users == ["bo"] && !warns())
    }

    @Test(.fullSize) func theLastDeliveriesOfARemovedNodeAreStillWatched() throws {
        let engine = try SimulatedEngine(seed: 0)
        let shop = try Shop(nodes: 3, engine: engine)
        try engine.backUp()
        try shop.send([["name": "click", "user": "ana", "company": "Peña"]], to: 3)
        try shop.admin.send("DELETE", "/api/v1/cluster/nodes/3")
        shop.admin.cluster.advance(by: .seconds(70))
        #expect(try shop.list().users == ["ana"] && shop.list().gaps["incidents"].array.isEmpty)
        engine.restore(after: 0, isFlaky: false)
        #expect(try !shop.list().gaps["silent_nodes"].array.isEmpty)
        shop.admin.cluster.advance(by: .seconds(15))
        let gaps = try shop.list().gaps
        #expect(
            gaps["incidents"].each("cause") == ["engine_lost"] && gaps["silent_nodes"].array.isEmpty
        )
    }

    @Test(.fullSize) func everyNodeNamesARestoreAndTheHealthReportsItForAnHour() throws {
        let engine = try SimulatedEngine(seed: 0)
        let shop = try Shop(nodes: 3, engine: engine)
        let cluster = shop.admin.cluster
        func warns() throws -> Bool {
            try shop.admin.call(StatusRequest()).findings.contains { $0.check == .events }
        }
        try engine.backUp()
        try shop.send([["name": "click", "user": "ana"]], to: 3)
        cluster.advance(by: .seconds(3))
        #expect(try engine.users == ["ana"] && !warns())
        engine.restore(after: 0, isFlaky: false)
        #expect(
            try shop.list().gaps["silent_nodes"][0]["problem"].string.contains("cannot confirm")
        )
        cluster.advance(by: .seconds(30))
        #expect(try engine.users == ["ana"] && warns())
        cluster.skip(.seconds(3_600))
        cluster.advance(by: .seconds(20))
        #expect(try !warns())
    }

    /// The restore falls between any two statements of deliveries, deletions and lists.
    @Test(arguments: TestSize.sample(0..<4 as Range<UInt64>))
    func noListHidesARestore(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let engine = try SimulatedEngine(seed: seed)
        let shop = try Shop(nodes: 3, engine: engine)
        let cluster = shop.admin.cluster
        for statements in TestSize.sample(0..<10) {
            // An incident would excuse all later lists of the same stream.
            try shop.admin.run("events keep --days 0 --discard")
            cluster.advance(by: .seconds(1))
            try shop.admin.run("events keep --days 30")
            try cluster.waitUntilCurrent()
            var model: Set<String> = []
            // With one sender, no other node can notice the restore.
            let senders = random.isOne(in: 2) ? cluster.nodeIDs : [random.pick(cluster.nodeIDs)]
            func send(_ count: Int) throws -> [String] {
                let users = (0..<count).map { _ in "u\(random.next())" }
                try shop.send(
                    users.map { ["name": "click", "user": "\($0)"] },
                    to: random.pick(senders)
                )
                model.formUnion(users)
                return users
            }
            _ = try send(3)
            cluster.advance(by: .seconds(2))
            try engine.backUp()
            let latest = try send(25).suffix(20)
            cluster.advance(by: .seconds(2))
            if random.isOne(in: 2) {
                try shop.admin.run("events erase \(latest.joined(separator: " "))")
                model.subtract(latest)
                // Tails no longer need the delivered rows.
                for _ in 0..<2 { cluster.skip(.seconds(301)) }
            }
            engine.restore(after: statements, isFlaky: random.isOne(in: 2))
            for _ in 0..<8 {
                if random.isOne(in: 3) { _ = try send(20) }
                if random.isOne(in: 2) { cluster.advance(by: .milliseconds(random.below(1_500))) }
                let response = try shop.admin.at(node: random.pick(cluster.nodeIDs))
                    .request("GET", "\(Acme.production)/usage-events?limit=10000")
                let page = try response.json
                guard response.status == 200 else {
                    #expect(page["code"] == "engine_failed")
                    continue
                }
                let (users, gaps) = (
                    Set(page["events"].each("user").array.map(\.string)), page["gaps"]
                )
                #expect(users.isSubset(of: model))
                #expect(
                    model.count - users.count <= gaps["undelivered"].int ?? 0
                        || !gaps["silent_nodes"].array.isEmpty || !gaps["incidents"].array.isEmpty,
                    "after \(statements) statements"
                )
            }
            engine.heal()
            cluster.advance(by: .seconds(20))
            try cluster.wait(for: "the engine to have the model's events") {
                try Set(engine.users) == model
            }
            #expect(try shop.list().users == model.sorted())
        }
    }
}
