extension Clause {
    /// Requires an operator of the level, an attribute, and values that the operator can compare with.
    ///
    /// Whether a regular expression compiles is not asked: that must not decide what a replicated
    /// command does.
    func validate(at level: UInt32) throws(FlagsError) {
        guard self.comparison.isKnown, self.comparison.level <= level else {
            let known = ClauseOperator.known.filter { $0.level <= level }
            throw FlagsError(
                .invalidTargeting,
                .noOperator(
                    TextRules.abridged(self.comparison.rawValue),
                    known.map(\.rawValue).joined(separator: ", ")
                )
            )
        }
        guard !self.isLenient || self.comparison.canBeLenient else {
            throw FlagsError(.invalidTargeting, .operatorNotLenient(self.comparison))
        }
        try self.checkAttribute()
        try TextRules.checkCount(
            self.values.count,
            .clauseValues,
            max: self.comparison == .position
                ? FlagsLimits.rangesPerClauseMax : FlagsLimits.valuesPerClauseMax
        )
        guard self.values.isEmpty == (self.comparison == .exists) else {
            throw FlagsError(
                .invalidTargeting,
                self.comparison == .exists
                    ? .existsWithValues
                    : .operatorWithoutValues(self.comparison)
            )
        }
        for index in self.values.indices { try self.check(self.values[index]) }
    }

    private func checkAttribute() throws(FlagsError) {
        guard self.attribute.isEmpty == (self.comparison == .segment) else {
            throw FlagsError(
                .invalidTargeting,
                self.comparison == .segment
                    ? .segmentWithAttribute
                    : .clauseWithoutAttribute
            )
        }
        try TextRules.checkText(
            self.attribute,
            .clauseAttribute,
            bytesMax: FlagsLimits.attributeNameBytesMax
        )
        guard self.attribute.utf8.first == UInt8(ascii: "/") else { return }
        var depth = 0
        var isAfterTilde = false
        for byte in self.attribute.utf8 {
            if byte == UInt8(ascii: "/") { depth += 1 }
            if isAfterTilde, byte != UInt8(ascii: "0"), byte != UInt8(ascii: "1") { break }
            isAfterTilde = byte == UInt8(ascii: "~")
        }
        guard !isAfterTilde else {
            throw FlagsError(.invalidTargeting, .strayTilde(TextRules.abridged(self.attribute)))
        }
        try TextRules.checkCount(depth, .pathParts, max: FlagsLimits.attributePathDepthMax)
    }

    private func check(_ value: Value) throws(FlagsError) {
        switch self.comparison {
        case .isIn:
            switch value {
            case .bool: return
            case .number(let number) where number.isFinite: return
            case .string: try self.checkText(value)
            default: throw self.wrong(value, .scalars)
            }
        case .startsWith, .endsWith, .contains:
            try self.checkText(self.leniency?.converted(value) ?? value)
        case .matches:
            try self.checkText(value, bytesMax: FlagsLimits.patternBytesMax)
        case .numberEqual, .numberLess, .numberLessOrEqual, .numberGreater,
            .numberGreaterOrEqual:
            guard case .number(let number) = value, number.isFinite else {
                throw self.wrong(value, .finiteNumbers)
            }
        case .before, .after:
            try self.checkMoment(value)
        case .versionEqual, .versionLess, .versionLessOrEqual, .versionGreater,
            .versionGreaterOrEqual:
            guard try self.isVersion(value) else {
                throw self.wrong(value, .versions)
            }
        case .inNetwork:
            guard Network(try self.checkText(value)) != nil else {
                throw self.wrong(value, .networks)
            }
        case .segment:
            guard case .string(let key) = value else { throw self.wrong(value, .segmentKeyList) }
            try TextRules.checkIdentifier(key, .keyOfSegment)
        case .position:
            try PositionRange.validate(value)
        default:
            try self.checkText(value)
        }
    }

    private func isVersion(_ value: Value) throws(FlagsError) -> Bool {
        guard let leniency = self.leniency else {
            return SemanticVersion(try self.checkText(value)) != nil
        }
        guard case .string(let text) = leniency.converted(value) else { return false }
        return SemanticVersion(text, bytesMax: self.leniency.versionBytesMax) != nil
    }

    @discardableResult
    private func checkText(
        _ value: Value,
        bytesMax: Int = FlagsLimits.clauseTextBytesMax
    ) throws(FlagsError) -> String {
        guard case .string(let text) = value else { throw self.wrong(value, .texts) }
        try TextRules.checkText(text, .clauseValue, bytesMax: bytesMax)
        return text
    }

    private func checkMoment(_ value: Value) throws(FlagsError) {
        switch value {
        case .string(let text):
            _ = try Timestamp(parsing: text)
        case .number(let number):
            guard let milliseconds = Int64(exactly: number),
                milliseconds >= FlagsLimits.timestampMin.milliseconds,
                milliseconds <= FlagsLimits.timestampMax.milliseconds
            else { throw self.wrong(value, .wholeMilliseconds) }
        default:
            throw self.wrong(value, .times)
        }
    }

    private func wrong(_ value: Value, _ expected: Phrase) -> FlagsError {
        let phrase: Phrase =
            switch value {
            case .number(let number): .wrongOperand(self.comparison, expected, number)
            case .string(let text):
                .wrongTextOperand(self.comparison, expected, TextRules.abridged(text))
            default: .wrongOperand(self.comparison, expected, value.kindInWords)
            }
        return FlagsError(.invalidTargeting, phrase)
    }

    /// About the bytes that it takes on the wire.
    package var sizeInBytes: Int {
        self.values.reduce(self.attribute.utf8.count + self.comparison.rawValue.utf8.count + 8) {
            $0 + $1.sizeInBytes
        }
    }
}

extension [Clause] {
    /// Requires at most so many clauses, each valid.
    func validate(at level: UInt32) throws(FlagsError) {
        try TextRules.checkCount(self.count, .ruleClauses, max: FlagsLimits.clausesPerRuleMax)
        for index in self.indices {
            do {
                try self[index].validate(at: level)
            } catch {
                throw FlagsError(
                    error.code,
                    .inClause(index + 1, error.phrase),
                    member: "clauses[\(index)]"
                )
            }
        }
    }
}

extension [[Clause]] {
    /// Requires at most so many regular expressions: each takes memory in every node and SDK.
    func checkPatternCount() throws(FlagsError) {
        var count = 0
        for clauses in self {
            for clause in clauses where clause.comparison == .matches {
                count += clause.values.count
            }
        }
        try TextRules.checkCount(count, .regularExpressions, max: FlagsLimits.patternsMax)
    }
}
