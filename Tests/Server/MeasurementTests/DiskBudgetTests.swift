import BanderaClientProtocol
import FlagStore
import Flags
import Measurement
import Service
import Testing

struct DiskBudgetTests {
    @Test func usageAboveTheBudgetLosesOnlyItsDetail() throws {
        var cluster = EventCluster { $0.audience = Audience(plans: ["PREMIUM"]) }
        cluster.startRelease()
        let admission = GrowthAdmission()
        admission.note { $0.diskBytes["acme"] = BudgetLimits.diskBytesDefault }
        var batcher = EventBatcher(EventQueue(), node: 1, isPublic: false, admission: admission)
        cluster.batchers[0] = batcher
        var report = cluster.report(of: "")
        report.units = ["c1", "c2"].map { company in
            UnitActivity(
                context: EvaluationContext(
                    targetingKey: company,
                    company: company,
                    plan: "PREMIUM"
                ),
                events: [UnitEvent("evaluation", EventTotal(count: 3), flag: "menu")]
            )
        }
        try cluster.send(report)
        let batch = batcher.next(cluster.store, now: cluster.now)
        #expect(Set(batch.rows.map(\.value)) == ["", UsageRow.others])
        #expect(Set(batch.rows.map(\.dimension)) == [.total, .company, .plan])
        #expect(batch.observations.flatMap(\.rows).count == 2)
        cluster.apply(.recordUsage(batch))
        #expect(cluster.usage.evaluations == 6 && cluster.uncounted(.diskBudget) == 6)
    }
}
