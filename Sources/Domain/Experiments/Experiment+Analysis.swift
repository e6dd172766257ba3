package import FlagStore
package import Flags

extension Experiment {
    /// The stored result, or the analysis of the current phase.
    package func analyzed(
        _ data: PhaseData,
        signals: Signals = Signals(),
        now: Timestamp
    ) -> ExperimentResult {
        if var result = self.result {
            result.quality.lateEvents = data.lateEvents
            return result
        }
        var result = ExperimentResult(
            recommendation: .keepMeasuring,
            goal: [],
            guardrails: GuardrailAnalysis(self, data.summary, signals).results(),
            quality: DataQuality(self.plan, data)
        )
        // A breach that stopped or paused it stays visible after its window has passed.
        for decision in self.decisions
        where decision.phase == self.phase && decision.cause == .breach && decision.action != .warn
        {
            result.guardrails = result.guardrails.map { current in
                decision.evidence.first { $0.guardrail == current.guardrail } ?? current
            }
        }
        if let goal = self.plan.goal {
            result.goal = GoalAnalysis(plan: self.plan, goal: goal, data: data).results()
            if self.plan.bandit == nil {
                let better = result.goal.filter { $0.finding == .better }
                result.leader =
                    better.max {
                        abs($0.difference?.estimate ?? 0) < abs($1.difference?.estimate ?? 0)
                    }?.variation ?? ""
            } else {
                result.goal = Bandit.results(self, goal: goal, current: result.goal)
                result.leader = result.goal.first { $0.chanceToWin ?? 0 > 0.95 }?.variation ?? ""
            }
        }
        if result.quality.hasBrokenSplit || result.quality.hasManyMultipleExposures {
            result.leader = ""
        }
        result.recommendation = self.recommendation(result, data, now: now)
        return result
    }

    /// The number of whole days for which it has run at `time`.
    package func days(at time: Timestamp) -> Int64 {
        max(0, (self.stoppedAt ?? time).milliseconds &- self.startedAt.milliseconds) / 86_400_000
    }

    private func recommendation(
        _ result: ExperimentResult,
        _ data: PhaseData,
        now: Timestamp
    ) -> ExperimentResult.Recommendation {
        if result.guardrails.contains(where: { $0.status == .breached && !$0.permitsProgress }) {
            return .guardrailBreached
        }
        if result.quality.hasBrokenSplit, !result.quality.isSplitBrokenByOverlap {
            return .brokenSplit
        }
        if result.quality.hasManyMultipleExposures { return .multipleExposures }
        let isSafe = result.guardrails.allSatisfy(\.permitsProgress)
        if self.isRelease, isSafe { return .ship }
        // Its weights depend on its data, so a bandit makes no claim of significance.
        if self.plan.bandit != nil, !self.checkpoints.isEmpty { return .keepMeasuring }
        if result.quality.units == 0, !self.plan.metrics.isEmpty { return .noExposures }
        guard let goal = self.plan.goal, self.plan.bandit == nil else { return .keepMeasuring }
        if result.guardrails.contains(where: { $0.status == .breached }) {
            return .guardrailBreached
        }
        if data.summary.sums(of: goal).allSatisfy({ $0.nonzeroUnits == 0 }) { return .noOutcomes }
        let isLongEnough = self.days(at: now) >= self.plan.daysMin
        if !result.leader.isEmpty { return isLongEnough && isSafe ? .ship : .promising }
        guard isLongEnough else { return .keepMeasuring }
        if result.goal.dropFirst().allSatisfy({ $0.finding == .worse }) { return .keepControl }
        let isLargeEnough =
            self.plan.plannedUnits > 0 && result.measuredUnits >= self.plan.plannedUnits
        return isLargeEnough && result.uncomparedArms.isEmpty ? .inconclusive : .keepMeasuring
    }
}

extension ExperimentResult {
    /// The units that count toward the planned size: for a mean, those with a value.
    package var measuredUnits: UInt64 {
        self.goal.reduce(self.quality.units) { $0 - min($0, $1.unitsWithoutValue) }
    }

    /// The variations that could not be compared with the control group.
    var uncomparedArms: [ArmResult] { self.goal.dropFirst().filter { $0.finding == .unknown } }
}
