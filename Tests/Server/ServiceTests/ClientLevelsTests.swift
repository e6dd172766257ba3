import BanderaClientProtocol
import ClusterTestKit
import FlagStore
import Flags
import PeerProtocol
import Raft
import Service
import Testing
import VirtualCluster

@Suite struct ClientLevelsTests {
    private static let production = Acme.environment
    private static let clause = Clause(attribute: "age", .isIn, [18], isLenient: true)
    private static let lenient = Self.flag("menu", Self.clause)

    @Test func aWriteIsWarnedOfTheOlderClientsOfAllNodes() throws {
        let (here, there) = (ClientLevels(), ClientLevels())
        func warnings(_ flag: FlagDefinition, in place: EnvironmentID = Self.production) -> [String]
        {
            here.warnings(about: .createFlag(place, flag), in: FlagStore()).map(\.english)
        }
        #expect(Self.group(EvaluationLevel.newest) == nil)
        let silent = try #require(Self.group(0))
        here.add(silent)
        there.add(try #require(Self.group(1, sdk: "go/0.2.0")))
        there.add(silent)
        here.heard(try #require(there.announcement(at: Tick(0))), from: NodeID(2), at: Tick(0))
        #expect(warnings(Self.lenient).first?.hasSuffix("3 (go/0.2.0, …)") == true)
        #expect(warnings(FlagDefinition(key: "plain")).isEmpty)
        #expect(warnings(Self.lenient, in: "acme/staging").isEmpty)
        // The other node has fallen silent.
        _ = here.announcement(at: Tick(60_000))
        #expect(warnings(Self.lenient).first?.hasSuffix(": 1") == true)
        here.remove(silent)
        #expect(warnings(Self.lenient).isEmpty)
    }

    @Test func theLevelIsThatOfTheWholeFlagAndOfItsSegments() throws {
        let cluster = try Acme.start().cluster
        try cluster.call(WriteRequest(command: .createFlag(Self.production, Self.lenient)))
        var store = try cluster.store()
        let levels = ClientLevels()
        levels.add(try #require(Self.group(1)))
        func warns(_ command: Command) -> Bool {
            !levels.warnings(about: command, in: store).isEmpty
        }
        var patch = FlagPatch()
        patch.enabled = true
        #expect(warns(.updateFlag(Self.production, "menu", patch)))
        patch.rules = []
        #expect(!warns(.updateFlag(Self.production, "menu", patch)))
        var adults = SegmentDefinition(key: "adults")
        adults.rules = [[Self.clause]]
        #expect(warns(.putSegment(Self.production, adults)))
        try cluster.call(WriteRequest(command: .putSegment(Self.production, adults)))
        store = try cluster.store()
        let member = Self.flag("bar", Clause(attribute: "", .segment, ["adults"]))
        #expect(warns(.createFlag(Self.production, member)))
    }

    @Test func prerequisitesAndNestedSegmentsCountAtAnyDepth() throws {
        let admin = try Acme.start()
        try admin.createFlag("menu")
        let cluster = admin.cluster
        let levels = ClientLevels()
        levels.add(try #require(Self.group(1)))
        func inSegment(_ key: String) -> Clause { Clause(attribute: "", .segment, [.string(key)]) }
        func flag(_ key: FlagKey, after other: FlagKey) -> FlagDefinition {
            var flag = FlagDefinition(key: key)
            flag.targeting.prerequisites = [Prerequisite(flag: other, variations: ["on"])]
            return flag
        }
        var patch = FlagPatch()
        patch.enabled = true
        let commands: [Command] = [
            .putSegment(Self.production, SegmentDefinition(key: "adults", rules: [[Self.clause]])),
            .putSegment(
                Self.production,
                SegmentDefinition(key: "guests", rules: [[inSegment("adults")]])
            ),
            .createFlag(Self.production, Self.flag("bar", inSegment("guests"))),
            .createFlag(Self.production, flag("wine", after: "bar")),
            .createFlag(Self.production, flag("tasting", after: "wine")),
            .updateFlag(Self.production, "tasting", patch),
        ]
        for command in commands {
            #expect(try levels.warnings(about: command, in: cluster.store()).count == 1)
            try cluster.call(WriteRequest(command: command))
        }
        let plain = Command.createFlag(Self.production, flag("dessert", after: "menu"))
        #expect(try levels.warnings(about: plain, in: cluster.store()).isEmpty)
    }

    @Test func nodesAreToldAfterAChangeAndEveryFewSeconds() throws {
        let (levels, group) = (ClientLevels(), try #require(Self.group(1)))
        levels.add(group)
        #expect(levels.announcement(at: Tick(0))?.map(\.count) == [1])
        #expect(levels.announcement(at: Tick(250)) == nil)
        #expect(levels.announcement(at: Tick(2_000))?.count == 1)
        levels.remove(group)
        #expect(levels.announcement(at: Tick(2_250)) == [])
    }

    private static func flag(_ key: FlagKey, _ clause: Clause) -> FlagDefinition {
        var flag = FlagDefinition(key: key)
        flag.targeting.rules = [Rule(id: "r", clauses: [clause], serve: .variation("on"))]
        return flag
    }

    private static func group(_ level: UInt32, sdk: String = "") -> ClientLevels.Group? {
        ClientLevels.Group(environment: Self.production, level: level, sdk: sdk)
    }
}
