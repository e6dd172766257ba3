import Flags
import Testing

@testable import CLI

@Suite struct FlagFilterTests {
    private static let flag = Flag(
        creating: FlagDefinition(
            key: FlagKey("new_search"),
            enabled: true,
            rollout: .all,
            labels: FlagLabels(
                tags: ["checkout", "search"],
                temporaryUntil: Timestamp(milliseconds: 1_814_313_600_000)
            ),
            targeting: Targeting(
                prerequisites: [Prerequisite(flag: FlagKey("base"), variations: ["on"])]
            )
        ),
        time: Timestamp(milliseconds: 0),
        actor: "ana",
        revision: Revision(1)
    )

    @Test(arguments: [
        ["status=draft"], ["tags=search"], ["enabled=true", "rollout_percentage=100"], ["tags"],
        ["status = draft"], ["owner="], [], ["status=Draft"], ["enabled"], ["enabled=yes"],
        ["rollout_percentage=100.0"], ["temporary_until=2027-06-30"], ["prerequisites=base"],
        ["temporary_until=2027-06-29T19:00:00-05:00"], ["rules="], ["archived=no"],
    ])
    func itAdmits(conditions: [String]) throws {
        #expect(try FlagFilter(conditions).admits(Self.flag))
    }

    @Test(arguments: [
        ["status=active"], ["tags=sea"], ["owner"], ["tags=search", "enabled=false"],
        ["tags="], ["archived"], ["temporary_until="], ["temporary_until=2027-07-01"], ["rules"],
    ])
    func itDoesNotAdmit(conditions: [String]) throws {
        #expect(try !FlagFilter(conditions).admits(Self.flag))
    }

    @Test(arguments: ["colour=red", "", "=active"])
    func itRefusesWhatIsNoField(condition: String) {
        #expect(throws: CommandFailure.self) { try FlagFilter([condition]) }
    }
}
