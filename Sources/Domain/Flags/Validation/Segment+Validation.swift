extension SegmentDefinition {
    /// Validates the segment's key, list sizes and rules.
    ///
    /// This method does not check whether referenced segments exist or form a cycle.
    public func validate() throws(FlagsError) { try self.validate(at: EvaluationLevel.newest) }

    /// Validates like `validate()`, with only the operators of an evaluation level.
    package func validate(at level: UInt32) throws(FlagsError) {
        try FlagsError.checking("key") { () throws(FlagsError) in
            try TextRules.checkIdentifier(self.key, .segmentKey)
        }
        try TextRules.checkDisplayName(self.name, .segmentName)
        try Flag.checkDescription(self.description)
        try TextRules.checkText(
            self.attribute,
            .segmentAttribute,
            bytesMax: FlagsLimits.attributeNameBytesMax
        )
        try FlagsError.checking("included") { () throws(FlagsError) in
            try Self.check(self.included, .includedEntries)
        }
        try FlagsError.checking("excluded") { () throws(FlagsError) in
            try Self.check(self.excluded, .excludedEntries)
        }
        try TextRules.checkCount(
            self.rules.count,
            .segmentRules,
            max: FlagsLimits.rulesPerSegmentMax
        )
        try self.rules.checkPatternCount()
        for index in self.rules.indices {
            guard !self.rules[index].isEmpty else {
                throw FlagsError(
                    .invalidTargeting,
                    .ruleWithoutClauses(index + 1),
                    member: "rules[\(index)]"
                )
            }
            do {
                try self.rules[index].validate(at: level)
            } catch {
                throw FlagsError(
                    error.code,
                    .inRule(index + 1, error.phrase),
                    member: error.member
                ).within("rules[\(index)]")
            }
        }
        guard self.sizeInBytes <= FlagsLimits.segmentBytesMax else {
            throw FlagsError(
                .limitExceeded,
                .segmentTooLarge(self.sizeInBytes, FlagsLimits.segmentBytesMax)
            )
        }
    }

    private static func check(
        _ entries: [String],
        _ what: @autoclosure () -> Phrase
    ) throws(FlagsError) {
        try TextRules.checkCount(entries.count, what(), max: FlagsLimits.segmentEntriesMax)
        try TextRules.checkEntries(entries, what(), bytesMax: FlagsLimits.unitBytesMax)
    }

    package var sizeInBytes: Int {
        var size = 0
        for entry in self.included { size += entry.utf8.count + 3 }
        for entry in self.excluded { size += entry.utf8.count + 3 }
        for rule in self.rules {
            for clause in rule { size += clause.sizeInBytes }
        }
        return size
    }
}
