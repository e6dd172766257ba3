import ClusterTestKit
import Flags
import PropertyTestKit
import SizeTestKit
import Testing
import VirtualCluster

struct EventClusterTests {
    private let complete: JSON = ["silent_nodes": [], "lost": 0, "undelivered": 0]

    @Test(arguments: TestSize.sample([1, 3] as [UInt64]))
    func aRemovedNodeHandsItsEventsOver(asked: UInt64) throws {
        let shop = try Shop(nodes: 3)
        // More than one parcel holds.
        let users = (0..<1_000).map { "\($0)" + String(repeating: "x", count: 800) }.sorted()
        try shop.send(users.map { ["name": "click", "user": "\($0)"] }, to: 3)
        _ = try shop.admin.at(node: asked).request("DELETE", "/api/v1/cluster/nodes/3")
        shop.admin.cluster.advance(by: .seconds(5))
        #expect(try shop.admin.get("/api/v1/cluster")["nodes"].array.count == 2)
        let found = try shop.list()
        #expect(found.users.elementsEqual(users) && found.gaps == self.complete)
    }

    @Test func theEventsOfALostNodeStayDeclared() throws {
        let shop = try Shop(nodes: 3)
        try shop.send([["name": "click", "user": "ana"]], to: 3)
        try shop.admin.cluster.kill(3)
        try shop.admin.cluster.waitUntilCurrent()
        let removal = try shop.admin.send("DELETE", "/api/v1/cluster/nodes/3")
        #expect(removal["warnings"][0].string.contains("raw events that only it had are lost"))
        shop.admin.cluster.advance(by: .seconds(5))
        #expect(try shop.list().gaps["incidents"].each("cause") == ["node_lost"])
        let export = try shop.admin.request("GET", "\(Acme.production)/usage-events/export")
        let download = try shop.admin.visitor().page("events?download=csv")
        for file in [export, download] {
            #expect(file.headers("bandera-gaps").joined().contains("node_lost"))
        }
        #expect(download.headers("content-disposition").joined().contains("events-incomplete.csv"))
        #expect(
            try shop.admin.get(
                "\(Acme.production)/usage-events?from=\(shop.admin.cluster.now.rfc3339)"
            )["gaps"] == self.complete
        )
    }

    @Test(arguments: TestSize.sample(0..<3 as Range<UInt64>))
    func everyListIsCompleteOrSaysSo(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let shop = try Shop(nodes: 3)
        let cluster = shop.admin.cluster
        var (model, down) = ([(user: String, company: String)](), UInt64?.none)
        for _ in 0..<TestSize.count(40, small: 10) {
            let (user, company) = ("u\(random.below(6))", "c\(random.below(4))")
            switch random.below(8) {
            case 0:
                try shop.admin.run("events erase \(user)")
                model.removeAll { $0.user == user }
            case 1:
                try shop.admin.run("events erase --company \(company)")
                model.removeAll { $0.company == company }
            case 2:
                let victim = down ?? random.pick([2, 3])
                try down == nil ? cluster.kill(victim) : cluster.start(victim)
                down = down == nil ? victim : nil
                try cluster.waitUntilCurrent()
            default:
                try shop.send(
                    [["name": "click", "user": "\(user)", "company": "\(company)"]],
                    to: random.pick(cluster.nodeIDs.filter { $0 != down })
                )
                model.append((user, company))
            }
            cluster.advance(by: .seconds(1))
            let (users, gaps) = try shop.list()
            #expect(gaps["silent_nodes"].array.count == (down == nil ? 0 : 1))
            #expect(
                down == nil
                    ? users == model.map(\.user).sorted()
                    : Set(users).isSubset(of: model.map(\.user))
            )
        }
    }

    @Test func thePanelErasesACompany() throws {
        let shop = try Shop()
        try shop.send([
            ["name": "click", "user": "ana", "company": "alpha"],
            ["name": "click", "user": "bo", "company": "beta"],
        ])
        let form = ["companies": " alpha\r\n\r\n", "reason": "ticket 7"]
        #expect(try shop.admin.visitor().act("event-erase", form).text.contains("are erased"))
        #expect(try shop.list().users == ["bo"])
        #expect(try shop.admin.get("\(Acme.path)/history").description.contains("ticket 7"))
    }

    @Test func aConfirmationCountsTheEventsThatWereNotKept() throws {
        let shop = try Shop(settings: ["BANDERA__EVENTS": #"{"organization_events_per_day": 2}"#])
        let receipt = try shop.send(["a", "b", "c"].map { ["name": "click", "user": $0] })
        #expect(receipt["dropped"] == 1 && receipt["uncounted"].description.contains("not_kept"))
        #expect(try shop.list().gaps["lost"] == 1)
    }

    @Test func aBadRowOfAReportLeavesItsNeighborsWhole() throws {
        let shop = try Shop()
        let long = String(repeating: "x", count: 1_030)
        try shop.send([
            [
                "name": "click", "user": "\(long)", "company": "Ñandú \"S.A.\"", "count": 3,
                "sum": 1_500,
            ],
            ["name": "click", "company": "dropped", "user": 7], ["user": "nameless"],
            ["name": "click", "time": "now"],
            ["name": "order", "user": "a\0", "plan": 5, "later": ["x"], "metadata": "text"],
        ])
        let page = try shop.admin.get("\(Acme.production)/usage-events")
        let (order, click) = (page["events"][0], page["events"][1])
        #expect(page["events"].array.count == 2 && page["gaps"]["lost"] == 3)
        #expect(click["user"].string == long.prefix(1_024) && click["company"] == "Ñandú \"S.A.\"")
        #expect(
            click["count"] == 3 && click["value"].description == "1.5"
                && click["metadata"].description == "{}"
        )
        #expect(order["user"] == "a\u{FFFD}" && order["company"] == "" && order["plan"] == "")
        #expect(order["metadata"].description.contains("$omitted"))
    }

    @Test func metadataHasNoNUL() throws {
        let shop = try Shop()
        try shop.send([["name": "click", "metadata": ["a": "x\0y", "b": #"\u0000"#]]])
        #expect(
            try shop.admin.get("\(Acme.production)/usage-events")["events"][0]["metadata"] == [
                "a": "x\u{FFFD}y", "b": #"\u0000"#,
            ]
        )
    }

    @Test func anErrorCountsForItsOwnCompany() throws {
        let shop = try Shop()
        try shop.send(
            [("evaluation", "alpha"), ("evaluation", "beta"), ("error", "beta")].map {
                (name: String, company: String) in
                ["name": "\(name)", "user": "ana", "company": "\(company)"]
            }
        )
        let results = try shop.admin.run("events breakdown error_rate --by company")["results"]
        #expect(
            results.each("segment") == ["alpha", "beta"]
                && results.array.map { $0["arms"][0]["value"] } == [0, 1]
        )
    }

    @Test func eachStepOfAReleaseHasAllItsVariations() throws {
        let shop = try Shop()
        try shop.admin.run(
            #"flag create pay --enabled --status active --salt s --variation a="a" --variation b="b" --variation off="off" --weight a=50 --weight b=50"#
        )
        try shop.admin.run("release start pay --steps 50%:1h,100%:1h --guardrail error_rate")
        for count in [300, 200] {
            shop.admin.cluster.advance(by: .seconds(1))
            let units: [JSON] = (0..<count).map {
                [
                    "context": ["targetingKey": "u\($0)"], "exposures": [["flag": "pay"]],
                    "events": [
                        ["name": "latency", "flag": "pay", "value": JSON(integerLiteral: count)]
                    ],
                ]
            }
            try shop.app.send(
                "POST",
                "\(Acme.production)/observations",
                ["units": JSON(units), "wait_for_commit": true]
            )
            try shop.admin.run("release skip pay")
        }
        func units(_ options: String) throws -> [Int] {
            let answer = try shop.admin.run("events breakdown --experiment pay" + options)
            #expect(
                answer["results"][0]["arms"].each("variation") == ["off", "a", "b"]
                    && !answer.description.contains("contradict")
            )
            return answer["results"][0]["arms"].array.compactMap { $0["units"].int }
        }
        let latency = try shop.admin.run("events breakdown latency --experiment pay --step 2")
        #expect(latency["results"][0]["arms"][1]["value"] == 200)
        let id = try shop.admin.run("experiment show pay")["id"]
        let page = try shop.admin.visitor().page(
            "events/breakdown?experiment=\(id)&metrics=latency&step=1"
        )
        #expect(page.text.contains(#"value="1" selected>Step 1"#) && page.text.contains(">300"))
        let (first, last) = (try units(" --step 1"), try units(""))
        #expect(
            first.reduce(0, +) == 300 && !first.contains(0) && last.reduce(0, +) == 200
                && last[0] == 0
        )
        #expect(
            try shop.admin.refusal("events breakdown --experiment pay --step 3").contains(
                "choose among 1, 2"
            )
        )
    }
}
