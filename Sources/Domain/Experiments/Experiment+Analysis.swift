package import FlagStore
package import Flags
internal import Statistics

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
        let age = (self.stoppedAt ?? now).milliseconds(since: self.phaseStartedAt)
        var result = ExperimentResult(
            recommendation: .keepMeasuring,
            goal: [],
            guardrails: GuardrailAnalysis(
                experiment: self,
                summary: data.summary,
                signals: signals,
                ageMilliseconds: age
            )
            .results(),
            quality: DataQuality(self, data, now: now)
        )
        // The step that completes a release has nothing to compare, and often lasts only a moment.
        if !self.isRunning, self.decisions.last?.cause == .passed,
            self.plan.variations[0].weight == 0,
            let compared = self.decisions.last(where: {
                $0.cause == .passed && $0.evidence.contains { $0.controlUnits > 0 }
            })
        {
            result.guardrails = result.guardrails.map { current in
                guard ![.passed, .predicted, .breached].contains(current.status) else {
                    return current
                }
                return compared.evidence.first { $0.guardrail == current.guardrail } ?? current
            }
        }
        // A breach that stopped or paused it stays visible after its minute has passed.
        for decision in self.decisions
        where decision.phase == self.phase && decision.cause == .breach && decision.action != .warn
            && decision.company.isEmpty
        {
            result.guardrails = result.guardrails.map { current in
                decision.evidence.first { $0.guardrail == current.guardrail } ?? current
            }
        }
        result.secondaryGoals = zip(self.plan.secondaryGoals, data.attribution?.secondarySums ?? [])
            .map {
                MetricResult(
                    metric: $0,
                    arms: GoalAnalysis(plan: self.plan, goal: $0, sums: $1).uncorrected()
                )
            }.corrected(as: self.plan)
        guard let goal = self.plan.goal else { return self.concluded(result, data, now: now) }
        guard self.plan.bandit == nil else {
            (result.goal, result.provisional) = Bandit.results(
                self,
                goal: goal,
                data,
                now: self.stoppedAt ?? now
            )
            return self.concluded(result, data, now: now)
        }
        // A decision rests only on units whose window has ended. The others favor the variation with quick outcomes.
        let elapsed = self.seconds(
            until: (self.stoppedAt ?? now).advanced(by: -self.plan.windowMilliseconds)
        )
        let open = data.attribution?.goalSums(in: Int(elapsed)..<Int.max) ?? []
        result.quality.openUnits = open.reduce(0) { $0 + UInt64($1.units) }
        func analysis(of cohorts: Range<Int>, isProvisional: Bool) -> ExperimentResult {
            let analysis = GoalAnalysis(plan: self.plan, goal: goal, data: data, cohorts: cohorts)
            var figures = result
            (figures.goal, figures.cap) = (analysis.results(), analysis.cap)
            figures.provisional = isProvisional
            return self.concluded(figures, data, cohorts: cohorts, now: now)
        }
        if result.quality.openUnits > 0, elapsed > 0 {
            let closed = analysis(of: 0..<Int(elapsed), isProvisional: false)
            // Units with an open window would hide that outcomes after the window explain a lead.
            if [.ship, .keepControl, .inconclusive].contains(closed.recommendation)
                || closed.biases.contains(Bias(cause: .outcomesAfterWindow))
            {
                return closed
            }
        }
        return analysis(of: 0..<Int.max, isProvisional: result.quality.openUnits > 0)
    }

    /// Adds the leader, the biases and the recommendation.
    func concluded(
        _ figures: ExperimentResult,
        _ data: PhaseData,
        cohorts: Range<Int> = 0..<Int.max,
        now: Timestamp
    ) -> ExperimentResult {
        var result = figures
        let leader =
            self.plan.bandit == nil
            ? result.goal.filter { $0.finding == .better }.max {
                abs($0.difference?.estimate ?? 0) < abs($1.difference?.estimate ?? 0)
            } : result.goal.first { $0.chanceToWin ?? 0 > 0.95 }
        result.leader = result.isComparable ? leader?.variation ?? "" : ""
        result.biases = BiasAnalysis(self, result, data, cohorts: cohorts).biases()
        result.recommendation = self.recommendation(result, data, now: now)
        return result
    }

    /// Whether it has units, and none of them has an outcome of the goal in any period of a bandit.
    private func lacksOutcomes(_ data: PhaseData) -> Bool {
        guard let sums = self.plan.goal.map(data.summary.sums) else { return false }
        // Without a window, each period of a bandit starts without units.
        let earlier = self.plan.bandit == nil ? [] : self.checkpoints.flatMap(\.goal)
        return sums.allSatisfy { $0.nonzeroUnits == 0 } && earlier.allSatisfy { $0.value ?? 0 == 0 }
            && (sums.contains { $0.units > 0 } || !earlier.isEmpty)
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
        if self.isRelease, isSafe, result.biases.isEmpty { return .ship }
        let isFinal = !result.provisional && result.biases.isEmpty
        if self.plan.bandit != nil, self.lacksOutcomes(data) { return .noOutcomes }
        // Its weights depend on its data, so a bandit makes no claim of significance.
        if self.plan.bandit != nil, !self.checkpoints.isEmpty {
            return result.leader.isEmpty || isFinal ? .keepMeasuring : .promising
        }
        if result.quality.units == 0, !self.plan.metrics.isEmpty { return .noExposures }
        guard self.plan.goal != nil, self.plan.bandit == nil else { return .keepMeasuring }
        if result.guardrails.contains(where: { $0.status == .breached }) {
            return .guardrailBreached
        }
        if self.lacksOutcomes(data) { return .noOutcomes }
        let isLongEnough = isFinal && self.days(at: now) >= self.plan.daysMin
        if !result.leader.isEmpty { return isLongEnough && isSafe ? .ship : .promising }
        guard isLongEnough else { return .keepMeasuring }
        if result.goal.dropFirst().allSatisfy({ $0.finding == .worse }) { return .keepControl }
        let isLargeEnough =
            self.plan.plannedUnits > 0 && result.measuredUnits >= self.plan.plannedUnits
        return isLargeEnough && result.uncomparedArms.isEmpty ? .inconclusive : .keepMeasuring
    }
}

extension ArmResult {
    /// For a mean, the units with an event; otherwise all units.
    package var unitsWithValue: UInt64 { self.units - min(self.units, self.unitsWithoutValue) }
}

extension ExperimentResult {
    /// The units that count toward the planned size: for a mean, those with a value.
    package var measuredUnits: UInt64 {
        self.goal.reduce(self.analyzedUnits) { $0 - min($0, $1.unitsWithoutValue) }
    }

    /// The units that the figures of the goal include.
    var analyzedUnits: UInt64 {
        self.quality.units
            - (self.provisional ? 0 : min(self.quality.units, self.quality.openUnits))
    }

    /// The variations that could not be compared with the control group.
    var uncomparedArms: [ArmResult] { self.goal.dropFirst().filter { $0.finding == .unknown } }
}
