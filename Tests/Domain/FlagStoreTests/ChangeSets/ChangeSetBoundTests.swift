import FlagStore
import Flags
import Testing

/// The bounds on the memory of one set, and on the sets that run together.
@Suite struct ChangeSetBoundTests {
    private func override(_ user: Int, _ variation: String) -> Override {
        Override(level: .user, subject: "user-\(user)", variation: variation)
    }

    @Test func aSetChangesFourThousandOverridesOfAFlagThatHasAThousand() {
        var log = Log.withTwoFlags()
        let all = (0..<1_000).map { self.override($0, "on") }
        #expect(log.create("c") { $0.targeting.overrides = all }.refusal == nil)
        let before = log.flag("c")
        let changes = (0...4_000).map {
            Command.setOverride(Log.production, "c", self.override(0, $0 % 2 == 0 ? "off" : "on"))
        }
        let refused = log.submit(changes)
        #expect(refused.refusal == .limitExceeded && refused.effects.isEmpty)
        #expect(refused.message.contains("change 4001 of 4001"), "\(refused.message)")
        #expect(refused.message.contains("split it") && log.flag("c") == before)
    }

    @Test(arguments: [(2, [6]), (400, [3, 3]), (1_000, [1, 1, 1, 1, 1, 1])])
    func setsThatAreDueTogetherRunInLots(parts: Int, lots: [Int]) {
        var log = Log.withTwoFlags()
        let ids = (0..<6).map { set in
            let plans = (0..<parts).map { part in
                Command.putPlan(Plan(organization: "acme", id: "P\(set)", name: "Plan \(part)"))
            }
            return log.submit(plans, inDays: 1).answer
        }
        #expect(lots.indices.map { log.pass(days: $0 == 0 ? 1 : 0).count } == lots)
        #expect(ids.allSatisfy { log.set($0)?.state == .applied })
        #expect(log.pass(days: 1).isEmpty)
    }
}
