extension FlagDefinition {
    /// Validates a new flag's definition and returns it with defaults filled in.
    ///
    /// Tags and overrides are sorted in the result. The status must be draft or active.
    public func validated() throws(FlagsError) -> FlagDefinition {
        try self.validated(at: EvaluationLevel.newest)
    }

    /// Validates like `validated()`, with only the operators of an evaluation level.
    package func validated(at level: UInt32) throws(FlagsError) -> FlagDefinition {
        guard self.status == .draft || self.status == .active else {
            throw FlagsError(.invalidStatus, .invalidFirstStatus(self.status.phrase))
        }
        return try self.validatedInAnyStatus(at: level)
    }

    /// Validates like `validated()`, but accepts any status, for updates of an existing flag.
    public func validatedInAnyStatus() throws(FlagsError) -> FlagDefinition {
        try self.validatedInAnyStatus(at: EvaluationLevel.newest)
    }

    /// Validates like `validatedInAnyStatus()`, with only the operators of an evaluation level.
    package func validatedInAnyStatus(at level: UInt32) throws(FlagsError) -> FlagDefinition {
        try FlagsError.checking("key") { () throws(FlagsError) in try self.key.validate() }
        try FlagsError.checking("name") { () throws(FlagsError) in try Flag.checkName(self.name) }
        try FlagsError.checking("description") { () throws(FlagsError) in
            try Flag.checkDescription(self.description)
        }
        try FlagsError.checking("end_date") { () throws(FlagsError) in
            try Flag.checkWindow(start: self.start, end: self.end)
        }
        try self.audience.validate("target_")
        try FlagsError.checking("salt") { () throws(FlagsError) in
            try TextRules.checkText(self.salt, .theSalt, bytesMax: FlagsLimits.saltBytesMax)
        }
        try FlagsError.checking("bucket_by") { () throws(FlagsError) in
            try TextRules.checkText(
                self.bucketBy,
                .bucketAttribute,
                bytesMax: FlagsLimits.attributeNameBytesMax
            )
        }
        try self.check(Self.allFields)
        let complete = self.completed()
        try complete.checkVariations()
        try complete.targeting.validate(of: complete.key, complete.variations, at: level)
        try FlagSize.check(
            complete.variations,
            complete.audience,
            complete.labels,
            complete.targeting
        )
        return complete
    }

    private static let allFields = FieldSet(FlagDefinition.fields)

    /// Checks the named fields of a new flag or of a patch, each by itself.
    func check(_ fields: FieldSet<Flag.Field>) throws(FlagsError) {
        try self.labels.check(fields)
        let targeting = self.targeting
        try targeting.hashing.validate(as: "hashing")
        try targeting.weightsHashing.validate(as: "weights_hashing")
    }

    private func checkVariations() throws(FlagsError) {
        try FlagsError.checking("variations") { () throws(FlagsError) in
            try Flag.checkVariations(self.variations)
        }
        try Flag.checkServed(on: self.onVariation, off: self.offVariation, of: self.variations)
        try FlagsError.checking("number_type") { () throws(FlagsError) in
            try self.checkNumberType()
        }
        try FlagsError.checking("schema") { () throws(FlagsError) in
            try FlagLabels.check(schema: self.labels.schema, self.variations)
        }
    }

    /// The variations of a flag that states none.
    package static let defaultVariations = [
        Variation(name: "on", value: .bool(true)), Variation(name: "off", value: .bool(false)),
    ]

    /// The definition with the defaults of its empty members.
    package func completed() -> FlagDefinition {
        var complete = self
        if complete.variations.isEmpty { complete.variations = Self.defaultVariations }
        if complete.onVariation.isEmpty {
            complete.onVariation = complete.variations.first?.name ?? ""
        }
        if complete.offVariation.isEmpty {
            complete.offVariation = complete.variations.last?.name ?? ""
        }
        if complete.salt.isEmpty { complete.salt = complete.key.rawValue }
        if complete.bucketBy.isEmpty { complete.bucketBy = Flag.targetingKeyName }
        complete.labels.tags = FlagLabels.inOrder(complete.labels.tags)
        if complete.targeting.overrides.count <= FlagsLimits.overridesPerFlagMax {
            complete.targeting.overrides.sort { $0.precedes($1) }
        }
        return complete
    }
}

extension FlagKey {
    /// Checks that the key has 1 to 128 characters from `a-z A-Z 0-9 . _ -`.
    public func validate() throws(FlagsError) {
        try TextRules.checkName(
            self.rawValue,
            .flagKey,
            .identifier,
            bytesMax: FlagsLimits.keyBytesMax
        )
    }
}
