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
        try TextRules.checkText(plan.hypothesis, "the hypothesis", bytesMax: 1_000)
        try TextRules.checkIdentifier(plan.unit, "the unit")
        try TextRules.checkCount(plan.variations.count, "variations", max: ExperimentLimits.armsMax)
        try Targeting.check(weights: plan.variations, flag.variations)
        try require(
            plan.variations.count > 1 && plan.variations.allSatisfy { $0.weight > 0 }
                && Set(plan.variations.map(\.variation)).count == plan.variations.count,
            "an experiment needs at least two different variations, each with a weight above 0"
        )
        try require(
            plan.share != RolloutPercentage.none,
            "the share of an experiment must be above 0 %"
        )
        try require(plan.goal != nil, "an experiment needs a goal metric")
        try plan.goal?.validate()
        try Guardrail.validate(plan.guardrails)
        try require(
            (0.0001...0.2).contains(plan.significanceLevel),
            "alpha must be from 0.0001 to 0.2"
        )
        try TextRules.checkCount(
            Int(clamping: plan.plannedUnits),
            "planned units",
            max: ExperimentLimits.unitsMax
        )
        try TextRules.checkCount(Int(plan.daysMin), "days", max: 366)
        try require(
            plan.group.isEmpty || plan.group != plan.holdout,
            "the group and the holdout must be different flags"
        )
        if let bandit = plan.bandit { try plan.check(bandit) }
        return plan
    }

    private func check(_ bandit: BanditPlan) throws(FlagsError) {
        try require(
            (1...30 * 86_400).contains(bandit.periodSeconds),
            "the period of a bandit must be from 1 second to 30 days"
        )
        try require(
            bandit.floor >= 0.01 && bandit.floor * Double(self.variations.count) < 1,
            "the floor of a bandit must be at least 1 %, and below an equal share"
        )
        try require(
            self.goal?.covariate.isEmpty == true && self.goal?.readsAllUnits == false,
            "the goal of a bandit cannot have a covariate or a quantile"
        )
        // Every period would be a new test, with a new chance of a false alarm.
        try require(
            self.guardrails.allSatisfy { $0.threshold != nil },
            "the guardrails of a bandit need thresholds"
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
        try TextRules.checkCount(
            guardrails.count,
            "guardrails",
            max: ExperimentLimits.guardrailsMax
        )
        for (index, guardrail) in guardrails.enumerated() {
            try FlagsError.checking("guardrails[\(index)]") { () throws(FlagsError) in
                try guardrail.validate()
            }
        }
    }

    /// Checks that its parts fit together.
    package func validate() throws(FlagsError) {
        try require(
            (self.metric == nil) != self.query.isEmpty,
            "a guardrail needs either a metric or a query"
        )
        try TextRules.checkText(self.query, "the query", bytesMax: 1_000)
        try self.metric?.validate()
        try require(
            self.metric?.readsAllUnits != true,
            "a guardrail cannot use a quantile: use a cap, or a Prometheus query"
        )
        try require(
            self.metric != nil || self.threshold != nil,
            "a guardrail with a query needs a threshold"
        )
        try require(
            self.threshold == nil || self.margin == nil,
            "a guardrail has a threshold or a margin, not both"
        )
        try require(
            abs(self.threshold ?? 0) <= ExperimentLimits.valueMax,
            "the threshold is too large"
        )
        try require(
            self.margin.map { $0 > 0 && $0 <= ExperimentLimits.valueMax } ?? !self.relative,
            "the margin must be a positive number"
        )
        guard self.metric?.aggregation == .share || self.metric == .errorRate, !self.relative,
            let limit = self.threshold ?? self.margin
        else { return }
        try require(
            limit > 0 && limit < 1,
            "the limit of a share or an error rate must be above 0% and below 100% (in JSON, between 0 and 1)"
        )
    }
}

extension FlagMetric {
    /// Whether its result needs the values of all units, and not only their sums.
    package var readsAllUnits: Bool { self.quantile != nil || self.capQuantile != nil }

    /// Checks that its parts fit together.
    package func validate() throws(FlagsError) {
        for name in [self.event] + [self.per, self.covariate].filter({ !$0.isEmpty }) {
            try TextRules.checkIdentifier(name, "the event")
        }
        try require(
            (self.aggregation == .rate) != self.per.isEmpty,
            "a rate needs an event to divide by, and other metrics have none"
        )
        try require(
            self.covariate.isEmpty || !self.isRatio && self.quantile == nil,
            "means, rates and quantiles cannot have a covariate"
        )
        try require(
            self.covariate != self.event && BuiltInEvent(rawValue: self.covariate) == nil,
            "a covariate must be a separate event with a value from before the experiment"
        )
        let isCapped = self.cap != nil || self.capQuantile != nil
        try require(
            !isCapped || self.aggregation != .share && self.quantile == nil,
            "shares and quantiles cannot have a cap"
        )
        try require(
            self.capQuantile == nil || !self.isRatio,
            "the cap of a mean or a rate must be a number"
        )
        try require(
            (0.001...ExperimentLimits.valueMax).contains(self.cap ?? 1),
            "the cap must be a positive number"
        )
        try require(self.quantile == nil || self.aggregation != .share, "a share has no quantiles")
        for level in [self.quantile, self.capQuantile] {
            try require(
                (0.001...0.999).contains(level ?? 0.5),
                "a quantile must be from 0.001 to 0.999"
            )
        }
    }
}

private func require(_ condition: Bool, _ message: String) throws(FlagsError) {
    if !condition { throw FlagsError(.invalidPlan, message) }
}
