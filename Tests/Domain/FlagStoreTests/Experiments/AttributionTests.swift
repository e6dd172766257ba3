import FlagStore
import Flags
import PropertyTestKit
import SizeTestKit
import Testing

@Suite struct AttributionTests {
    private static let order = FlagMetric(event: "order", aggregation: .sum)

    /// An experiment with a window of 10 seconds that started 100 seconds ago.
    private func started(_ change: (inout ExperimentPlan) -> Void = { _ in }) -> Log {
        var log = Log.withCheckout()
        log.startExperiment {
            ($0.goal, $0.windowSeconds) = (Self.order, 10)
            change(&$0)
        }
        log.time += 100_000
        return log
    }

    @Test(arguments: TestSize.sample(1...20 as ClosedRange<UInt64>))
    func theWindowHoldsInAnyOrderAndGrouping(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var (merged, shuffled) = (self.started(), self.started())
        var (rows, expected, early, late) = (
            [Observations.Row](), [Int128(0), 0], UInt64(0), UInt64(0)
        )
        for unit in 0..<30 as Range<UInt64> {
            let exposures = (0..<3).map { _ in Int64.random(in: 0..<40, using: &random) }
            let (arm, first) = (Int(unit % 2), exposures.min() ?? 0)
            rows += exposures.map { .exposure(unit, arm: arm).at(merged.second($0)) }
            for _ in 0..<ExperimentLimits.timesPerUnitMax {
                let (time, value) = (
                    Int64.random(in: 0..<40, using: &random),
                    Int64.random(in: -9...99, using: &random)
                )
                rows.append(.outcome(unit, sum: value).at(merged.second(time)))
                if time < first {
                    early += 1
                } else if time > first + 10 {
                    late += 1
                } else {
                    expected[arm] += Int128(value)
                }
            }
        }
        merged.observe(
            Dictionary(grouping: rows, by: \.unit).map { unit, rows in
                .init(unit: unit, record: rows.reduce(into: UnitRecord()) { $0.merge($1.record) })
            }
        )
        for row in rows.shuffled(using: &random) { shuffled.observe([row]) }
        #expect(merged.stored == shuffled.stored && merged.goalSums.map(\.x) == expected)
        let attribution = try #require(merged.stored?.data.attribution)
        #expect(
            attribution.outcomesBeforeExposure == early && attribution.outcomesAfterWindow == late
        )
    }

    @Test func aBusyUnitKeepsFewTimesAndExactSums() {
        var log = self.started()
        log.observe([.exposure(1).at(log.second(20))])
        for time in 0..<100 as Range<Int64> {
            log.observe([.outcome(1, sum: 1).at(log.second(time * 37 % 100))])
        }
        #expect(log.goalSums[0].x == 11)
        log.stored?.data.forEachUnit {
            #expect($1.timeline.entries.count == ExperimentLimits.timesPerUnitMax)
        }
    }

    @Test func withoutTimesTheArrivalCounts() {
        var log = self.started()
        log.observe([.outcome(1, sum: 1)])
        log.time += 5_000
        // Another program reports its outcome a moment before the exposure arrives.
        log.observe([.outcome(1, sum: 10)])
        log.time += 500
        log.observe([.exposure(1)])
        log.time += 20_000
        log.observe([.outcome(1, sum: 100)])
        #expect(log.goalSums[0].x == 10)
    }

    @Test func aClockThatIsAheadOpensNoLaterWindow() {
        var log = self.started()
        log.observe([.exposure(1).at(log.second(9_999))])
        log.observe([.outcome(1, sum: 1)])
        #expect(log.goalSums[0].x == 1)
    }

    @Test func covariatesAndErrorsAlwaysCountAndGuardrailsHaveNoWindow() throws {
        let refunds = FlagMetric(event: "refund", aggregation: .count, lowerIsBetter: true)
        var log = self.started {
            $0.goal?.covariate = "before"
            $0.guardrails = [Guardrail(metric: .errorRate), Guardrail(metric: refunds)]
        }
        log.observe([.exposure(1).at(log.second(20))])
        for time: Int64 in [10, 90] {
            log.observe((1...4).map { .outcome(1, event: $0, sum: 7).at(log.second(time)) })
        }
        let summary = try #require(log.stored?.data.summary)
        #expect(log.goalSums[0].x == 0 && log.goalSums[0].y == 7)
        #expect(
            summary.sums(of: .errorRate)[0].x == 2_000 && summary.sums(of: refunds)[0].x == 1_000
        )
    }

    @Test func anEarlierExperimentKeepsItsMethod() throws {
        var log = Log.withCheckoutAtSecondLevel()
        log.startExperiment()
        log.observe([.outcome(1).at(log.second(0))])
        log.apply(Command.formatRaises[1], after: 60_000)
        log.observe([.exposure(1).at(log.second(50))])
        log.update("checkout") { $0.enabled = false }
        let stored = try #require(log.stored)
        #expect(stored.data.summary.sums(of: .conversion)[0].nonzeroUnits == 1)
        #expect(!stored.experiment.plan.hasWindow && stored.experiment.disruptions.isEmpty)
        stored.data.forEachUnit { #expect($1.timeline.isEmpty) }
        log.update("checkout") { $0.enabled = true }
        log.stopExperiment()
        log.startExperiment()
        #expect(log.flag("checkout")?.phase?.windowSeconds == ExperimentLimits.defaultWindowSeconds)
    }

    @Test func aWindowHasALimitAndNeedsTheThirdLevel() {
        let plan = ExperimentPlan(goal: .conversion, windowSeconds: 1)
        let start = TenancyCommand(kind: .startExperiment(Log.production, Log.checkout, plan))
        #expect(Command.tenancy(start).format == FormatLevel.events)
        var log = Log.withCheckout()
        #expect(log.startExperiment { $0.windowSeconds = .max }.refusal == .invalid)
    }

    @Test func aBanditKeepsItsUnitsInTheirFirstPeriodAndArm() throws {
        var log = self.started {
            ($0.bandit, $0.windowSeconds) = (BanditPlan(periodSeconds: 50, floor: 0.1), 1_000)
        }
        log.observe([.exposure(1)])
        guard case .steer(var command) = log.steering(.periodEnded) else { return }
        let weights = [
            WeightedVariation(variation: "off", weight: 10_000),
            WeightedVariation(variation: "on", weight: 90_000),
        ]
        command.decision?.weights = weights
        command.checkpoint = Experiment.Checkpoint(time: log.store.time, goal: [])
        #expect(log.apply(.steer(command)).row?.after.targeting.weights == weights)
        log.time += 10_000
        log.observe([.exposure(1, arm: 1), .outcome(1, sum: 5), .exposure(2, arm: 1)])
        let attribution = try #require(log.stored?.data.attribution)
        #expect(attribution.goalSums(in: 0..<1).map(\.x) == [5, 0] && attribution.movedUnits == 1)
        #expect(attribution.goalSums(in: 100..<101).map(\.units) == [0, 1])
        #expect(
            log.stored?.experiment.plan.variations == weights
                && log.stored?.experiment.disruptions == []
        )
    }

    @Test func aBypassMovesOnlyAnExposedUnitToAnotherVariationWithinItsWindow() {
        var log = self.started()
        log.observe((1...4).map { .exposure($0).at(log.second(20)) })
        let bypasses: [(unit: UInt64, arm: Int, time: Int64)] = [
            (1, 1, 25), (2, 0, 25), (3, 1, 15), (4, 1, 35), (5, 1, 25),
        ]
        for (unit, arm, time) in bypasses {
            var record = UnitRecord()
            record.timeline.add(
                EventTotal(),
                kind: UnitTimeline.bypass(serving: arm),
                at: log.second(time)
            )
            log.observe([Observations.Row(unit: unit, record: record)])
        }
        #expect(log.stored?.data.attribution?.movedUnits == 1 && log.stored?.data.unitCount == 4)
        #expect(log.stored?.data.summary.armUnits == [4, 0] && log.stored?.data.droppedEvents == 0)
    }

    @Test func changesThatCanMoveUnitsAreNoted() {
        var log = Log.withCheckout()
        log.apply(.putSegment(Log.production, SegmentDefinition(key: "staff")))
        for key in ["holdout", "other"] { log.create(key) { $0.rollout = .all } }
        let staff = Clause(attribute: "", .segment, [.string("staff")])
        log.update("holdout") {
            $0.rules = [Rule(id: "r", clauses: [staff], serve: .variation("on"))]
        }
        log.startExperiment { $0.holdout = "holdout" }
        log.update("checkout") { $0.name = "Checkout" }
        log.update("other") { $0.enabled = false }
        log.update("checkout") { $0.status = .paused }
        log.update("holdout") { $0.rollout = RolloutPercentage.none }
        log.apply(.putSegment(Log.production, SegmentDefinition(key: "staff", included: ["ana"])))
        #expect(
            log.stored?.experiment.disruptions.map { [$0.flag + $0.segment] + $0.fields }
                == [["checkout", "status"], ["holdout", "rollout_percentage"], ["staff"]]
        )
    }
}

extension Log {
    fileprivate var goalSums: [MetricSums] {
        self.stored?.data.attribution?.goalSums(in: 0..<Int.max) ?? []
    }

    /// The time so many seconds after the start of the newest experiment.
    fileprivate func second(_ seconds: Int64) -> Timestamp {
        (self.stored?.experiment.startedAt ?? self.store.time).advanced(by: seconds * 1_000)
    }
}

extension Observations.Row {
    fileprivate func at(_ time: Timestamp) -> Self {
        var row = self
        row.record.timeline.expose(to: self.record.arms, at: time)
        for (event, total) in self.record.totals.enumerated() where event > 0 && total.count > 0 {
            row.record.timeline.add(total, kind: event, at: time)
        }
        return row
    }
}
