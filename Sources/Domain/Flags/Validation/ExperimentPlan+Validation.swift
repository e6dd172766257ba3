extension ExperimentPlan {
    /// Checks the plan for `flag`, and fills in its variations, its unit and its share.
    package func validated(for flag: Flag) throws(FlagsError) -> ExperimentPlan {
        var plan = self
        if plan.unit.isEmpty { plan.unit = flag.bucketBy }
        if plan.share == nil { plan.share = .all }
        if plan.variations.isEmpty {
            let others = flag.variations.map(\.name).filter { $0 != flag.offVariation }
            plan.variations = WeightedVariation.equal([flag.offVariation] + others)
        }
        try TextRules.checkText(plan.hypothesis, .theHypothesis, bytesMax: 1_000)
        try TextRules.checkIdentifier(plan.unit, .theUnit)
        try TextRules.checkCount(plan.variations.count, .variations, max: ExperimentLimits.armsMax)
        try Targeting.check(weights: plan.variations, flag.variations)
        try require(
            plan.variations.count > 1 && plan.variations.allSatisfy { $0.weight > 0 }
                && Set(plan.variations.map(\.variation)).count == plan.variations.count,
            .tooFewArms
        )
        try require(plan.share != RolloutPercentage.none, .zeroShare)
        try require(plan.goal != nil, .noGoal)
        try plan.goal?.validate()
        try plan.checkSecondaryGoals()
        try Guardrail.validate(plan.guardrails)
        try require(!plan.guardrails.contains(where: \.offForCompany), .offForCompanyNeedsRelease)
        try require((0.0001...0.2).contains(plan.significanceLevel), .alphaOutOfRange)
        try TextRules.checkCount(
            Int(clamping: plan.plannedUnits),
            .plannedUnits,
            max: ExperimentLimits.engineUnitsMax
        )
        try TextRules.checkCount(Int(plan.daysMin), .days, max: 366)
        try require(plan.windowSeconds <= ExperimentLimits.windowSecondsMax, .windowOutOfRange)
        try require(plan.group.isEmpty || plan.group != plan.holdout, .groupIsHoldout)
        if let bandit = plan.bandit { try plan.check(bandit) }
        return plan
    }

    /// Sets the conversion window to a duration that a person gave.
    package mutating func setWindow(milliseconds: Int64) throws(FlagsError) {
        self.windowSeconds = UInt32(clamping: milliseconds / 1_000)
        try require(
            (1...ExperimentLimits.windowSecondsMax).contains(self.windowSeconds),
            .windowOutOfRange
        )
    }

    private func checkSecondaryGoals() throws(FlagsError) {
        guard !self.secondaryGoals.isEmpty else { return }
        let countMax = ExperimentLimits.secondaryGoalsMax
        try TextRules.checkCount(self.secondaryGoals.count, .secondaryGoals, max: countMax)
        for goal in self.secondaryGoals {
            try goal.validate()
            try require(!goal.readsAllUnits && self.bandit == nil, .unfitSecondaryGoal)
        }
        try TextRules.checkCount(
            self.events.count,
            .measuredEvents,
            max: ExperimentLimits.eventsMax
        )
    }

    private func check(_ bandit: BanditPlan) throws(FlagsError) {
        try require((1...30 * 86_400).contains(bandit.periodSeconds), .banditPeriodOutOfRange)
        try require(
            bandit.floor >= 0.01 && bandit.floor * Double(self.variations.count) < 1,
            .banditFloorOutOfRange
        )
        try require(
            self.goal?.covariate.isEmpty == true && self.goal?.readsAllUnits == false,
            .unfitBanditGoal
        )
        // Every period would be a new test, with a new chance of a false alarm.
        try require(
            self.guardrails.allSatisfy { $0.threshold != nil },
            .banditNeedsThresholds
        )
    }
}

extension WeightedVariation {
    /// Equal weights.
    ///
    /// The first variations get the remainder.
    package static func equal(_ variations: [String]) -> [WeightedVariation] {
        variations.enumerated().map { index, name in
            let (weight, rest) = Self.total.quotientAndRemainder(
                dividingBy: UInt32(variations.count)
            )
            return WeightedVariation(variation: name, weight: weight + (index < rest ? 1 : 0))
        }
    }
}

extension Guardrail {
    static func validate(_ guardrails: [Guardrail]) throws(FlagsError) {
        try TextRules.checkCount(guardrails.count, .guardrails, max: ExperimentLimits.guardrailsMax)
        for (index, guardrail) in guardrails.enumerated() {
            try FlagsError.checking("guardrails[\(index)]") { () throws(FlagsError) in
                try guardrail.validate()
            }
        }
    }

    /// Checks that its parts fit together.
    package func validate() throws(FlagsError) {
        try require((self.metric == nil) != self.query.isEmpty, .metricOrQuery)
        try TextRules.checkText(self.query, .theQuery, bytesMax: 1_000)
        try self.metric?.validate()
        try require(self.metric?.capQuantile == nil, .guardrailWithQuantile)
        try require(self.metric != nil || !self.offForCompany, .offForCompanyNeedsRelease)
        try require(self.metric != nil || self.threshold != nil, .queryWithoutThreshold)
        try require(self.threshold == nil || self.margin == nil, .thresholdOrMargin)
        try require(abs(self.threshold ?? 0) <= ExperimentLimits.valueMax, .thresholdTooLarge)
        try require(
            self.margin.map { $0 > 0 && $0 <= ExperimentLimits.valueMax } ?? !self.relative,
            .marginNotPositive
        )
        guard self.metric?.aggregation == .share || self.metric == .errorRate, !self.relative,
            self.metric?.savedName == nil, let limit = self.threshold ?? self.margin
        else { return }
        try require(limit > 0 && limit < 1, .shareLimitOutOfRange)
    }
}

extension FlagMetric {
    /// Whether its result needs the values of all units, and not only their sums.
    package var readsAllUnits: Bool { self.quantile != nil || self.capQuantile != nil }

    /// Checks that its parts fit together.
    package func validate() throws(FlagsError) {
        for name in [self.savedName ?? self.event]
            + [self.per, self.covariate].filter({ !$0.isEmpty })
        {
            try TextRules.checkIdentifier(name, .theEvent)
        }
        try require((self.aggregation == .rate) != self.per.isEmpty, .rateNeedsDivisor)
        try require(
            self.covariate.isEmpty || !self.isRatio && self.quantile == nil,
            .covariateNotAllowed
        )
        try require(
            self.covariate != self.event && BuiltInEvent(rawValue: self.covariate) == nil,
            .covariateNotSeparate
        )
        let isCapped = self.cap != nil || self.capQuantile != nil
        try require(!isCapped || self.aggregation != .share && self.quantile == nil, .capNotAllowed)
        try require(self.capQuantile == nil || !self.isRatio, .capNotANumber)
        try require((0.001...ExperimentLimits.valueMax).contains(self.cap ?? 1), .capNotPositive)
        try require(self.quantile == nil || self.aggregation != .share, .shareWithQuantile)
        for level in [self.quantile, self.capQuantile] {
            try require((0.001...0.999).contains(level ?? 0.5), .quantileOutOfRange)
        }
    }
}

private func require(_ condition: Bool, _ message: @autoclosure () -> Phrase) throws(FlagsError) {
    if !condition { throw FlagsError(.invalidPlan, message()) }
}
