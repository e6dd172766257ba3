extension FlagPatch {
    /// Validates the patch and returns `flag` with the patch applied.
    ///
    /// Only the patched fields and those that depend on them are validated, so a rollout change
    /// stays cheap on a flag with large values. This method does not record the author or check
    /// status transitions.
    public func applied(to flag: Flag) throws(FlagsError) -> Flag {
        try self.applied(to: flag, at: EvaluationLevel.newest)
    }

    /// Applies the patch like `applied(to:)`, with only the operators of an evaluation level.
    package func applied(to flag: Flag, at level: UInt32) throws(FlagsError) -> Flag {
        try self.check()
        var patched = flag
        self.fill(&patched.definition)
        try self.checkTogether(patched, at: level)
        return patched
    }

    /// Sets the patch's fields, unchecked.
    package func fill(_ definition: inout FlagDefinition) {
        for field in self.fields.inOrder { definition.take(field, from: self.values) }
        if self.fields.contains(.tags) {
            definition.labels.tags = FlagLabels.inOrder(definition.labels.tags)
        }
    }

    /// Checks each field by itself.
    private func check() throws(FlagsError) {
        try Command.checkReason(self.reason)
        if let name = self.name { try Flag.checkName(name) }
        if let description = self.description { try Flag.checkDescription(description) }
        if let plans = self.plans { try Flag.checkAudience(plans, .plans) }
        if let roles = self.roles { try Flag.checkAudience(roles, .roles) }
        if let companies = self.companies { try Flag.checkAudience(companies, .companies) }
        if let regions = self.regions { try Flag.checkAudience(regions, .regions) }
        if let variations = self.variations { try Flag.checkVariations(variations) }
        try self.values.check(self.fields)
    }

    /// Checks fields that the patch names against fields that it may not name.
    private func checkTogether(_ patched: Flag, at level: UInt32) throws(FlagsError) {
        if self.start != nil || self.end != nil {
            try Flag.checkWindow(start: patched.start, end: patched.end)
        }
        if self.variations != nil || self.onVariation != nil || self.offVariation != nil {
            try Flag.checkServed(
                on: patched.onVariation,
                off: patched.offVariation,
                of: patched.variations
            )
        }
        if self.variations != nil || self.schema != nil {
            try FlagLabels.check(schema: patched.labels.schema, patched.variations)
        }
        if !self.fields.isDisjoint(with: FlagDefinition.typeFields) {
            try patched.definition.checkNumberType()
        }
        try self.checkTargeting(patched, at: level)
        if self.mayGrow {
            try FlagSize.check(
                patched.variations,
                patched.audience,
                patched.labels,
                patched.targeting
            )
        }
    }

    /// Checks the targeting that the patch names, or all of it when the variations change under it.
    private func checkTargeting(_ patched: Flag, at level: UInt32) throws(FlagsError) {
        if self.variations != nil {
            let targeting = patched.targeting
            guard !targeting.isEmpty else { return }
            return try targeting.validate(of: patched.key, patched.variations, at: level)
        }
        if let prerequisites = self.prerequisites {
            try Targeting.check(prerequisites: prerequisites, of: patched.key)
        }
        if let targets = self.targets {
            try Targeting.check(targets: targets, patched.variations)
        }
        if let rules = self.rules {
            try Targeting.check(rules: rules, patched.variations, at: level)
        }
        if let weights = self.weights {
            try Targeting.check(weights: weights, patched.variations)
        }
    }

    /// Whether it names a part that counts for the flag's size.
    private var mayGrow: Bool { !self.fields.isDisjoint(with: FlagSize.fields) }
}

extension FlagPatch.Bound {
    /// The timestamp, or `nil` if the bound is removed.
    public var moment: Timestamp? {
        switch self {
        case .none: nil
        case .at(let moment): moment
        }
    }
}
