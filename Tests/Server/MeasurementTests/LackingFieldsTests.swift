import BanderaClientProtocol
import FlagStore
import Flags
import Testing

/// The usage of contexts that lack a field of a guarded release's audience.
struct LackingFieldsTests {
    @Test func onlyContextsWithoutTheFieldCount() throws {
        var cluster = EventCluster { $0.audience = Audience(plans: ["PREMIUM"]) }
        cluster.startRelease()
        var report = cluster.report(of: "")
        report.units = [
            ("PREMIUM", "evaluation"), ("FREE", "evaluation"), ("FREE", "error"), ("", "error"),
        ]
        .map { plan, name in
            UnitActivity(
                context: EvaluationContext(targetingKey: "user-\(plan)", plan: plan),
                events: [UnitEvent(name, EventTotal(count: 3), flag: "menu")]
            )
        }
        try cluster.send(report)
        cluster.settle()
        #expect(Array(cluster.store.usageLackingFields.values) == [[.plan: ErrorCounts(errors: 3)]])
    }
}
