import BanderaClientProtocol
import BanderaReleases
import BanderaUsage
import Experiments
import FlagStore
import Flags
import Measurement
import Testing

/// Events count for usage and experiments alike, or the cause is told.
struct EventIntakeTests {
    @Test func anObservationIsUsageInItsOwnMinute() throws {
        var cluster = EventCluster()
        var (old, ahead) = (UnitEvent(exposureTo: "menu"), UnitEvent(exposureTo: "menu"))
        old.time = Timestamp(milliseconds: cluster.now.milliseconds - 86_400_000)
        ahead.time = Timestamp(milliseconds: .max)
        try cluster.send(cluster.report(of: "ana", events: [old, ahead]))
        let rows = cluster.batchers[0].next(cluster.store, now: cluster.now).rows
        #expect(
            rows.map(\.start) == [old.time, cluster.now] && rows.map(\.variation) == ["off", "off"]
        )
    }

    @Test func anOutcomeIsComparedWithTheExposureByItsOwnTime() throws {
        var cluster = EventCluster()
        cluster.startRelease()
        var events = [UnitEvent(exposureTo: "menu"), UnitEvent("order", EventTotal(count: 1))]
        events[0].time = cluster.now.advanced(by: 60_000)
        events[1].time = cluster.now.advanced(by: 1_000)
        cluster.wait(minutes: 5)
        try cluster.send(cluster.report(of: "ana", events: events))
        let batch = cluster.batchers[0].next(cluster.store, now: cluster.now)
        let timeline = try #require(batch.observations.first?.rows.first?.record.timeline)
        #expect([timeline.exposedAt] + timeline.entries.map(\.time) == events.map(\.time))
    }

    @Test func anOutcomeCountsForTheVariantThatItNames() throws {
        var cluster = EventCluster()
        let errors = ["on", "True"].map {
            UnitEvent("error", EventTotal(count: 1), flag: "menu", variant: $0)
        }
        let receipt = try cluster.send(cluster.report(of: "ana", events: errors))
        #expect(receipt.dropped == 0 && receipt.uncounted.map(\.cause) == ["unknown_variant"])
        let rows = cluster.batchers[0].next(cluster.store, now: cluster.now).rows
        #expect(Set(rows.map(\.variation)) == ["on", UsageRow.others])
    }

    @Test func ofABatchUnderWayOnlyErrorsCountAgainstAStep() throws {
        var cluster = EventCluster()
        cluster.startRelease()
        var events = [UnitEvent(exposureTo: "menu"), UnitEvent("error", EventTotal(count: 1))]
        for index in events.indices {
            (events[index].flag, events[index].time) = ("menu", cluster.now.advanced(by: -30_000))
        }
        try cluster.send(cluster.report(of: "ana", events: events))
        cluster.settle()
        #expect(cluster.uncounted(.late) == 2 && cluster.data?.lateEvents == 1)
    }

    @Test func onlyErrorsOfContextsThatWouldBeRandomizedAreEligible() throws {
        var cluster = EventCluster { $0.audience = Audience(plans: ["PRO"]) }
        cluster.startRelease()
        let cases = [("PRO", ""), ("FREE", ""), ("FREE", "off"), ("", ""), ("", "on")]
        var report = cluster.report(of: "ana")
        report.units = cases.enumerated().map { index, user in
            UnitActivity(
                context: EvaluationContext(targetingKey: "user-\(index)", plan: user.0),
                events: [UnitEvent("error", EventTotal(count: 1), flag: "menu", variant: user.1)]
            )
        }
        try cluster.send(report)
        cluster.settle()
        let summary = try #require(cluster.data?.summary.guardrails)
        #expect(summary.unexposed[0].units == 5 && summary.eligible[0].units == 2)
    }

    @Test func droppedAndLateEventsAreCountedByCause() throws {
        var cluster = EventCluster { $0.bucketBy = "company" }
        cluster.startRelease()
        let order = UnitEvent("order", EventTotal(count: 1))
        var report = cluster.report(of: "ana", events: [order, order])
        var old = order
        old.time = Timestamp(milliseconds: cluster.now.milliseconds - 120_000)
        let events = [
            old, order, UnitEvent(exposureTo: "typo"), UnitEvent("other", EventTotal(count: 1)),
            UnitEvent(exposureTo: "menu", variant: "typo"),
        ]
        let context = EvaluationContext(targetingKey: "ben", company: "globex")
        report.units.append(UnitActivity(context: context, events: events))
        let receipt = try cluster.send(report)
        cluster.settle()
        #expect(receipt.dropped == 4)
        #expect(
            receipt.uncounted.map { "\($0.cause) \($0.count)" }
                == ["late 1", "missing_unit 2", "unknown_flag 1", "unknown_variant 1"]
        )
        #expect(cluster.uncounted(.missingUnit) == 2 && cluster.uncounted(.unmeasured) == 1)
        #expect(cluster.data?.droppedEvents == 3 && cluster.data?.lateEvents == 1)
        #expect(cluster.measured("order") == 1)
    }

    @Test(arguments: [false, true])
    func aPublicTokenCannotTellAHiddenFlagFromAnUnknownOne(isDraft: Bool) throws {
        let hidden = EventCluster {
            if isDraft { $0.status = .draft } else { $0.clientSide = false }
        }
        let results = try ["menu", "typo"].map { key in
            var cluster = hidden
            let event = UnitEvent("evaluation", EventTotal(count: 5_000), flag: key, variant: "on")
            var report = cluster.report(of: "ana", events: [event], counts: [event])
            let usage = UsageKey(flag: FlagKey(key), variation: "on")
            report.entries = [UsageReport.Entry(usage, UsageCounts(.error, EventTotal(count: 1)))]
            report.sketches = [
                UsageSketch(
                    environment: report.environment,
                    flag: FlagKey(key),
                    variation: "on",
                    registers: [65]
                )
            ]
            let receipt = try cluster.send(report, by: EventCluster.page)
            cluster.serve("ana", by: EventCluster.page)
            cluster.settle()
            #expect(cluster.store.totals(EventCluster.production, "menu") == nil)
            return receipt
        }
        #expect(results[0] == results[1] && results[0].dropped == 10_001)
    }

    @Test(arguments: [false, true])
    func aReleaseCanExcludePublicTokens(serversOnly: Bool) throws {
        var cluster = EventCluster()
        cluster.startRelease(serversOnly: serversOnly)
        let counts = [
            cluster.events("evaluation", 900, of: "a"), cluster.events("error", 9, of: "a"),
        ]
        try cluster.send(cluster.report(of: "a", counts: counts), by: EventCluster.page)
        cluster.serve("b", by: EventCluster.page)
        cluster.serve("c")
        cluster.settle()
        let release = try #require(cluster.store.contents().releases.first)
        #expect(cluster.usage.evaluations == 902)
        #expect(release.gate(evaluations: 902).evaluationsMissing == (serversOnly ? 999 : 98))
        #expect(cluster.measured("evaluation") == (serversOnly ? 1 : 902))
        #expect(cluster.measured("error") == (serversOnly ? 0 : 9))
    }

    @Test(arguments: [(500 as Int64, 0 as UInt64), (30_000, 1)])
    func anOutcomeMayCarryTheStartOfItsRequest(earlier: Int64, excluded: UInt64) throws {
        var cluster = EventCluster()
        cluster.startRelease()
        cluster.wait(minutes: 1)
        cluster.serve("a")
        var order = UnitEvent("order", EventTotal(count: 1))
        order.time = cluster.now.advanced(by: -earlier)
        try cluster.send(cluster.report(of: "a", events: [order]))
        cluster.settle()
        #expect(cluster.data?.attribution?.outcomesBeforeExposure == excluded)
    }

    @Test(arguments: [true, false])
    func singleValuesNeedRoomInTheBudgetOfMemory(hasRoom: Bool) throws {
        var cluster = EventCluster()
        let plan = ReleasePlan(
            steps: [ReleaseStep(holdMilliseconds: 60_000), ReleaseStep(rollout: .all)],
            guardrails: [try Guardrail(text: "p95(latency) max=500ms")]
        )
        cluster.apply(.startRelease(EventCluster.production, "menu", plan))
        var acme = try #require(cluster.store.organization("acme"))
        acme.quotas.memory = hasRoom ? "1GiB" : "1B"
        cluster.apply(.putOrganization(acme))
        let events = ["evaluation", "latency"].map { cluster.events($0, 1, of: "a") }
        try cluster.send(cluster.report(of: "a", events: events))
        cluster.settle()
        var hasValues: [Bool] = []
        cluster.data?.forEachUnit { hasValues.append(!$1.values.isEmpty) }
        #expect(hasValues == [hasRoom] && cluster.measured("latency") == 1)
    }

    @Test func theEventsOfAnSDKAreNoUsageASecondTime() throws {
        var cluster = EventCluster()
        cluster.startRelease()
        var report = cluster.report(of: "ana", events: [cluster.events("evaluation", 3, of: "ana")])
        let counts = UsageCounts(.evaluation, EventTotal(count: 3))
        report.entries = [UsageReport.Entry(UsageKey(flag: "menu", variation: "on"), counts)]
        report.countsUnits = false
        try cluster.send(report, by: EventCluster.page)
        cluster.settle()
        #expect(cluster.usage.evaluations == 3 && cluster.measured("evaluation") == 3)
    }
}
