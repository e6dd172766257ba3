/// The conversion that a lenient clause applies before it compares.
enum Leniency: Sendable {
    /// Numbers and Booleans become their text.
    case text
    /// A decimal text becomes its number.
    case number
    /// A version such as `v2` or the number 2.1 gets its full form.
    case version

    /// `nil` for an operator without a conversion.
    init?(_ comparison: ClauseOperator) {
        switch comparison {
        case .isIn, .startsWith, .endsWith, .contains, .matches: self = .text
        case .numberEqual, .numberLess, .numberLessOrEqual, .numberGreater, .numberGreaterOrEqual:
            self = .number
        case .versionEqual, .versionLess, .versionLessOrEqual, .versionGreater,
            .versionGreaterOrEqual:
            self = .version
        default: return nil
        }
    }

    /// Converts an attribute, or each element of a list.
    func converted(attribute: Value) -> Value {
        guard case .array(let elements) = attribute else { return self.converted(attribute) }
        return .array(elements.map { self.converted($0) })
    }

    /// Converts one value, or returns it if it has no conversion.
    func converted(_ value: Value) -> Value {
        switch (self, value) {
        case (.text, .bool), (.text, .number): value.scalarText.map { .string($0) } ?? value
        case (.number, .string(let text)): Self.number(text).map { .number($0) } ?? value
        case (.version, .string(let text)): Self.version(text)
        case (.version, .number): value.scalarText.map { Self.version($0) } ?? value
        default: value
        }
    }

    private static func number(_ text: String) -> Double? {
        // `Double` also reads hexadecimal numbers, infinity and NaN, which all have other letters.
        guard text.utf8.count <= FlagsLimits.numberTextBytesMax,
            text.utf8.allSatisfy({ "0123456789+-.eE".utf8.contains($0) })
        else { return nil }
        return Double(text)
    }

    /// Null for a text above the size limit, which does not apply to the result.
    private static func version(_ text: String) -> Value {
        guard text.utf8.count <= FlagsLimits.versionBytesMax else { return .null }
        let hasPrefix = text.utf8.first.map { $0 | 0x20 } == UInt8(ascii: "v")
        let bare = text.utf8.dropFirst(hasPrefix ? 1 : 0)
        let core = bare.prefix { $0 != UInt8(ascii: "-") && $0 != UInt8(ascii: "+") }
        let missing = max(0, 2 - core.count { $0 == UInt8(ascii: ".") })
        guard hasPrefix || missing > 0 else { return .string(text) }
        return .string(
            String(decoding: core, as: UTF8.self) + String(repeating: ".0", count: missing)
                + String(decoding: bare[core.endIndex...], as: UTF8.self)
        )
    }
}

extension ClauseOperator {
    /// Whether a clause with this operator can be lenient.
    package var canBeLenient: Bool { Leniency(self) != nil }
}

extension Clause {
    var leniency: Leniency? { self.isLenient ? Leniency(self.comparison) : nil }

    /// The clause with its values as they are compared.
    ///
    /// Patterns and numbers are never converted.
    var converted: Clause {
        guard let leniency = self.leniency, leniency != .number, self.comparison != .matches else {
            return self
        }
        var clause = self
        clause.values = self.values.map { leniency.converted($0) }
        return clause
    }

    /// The value of the attribute as it is compared.
    func converted(attribute: Value) -> Value {
        self.leniency?.converted(attribute: attribute) ?? attribute
    }
}

extension Leniency? {
    /// The size limit of a version after the conversion, which can add a minor and a patch number.
    var versionBytesMax: Int { FlagsLimits.versionBytesMax + (self == nil ? 0 : 4) }
}
