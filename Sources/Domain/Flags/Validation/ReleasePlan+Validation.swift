extension ReleasePlan {
    /// Checks that the plan has valid guardrails and 1 to 100 valid steps.
    ///
    /// Each step needs a valid audience, and a hold time and approval count within the limits.
    public func validate() throws(FlagsError) {
        guard !self.steps.isEmpty else {
            throw FlagsError(.invalidPlan, .noSteps)
        }
        try TextRules.checkCount(self.steps.count, .steps, max: FlagsLimits.releaseStepsMax)
        try Guardrail.validate(self.guardrails)
        if !self.hours.isEmpty { _ = try WorkingHours(text: self.hours) }
        guard self.utcOffsets.count <= FlagsLimits.utcOffsetsMax,
            self.utcOffsets.allSatisfy({ $0.minutes.magnitude <= 24 * 60 })
        else { throw FlagsError(.invalidPlan, .invalidOffsets) }
        for index in self.steps.indices {
            do {
                try self.steps[index].validate()
            } catch {
                throw FlagsError(
                    error.code,
                    .inStep(index + 1, error.phrase),
                    member: "steps[\(index)]"
                )
            }
        }
    }

    /// Human-readable warnings about steps that are valid but may be mistakes.
    public var warnings: [String] { self.warningPhrases.map(\.english) }

    /// The warnings, for any language.
    package var warningPhrases: [Phrase] {
        var warnings: [Phrase] = []
        var greatest: RolloutPercentage?
        for index in self.steps.indices {
            let step = self.steps[index]
            if let rollout = step.rollout {
                if let greatest, rollout < greatest {
                    warnings.append(.stepShrinks(index + 1, rollout, greatest))
                }
                greatest = max(rollout, greatest ?? .none)
            }
            if step == ReleaseStep(), self.guardrails.isEmpty {
                warnings.append(.emptyStep(index + 1))
            }
        }
        return warnings
    }
}

extension ReleaseStep {
    fileprivate func validate() throws(FlagsError) {
        guard self.holdMilliseconds >= 0,
            self.holdMilliseconds <= FlagsLimits.holdMillisecondsMax
        else {
            throw FlagsError(
                .invalidPlan,
                .holdOutOfRange(
                    self.holdMilliseconds,
                    HoldText.text(milliseconds: FlagsLimits.holdMillisecondsMax) ?? ""
                )
            )
        }
        try TextRules.checkCount(
            Int(self.approvals),
            .approvals,
            max: FlagsLimits.approvalsPerStepMax
        )
        if let audience = self.audience { try audience.validate() }
        try Flag.checkAudience(self.regions, .regions)
    }
}

extension Audience {
    /// `prefix` begins the names of the lists where they are members of a flag.
    func validate(_ prefix: String = "") throws(FlagsError) {
        try Self.check(self.plans, .plans, member: prefix + "plans")
        try Self.check(self.roles, .roles, member: prefix + "roles")
        try Self.check(self.companies, .companies, member: prefix + "companies")
        try Self.check(self.regions, .regions, member: prefix + "regions")
    }

    private static func check(
        _ entries: [String],
        _ what: @autoclosure () -> Phrase,
        member: @autoclosure () -> String
    ) throws(FlagsError) {
        try FlagsError.checking(member()) { () throws(FlagsError) in
            try Flag.checkAudience(entries, what())
        }
    }
}
