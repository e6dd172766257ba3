import BanderaValues
import Drills
import Testing

struct DrillConditionsTests {
    private static func conditions(
        healthy: Bool = true,
        allows: Bool = true,
        count: Int = 3
    ) -> DrillConditions {
        var nodes: [DrillConditions.Node] = []
        for id in 1...UInt64(count) {
            let node = DrillNode(id: id, name: "node-\(id)", region: "R\(id)", isLeader: id == 1)
            let isHealthy = healthy || id != 2
            let allowsDrills = allows || id != 3
            nodes.append(
                DrillConditions.Node(node, isHealthy: isHealthy, allowsDrills: allowsDrills)
            )
        }
        return DrillConditions(nodes: nodes, hasAuthority: false)
    }

    private static func plan(_ faults: String, _ more: String = "") throws -> DrillPlan {
        let json = #"{"drill": "x", "faults": [\#(faults)]\#(more)}"#
        return try DrillPlan(document: JSONReader.value(Array(json.utf8)))
    }

    @Test func aHealthyClusterIsFit() throws {
        let plan = try Self.plan(#"{"kill": "leader", "for": "5s"}"#)
        #expect(Self.conditions().problems(for: plan) == [])
    }

    @Test func aBrokenLinkIsRefused() throws {
        var conditions = Self.conditions()
        conditions.brokenLinks = [(2, 3)]
        let problems = conditions.problems(for: try Self.plan(#"{"transfer": "leader"}"#))
        #expect(problems.count == 1 && problems[0].contains("nodes 2 and 3 is broken"))
    }

    @Test func everyProblemIsNamed() throws {
        let plan = try Self.plan(#"{"kill": "node 7", "for": "5s"}"#, #", "nodes": 5"#)
        let problems = Self.conditions(healthy: false, allows: false).problems(for: plan)
        let expected = [
            "needs 5 voters, and the cluster has 3", "not healthy: node-2", "not allowed on node-3",
            "no node that is 'node 7'",
        ]
        #expect(problems.count == expected.count, "\(problems)")
        for (problem, part) in zip(problems, expected) { #expect(problem.contains(part)) }
    }

    @Test func aDrillThatWouldTakeTheMajorityMustSayThatWritesEnd() throws {
        let faults = #"{"kill": "majority", "for": "5s"}"#
        #expect(Self.conditions().problems(for: try Self.plan(faults)).count == 1)
        let willing = try Self.plan(faults, #", "objectives": {"without_writes": "none"}"#)
        #expect(Self.conditions().problems(for: willing) == [])
        // One after the other leaves a majority at any time.
        let turns = try Self.plan(
            #"{"kill": "node 1", "for": "5s"}, {"kill": "node 2", "for": "5s", "after": "6s"}"#
        )
        #expect(Self.conditions().problems(for: turns) == [])
        let both = try Self.plan(
            #"{"kill": "node 1", "for": "5s"}, {"kill": "node 2", "for": "5s", "after": "4s"}"#
        )
        #expect(Self.conditions().problems(for: both).count == 1)
        let turn = try Self.plan(
            #"{"kill": "each", "for": "1s"}, {"kill": "node 2", "for": "1s", "after": "9s"}"#
        )
        #expect(Self.conditions().problems(for: turn).count == 1)
    }

    @Test func mostClocksMustBeRightAtAnyTime() throws {
        let one = #"{"clock": "node 1", "by": "1h", "for": "5s"}"#
        #expect(Self.conditions().problems(for: try Self.plan(one)) == [])
        let both = try Self.plan(one + #", {"clock": "node 2", "by": "1h", "for": "5s"}"#)
        #expect(Self.conditions().problems(for: both).first?.contains("cluster's time") == true)
        let most = try Self.plan(#"{"clock": "majority", "by": "1h", "for": "5s"}"#)
        #expect(Self.conditions().problems(for: most).count == 1)
    }

    @Test func aLinkHasTwoEndsAndLeavesAMajority() throws {
        func problems(_ one: String, _ other: String) throws -> [String] {
            let step = #"{"cut_link": "\#(one)", "to": "\#(other)", "for": "5s"}"#
            return Self.conditions().problems(for: try Self.plan(step))
        }
        #expect(try problems("leader", "follower") == [])
        #expect(try problems("leader", "all") == [])
        #expect(
            try problems("leader", "node 1") == ["there is no link between 'leader' and 'node 1'"]
        )
        #expect(try problems("all", "all").first?.contains("no node reaches a majority") == true)
    }

    @Test func aHandoverNeedsNoPermission() throws {
        let plan = try Self.plan(#"{"transfer": "leader"}"#)
        #expect(Self.conditions(allows: false).problems(for: plan) == [])
    }

    @Test func aCertificateNeedsTheAuthority() throws {
        let plan = try Self.plan(#"{"expire_certificate": "follower", "for": "5s"}"#)
        var conditions = Self.conditions()
        #expect(conditions.problems(for: plan).first?.contains("--ca-key") == true)
        conditions.hasAuthority = true
        #expect(conditions.problems(for: plan) == [])
    }
}
