import BanderaReleases
import FlagStore
import Flags
import PropertyTestKit
import SizeTestKit
import Testing

@Suite struct ObservationTests {
    @Test(arguments: TestSize.sample(1...20 as ClosedRange<UInt64>))
    func reportsMergeInAnyOrderAndGrouping(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var start = Log.withCheckoutAtSecondLevel()
        start.startExperiment {
            $0.goal = FlagMetric(event: "order", aggregation: .sum, covariate: "before", cap: 50)
            $0.guardrails = [Guardrail(metric: .errorRate), Guardrail(metric: .latency)]
        }
        // Odd seeds overflow the sums.
        let values: ClosedRange<Int64> = seed.isMultiple(of: 2) ? -1_000...100_000 : .min ... .max
        let rows: [Observations.Row] = (0..<300).map { _ in
            let (unit, event) = (
                UInt64.random(in: 0..<40, using: &random), Int.random(in: 0...4, using: &random)
            )
            return event == 0
                ? .exposure(unit, arm: .random(in: 0...1, using: &random))
                : .outcome(unit, event: event, sum: .random(in: values, using: &random))
        }
        var (merged, shuffled) = (start, start)
        let units = Dictionary(grouping: rows, by: \.unit)
        merged.observe(
            units.map { unit, rows in
                .init(unit: unit, record: rows.reduce(into: UnitRecord()) { $0.merge($1.record) })
            }
        )
        for row in rows.shuffled(using: &random) { shuffled.observe([row]) }
        #expect(merged.stored?.data.unitCount == units.count)
        #expect(merged.stored == shuffled.stored)
    }

    @Test func repeatedMultipleAndLateExposuresAreCounted() throws {
        var log = Log.withCheckout()
        log.startExperiment()
        log.observe([.outcome(1), .exposure(2), .outcome(2), .outcome(3)])
        log.observe([.exposure(1, arm: 1), .exposure(1, arm: 1), .outcome(1), .exposure(2, arm: 1)])
        log.stopExperiment()
        log.observe([.exposure(3)])
        let data = try #require(log.stored?.data)
        #expect(data.summary.armUnits == [0, 1])
        #expect(data.summary.sums(of: .conversion).map(\.x) == [0, 1_000])
        #expect(data.summary.multipleExposures == 1 && data.summary.repeatedExposures == 2)
        #expect(data.summary.unexposedUnits == 1 && data.lateEvents == 1)
    }

    @Test func atTheLimitOnlyKnownUnitsAreUpdated() {
        var limits = FlagStoreLimits()
        limits.unitsPerOrganizationMax = 2
        var log = Log.withCheckout(limits: limits)
        log.startExperiment()
        log.observe([.exposure(1), .exposure(2), .exposure(3), .outcome(1)])
        log.observe([.exposure(2, arm: 5), .outcome(2, event: 7)])
        #expect(log.stored?.data.summary.armUnits == [2, 0] && log.stored?.data.droppedEvents == 3)
        #expect(log.stored?.data.summary.sums(of: .conversion)[0].nonzeroUnits == 1)
    }

    @Test(arguments: [FormatLevel.events, FormatLevel.fourth])
    func onlyTheFourthLevelKeepsSlicesAndWaivesProof(level: UInt32) throws {
        var log = Log.prepared()
        for raise in Command.formatRaises.prefix(Int(level) - 1) { log.apply(raise) }
        log.create("checkout")
        let plan = ReleasePlan(
            steps: [ReleaseStep(), ReleaseStep(rollout: .all)],
            guardrails: [Guardrail(metric: .errorRate)]
        )
        log.apply(.startRelease(Log.production, Log.checkout, plan))
        var row = Observations.Row.exposure(1)
        row.record.labels = UnitLabels(texts: ["off", "globex"])
        log.observe([row])
        let stored = try #require(log.stored)
        var records: [UnitRecord] = []
        stored.data.forEachUnit { records.append($1) }
        #expect((records == [Observations.Row.exposure(1).record]) == (level < FormatLevel.fourth))
        #expect(stored.data.summary.guardrails.slices.count == (level < FormatLevel.fourth ? 0 : 2))
        #expect(stored.experiment.waivesProof == (level == FormatLevel.fourth))
    }

    @Test func aDecisionTurnsTheFeatureOffForOneCompanyAndPauses() throws {
        var log = Log.withCheckout()
        let plan = ReleasePlan(
            steps: [ReleaseStep(), ReleaseStep(rollout: .all)],
            guardrails: [Guardrail(metric: .errorRate)]
        )
        log.apply(.startRelease(Log.production, Log.checkout, plan))
        #expect(
            ["globex", ""].map { log.store.canTurnOff(Log.checkout, in: Log.production, for: $0) }
                == [true, false]
        )
        guard case .steer(var command) = log.steering(.breach, .pause) else { return }
        command.decision?.company = "globex"
        let applied = log.apply(.steer(command))
        #expect(
            applied.releases.map(\.state) == [.paused] && applied.changes.count == 1
                && applied.alerts.count == 1
        )
        #expect(
            log.flag("checkout")?.targeting.overrides == [
                Override(level: .company, subject: "globex", variation: "off")
            ]
        )
    }

    @Test func theFinalResultReplacesTheUnits() {
        var log = Log.withCheckout()
        log.startExperiment()
        log.observe([.exposure(1)])
        #expect(log.apply(log.steering()).refusal == .stale)
        log.stopExperiment()
        #expect(log.apply(log.steering()).refusal == nil)
        #expect(log.stored?.data.unitCount == 0 && log.store.openExperiments.isEmpty)
        #expect(log.apply(log.steering()).refusal == .stale)
    }
}
