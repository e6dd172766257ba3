/// The checks that a definition and a patch share; `variations` are those of the flag.
extension Targeting {
    static func check(rules: [Rule], _ variations: [Variation], at level: UInt32) throws(FlagsError)
    {
        try TextRules.checkCount(rules.count, .rules, max: FlagsLimits.rulesPerFlagMax)
        try rules.map(\.clauses).checkPatternCount()
        var ids: Set<String> = []
        for index in rules.indices {
            let rule = rules[index]
            try FlagsError.checking("rules[\(index)]") { () throws(FlagsError) in
                try TextRules.checkIdentifier(rule.id, .ruleID(index + 1))
            }
            guard ids.insert(rule.id).inserted else {
                throw FlagsError(
                    .invalidTargeting,
                    .duplicateRuleID(TextRules.abridged(rule.id)),
                    member: "rules[\(index)]"
                )
            }
            do {
                try Flag.checkDescription(rule.description)
                try rule.clauses.validate(at: level)
                try Self.check(rule.serve, variations)
            } catch {
                throw FlagsError(
                    error.code,
                    .inNamedRule(TextRules.abridged(rule.id), error.phrase),
                    member: error.member
                ).within("rules[\(index)]")
            }
        }
    }

    private static func check(_ serve: Serve, _ variations: [Variation]) throws(FlagsError) {
        switch serve {
        case .variation(let name):
            try Flag.checkHas(name, variations) { .toServe }
        case .split(let split):
            guard !split.weights.isEmpty else {
                throw FlagsError(.invalidTargeting, .splitWithoutWeights)
            }
            try Self.check(weights: split.weights, variations)
            try split.hashing.validate(as: "serve")
            try TextRules.checkText(
                split.bucketBy,
                .bucketAttribute,
                bytesMax: FlagsLimits.attributeNameBytesMax
            )
        }
    }

    static func check(
        weights: [WeightedVariation],
        _ variations: [Variation]
    ) throws(FlagsError) {
        guard !weights.isEmpty else { return }
        try TextRules.checkCount(weights.count, .weights, max: FlagsLimits.variationsMax)
        var sum: UInt64 = 0
        for index in weights.indices {
            let name = weights[index].variation
            try Flag.checkHas(name, variations) { .toGiveWeight }
            for earlier in 0..<index where weights[earlier].variation == name {
                throw FlagsError(.invalidTargeting, .duplicateWeight(TextRules.abridged(name)))
            }
            sum += UInt64(weights[index].weight)
        }
        guard sum == UInt64(WeightedVariation.total) else {
            throw FlagsError(.invalidTargeting, .wrongWeightSum(Self.percent(sum)))
        }
    }

    private static func percent(_ thousandths: UInt64) -> String {
        var text = String(thousandths / 1_000)
        var digits = String(thousandths % 1_000 + 1_000).dropFirst()
        while digits.last == "0" { digits.removeLast() }
        if !digits.isEmpty { text += ".\(digits)" }
        return text
    }

    static func check(targets: [Target], _ variations: [Variation]) throws(FlagsError) {
        try TextRules.checkCount(targets.count, .targets, max: FlagsLimits.targetsPerFlagMax)
        for target in targets {
            try Flag.checkHas(target.variation, variations) { .toGiveToTargets }
            try TextRules.checkText(
                target.attribute,
                .targetAttribute,
                bytesMax: FlagsLimits.attributeNameBytesMax
            )
            try TextRules.checkCount(
                target.values.count,
                .targetValues,
                max: FlagsLimits.valuesPerTargetMax
            )
            try TextRules.checkEntries(
                target.values,
                .targetsOf(TextRules.abridged(target.variation)),
                bytesMax: FlagsLimits.unitBytesMax
            )
        }
    }

    static func check(
        prerequisites: [Prerequisite],
        of key: FlagKey
    ) throws(FlagsError) {
        try TextRules.checkCount(
            prerequisites.count,
            .prerequisites,
            max: FlagsLimits.prerequisitesPerFlagMax
        )
        for index in prerequisites.indices {
            let other = prerequisites[index]
            try other.flag.validate()
            guard other.flag != key else {
                throw FlagsError(.circularDependency, .ownPrerequisite(key))
            }
            for earlier in 0..<index where prerequisites[earlier].flag == other.flag {
                throw FlagsError(.invalidTargeting, .duplicatePrerequisite(other.flag))
            }
            guard !other.variations.isEmpty else {
                throw FlagsError(.invalidTargeting, .prerequisiteWithoutVariations(other.flag))
            }
            try TextRules.checkCount(
                other.variations.count,
                .prerequisiteVariations,
                max: FlagsLimits.variationsMax
            )
            for name in other.variations { try Flag.checkVariationName(name) }
        }
    }

    /// Requires overrides that are sorted, one for each level and subject.
    static func check(overrides: [Override], _ variations: [Variation]) throws(FlagsError) {
        try TextRules.checkCount(overrides.count, .overrides, max: FlagsLimits.overridesPerFlagMax)
        for index in overrides.indices {
            try overrides[index].validate(variations)
            guard index == 0 || overrides[index - 1].precedes(overrides[index]) else {
                throw FlagsError(
                    .invalidTargeting,
                    "overrides must be sorted, one for each level and subject: "
                        + "\(overrides[index].place) is repeated or out of order"
                )
            }
        }
    }

    /// Checks every part against the flag's key and variations.
    func validate(of key: FlagKey, _ variations: [Variation], at level: UInt32) throws(FlagsError) {
        try FlagsError.checking("prerequisites") { () throws(FlagsError) in
            try Self.check(prerequisites: self.prerequisites, of: key)
        }
        try FlagsError.checking("overrides") { () throws(FlagsError) in
            try Self.check(overrides: self.overrides, variations)
        }
        try FlagsError.checking("targets") { () throws(FlagsError) in
            try Self.check(targets: self.targets, variations)
        }
        // Their errors name the rule.
        try Self.check(rules: self.rules, variations, at: level)
        try FlagsError.checking("weights") { () throws(FlagsError) in
            try Self.check(weights: self.weights, variations)
        }
    }
}

extension Override {
    /// Checks that the override has a valid subject and names a variation of `flag`.
    ///
    /// Plan, company and user overrides require a subject. Other levels must not have one.
    public func validate(in flag: Flag) throws(FlagsError) {
        try self.validate(flag.variations)
    }

    fileprivate func validate(_ variations: [Variation]) throws(FlagsError) {
        let needsSubject = self.level >= .plan
        guard self.subject.isEmpty != needsSubject else {
            throw FlagsError(
                .invalidTargeting,
                needsSubject
                    ? .overrideWithoutSubject(self.level.phrase)
                    : .overrideWithSubject(self.level.phrase, TextRules.abridged(self.subject))
            )
        }
        try TextRules.checkText(self.subject, .overrideSubject, bytesMax: FlagsLimits.unitBytesMax)
        try Flag.checkHas(self.variation, variations) { .toOverrideWith }
    }

    /// Returns whether this override sorts before `other` in a flag's list.
    public func precedes(_ other: Override) -> Bool {
        (self.level, self.subject) < (other.level, other.subject)
    }

    /// Where it stands, for people: `platform`, or `company acme`.
    var place: String {
        self.subject.isEmpty ? self.level.rawValue : "\(self.level.rawValue) \(self.subject)"
    }
}
