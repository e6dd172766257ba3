import BanderaClient
import BanderaUsage
import Flags
import Testing

extension Flag {
    /// Splits the flag evenly between `off` and `on`, in phase 7.
    mutating func startExperiment() {
        self.targeting.weights = ["off", "on"].map {
            WeightedVariation(variation: $0, weight: WeightedVariation.total / 2)
        }
        self.phase = ExperimentPhase(
            id: Revision(7),
            experiment: Revision(7),
            events: ["evaluation", "error", "order"],
            windowSeconds: 60
        )
    }
}

@Suite struct ObservationRecorderTests {
    private let recorder = ObservationRecorder()
    private let now = Timestamp(milliseconds: 1_000)

    private func rules(_ change: (inout Flag) throws -> Void) rethrows -> Ruleset {
        var flag = makeFlag("search", revision: 1)
        flag.startExperiment()
        try change(&flag)
        return Ruleset(environment: acme, flags: [flag, makeFlag("base", revision: 1)])
    }

    private func expose(
        _ context: EvaluationContext,
        in rules: Ruleset
    ) -> (variation: String?, row: Observations.Row?) {
        let evaluation = self.recorder.evaluate(
            "search",
            context,
            now: self.now,
            in: rules
        )
        return (evaluation.variation, self.recorder.drain().first?.rows.first)
    }

    @Test(arguments: ["PRO", "FREE"]) func onlyErrorsInsideTheAudienceAreEligible(plan: String) {
        let rules = self.rules {
            ($0.release, $0.audience) = (Revision(7), Audience(plans: ["PRO"]))
            $0.phase?.events = ["evaluation", "error", ExperimentPhase.eligibleError]
        }
        let user = EvaluationContext(targetingKey: "ana", plan: plan)
        let error = UsageCounts(.error, EventTotal(count: 1))
        self.recorder.track(error, "search", user, now: self.now, in: rules)
        let totals = self.recorder.drain().first?.rows.first?.record.totals
        #expect(totals?.map(\.count) == (plan == "PRO" ? [0, 1, 1] : [0, 1]))
    }

    @Test func anExperimentMeasuresItsShareAndAReleaseEverybody() throws {
        let share = try RolloutPercentage(percent: 30)
        let experiment = self.rules { $0.rollout = share }
        let release = self.rules {
            ($0.rollout, $0.release, $0.targeting.weights) = (share, Revision(7), [])
        }
        var arms: Set<Int?> = []
        for user in (0..<200).map({ EvaluationContext("user-\($0)") }) {
            let released = self.expose(user, in: release)
            let isInside = released.variation == "on"
            #expect(released.row?.record.arm == (isInside ? 1 : 0))
            self.recorder.track(
                metric: "order",
                EventTotal(count: 1),
                user,
                now: self.now,
                in: experiment
            )
            let (variation, row) = self.expose(user, in: experiment)
            #expect((row != nil) == isInside)
            #expect(row == nil || row?.record.arm == (variation == "on" ? 1 : 0))
            arms.insert(row?.record.arm)
        }
        #expect(arms == [nil, 0, 1])
    }

    @Test func onlyTheFallthroughExposes() {
        let changes: [(inout Flag) -> Void] = [
            { $0.enabled = false }, { $0.phase = nil }, { $0.bucketBy = "company" },
            { $0.audience.companies = ["globex"] },
            { $0.targeting.prerequisites = [Prerequisite(flag: "base", variations: ["off"])] },
        ]
        let ana = EvaluationContext("ana")
        for change in changes {
            #expect(self.expose(ana, in: self.rules(change)).row?.record.arm == nil)
        }
        let met = self.rules {
            $0.targeting.prerequisites = [Prerequisite(flag: "base", variations: ["on"])]
        }
        #expect(self.expose(ana, in: met).row != nil)
    }

    @Test func outcomesKeepTheirTimesOnlyInAPhaseWithAWindow() {
        let ana = EvaluationContext("ana")
        let rules = self.rules { _ in }
        for time in 0..<100 as Range<Int64> {
            for name in ["order", "error"] {
                self.recorder.track(
                    metric: name,
                    EventTotal(count: 1),
                    ana,
                    now: Timestamp(milliseconds: time),
                    in: rules
                )
            }
        }
        let timeline = self.expose(ana, in: rules).row?.record.timeline ?? UnitTimeline()
        #expect(
            timeline.exposedAt == self.now
                && timeline.entries.count == ExperimentLimits.pendingTimesPerUnitMax
        )
        #expect(timeline.entries.reduce(0) { $0 + $1.total.count } == 100)
        #expect(
            self.expose(ana, in: self.rules { $0.phase?.windowSeconds = 0 }).row?.record.timeline
                .isEmpty == true
        )
    }

    @Test func aBypassIsReportedIfItCanHaveMovedTheUnit() {
        func kinds(_ change: (inout Flag) -> Void) -> [Int]? {
            self.expose(EvaluationContext("ana"), in: self.rules(change)).row?.record.timeline
                .entries.map(\.kind)
        }
        let off = [UnitTimeline.bypass(serving: 0)]
        #expect(kinds { $0.enabled = false } == off)
        #expect(kinds { ($0.audience.companies, $0.revision) = (["globex"], Revision(8)) } == off)
        #expect(kinds { $0.audience.companies = ["globex"] } == nil)
        #expect(kinds { ($0.enabled, $0.release) = (false, Revision(7)) } == nil)
    }

    @Test func aWholeNumberIsTheSameUnitAsItsDigits() {
        let rules = self.rules { $0.bucketBy = "seat" }
        let row = self.expose(EvaluationContext("ana", ["seat": -42]), in: rules).row
        #expect(row?.unit == HyperLogLog.hash("-42", seed: 7))
        #expect(self.expose(EvaluationContext("ben", ["seat": "-42"]), in: rules).row == row)
        #expect(self.expose(EvaluationContext("ana", ["seat": 0.5]), in: rules).row == nil)
    }

    @Test func nothingIsRecordedAfterThePhase() {
        var rules = self.rules { _ in }
        rules.apply([makeChange("search", revision: 9)])
        self.recorder.track(
            metric: "order",
            EventTotal(count: 1),
            EvaluationContext("ana"),
            now: self.now,
            in: rules
        )
        #expect(self.recorder.drain().isEmpty)
    }
}
