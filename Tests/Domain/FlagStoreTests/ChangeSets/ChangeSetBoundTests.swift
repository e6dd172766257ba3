import FlagStore
import Flags
import SizeTestKit
import Testing

/// The bounds on the memory of one set, and on the sets that run together.
@Suite struct ChangeSetBoundTests {
    private func override(_ user: Int, _ variation: String) -> Override {
        Override(level: .user, subject: "user-\(user)", variation: variation)
    }

    @Test(.fullSize) func aFlagWithAThousandOverridesIsChangedOnlySoOftenInASet() {
        var log = Log.withTwoFlags()
        let all = (0..<1_000).map { self.override($0, "on") }
        #expect(log.create("c") { $0.targeting.overrides = all }.refusal == nil)
        let before = log.flag("c")
        let changes = (0...501).map {
            Command.setOverride(Log.production, "c", self.override(0, $0 % 2 == 0 ? "off" : "on"))
        }
        let refused = log.submit(changes)
        #expect(refused.refusal == .limitExceeded && refused.effects.isEmpty)
        #expect(refused.message.contains("change 502 of 502"), "\(refused.message)")
        #expect(refused.message.contains("split it") && log.flag("c") == before)
    }

    @Test func severalOverridesAreOneChangeThatNeedsTheRightToEach() {
        var log = Log.withTwoFlags()
        func change(removed: [Override] = [], set: [Override]) -> Command {
            .tenancy(
                TenancyCommand(
                    kind: .changeOverrides(Log.production, "a", removed: removed, set: set)
                )
            )
        }
        let users = (0..<3).map { self.override($0, "on") }
        let manager = Authority(role: .releaseManager, organization: "acme")
        let lock = Override(level: .platform, subject: "", variation: "off", isLocked: true)
        #expect(log.submit([change(set: users + [lock])], as: manager).refusal == .permissionDenied)
        #expect(log.submit([change(set: users)], as: manager).changes.count == 1)
        #expect(log.submit([change(removed: [self.override(7, "")], set: [])]).refusal == .notFound)
        log.submit([change(removed: [users[0]], set: [self.override(1, "off")])])
        #expect(log.flag("a")?.targeting.overrides == [self.override(1, "off"), users[2]])
    }

    @Test(
        arguments: ([(2, [6]), (400, [3, 3]), (1_000, [1, 1, 1, 1, 1, 1])] as [(Int, [Int])])[
            ..<TestSize.count(3, small: 2)
        ]
    )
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
