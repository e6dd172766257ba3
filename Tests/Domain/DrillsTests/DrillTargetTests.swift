import Drills
import Testing

struct DrillTargetTests {
    private static let voters = [
        DrillNode(id: 1, name: "node-1", region: "MX", isLeader: false),
        DrillNode(id: 2, name: "node-2", region: "CO", isLeader: true),
        DrillNode(id: 3, name: "node-3", region: "AR", isLeader: false),
        DrillNode(id: 4, name: "node-4", region: "MX", isLeader: false),
        DrillNode(id: 5, name: "node-5", region: "CO", isLeader: false),
    ]

    @Test(arguments: [
        ("leader", [2]), ("follower", [1]), ("node 4", [4]), ("node 9", []), ("region MX", [1, 4]),
        ("region of the leader", [2, 5]), ("minority", [2, 1]), ("majority", [2, 1, 3]),
        ("all", [2, 1, 3, 4, 5]), ("each", [1, 3, 4, 5, 2]),
    ])
    func aTargetNamesNodes(text: String, ids: [UInt64]) throws {
        let target = try #require(DrillTarget(text))
        #expect(target.text == text)
        #expect(target.nodes(among: Self.voters).map(\.id) == ids)
    }

    @Test func withoutALeaderNobodyIsNamed() {
        #expect(DrillTarget.leader.nodes(among: []) == [])
    }

    @Test(arguments: ["", "leaders", "node", "node 0", "node x", "region", "region of leader"])
    func anythingElseIsNone(text: String) { #expect(DrillTarget(text) == nil) }
}
