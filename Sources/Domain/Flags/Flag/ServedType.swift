/// The type of a flag's values, as typed clients see it.
package enum ServedType: String, Sendable {
    case boolean, string, integer, float, object

    /// The types that `number_type` can name.
    package static let numbers: [ServedType] = [.integer, .float]

    /// The name of several values of this type.
    package var phrase: Phrase {
        switch self {
        case .boolean: .servedBooleans
        case .string: .servedStrings
        case .integer: .servedIntegers
        case .float: .servedFloats
        case .object: .servedObjects
        }
    }
}

extension FlagDefinition {
    /// The fields that decide `servedType`.
    package static let typeFields: FieldSet<Flag.Field> = [.variations, .numberType]

    /// The type in which clients receive the flag's values.
    package var servedType: ServedType {
        switch self.variations.first?.value.kind {
        case .bool, nil: return .boolean
        case .string: return .string
        case .object: return .object
        case .number:
            let isFloat =
                self.numberType.isEmpty
                ? self.variations.contains { $0.value.hasFraction }
                : self.numberType == ServedType.float.rawValue
            return isFloat ? .float : .integer
        }
    }

    /// The warning that typed clients stop accepting the values of a flag that was `before`.
    package func typeWarning(since before: FlagDefinition) -> Phrase? {
        let (old, new) = (before.servedType, self.servedType)
        guard old != new else { return nil }
        let warning = Phrase.servedTypeChanges(self.key, old.phrase, new.phrase)
        let canKeep = old == .float && new == .integer && self.numberType.isEmpty
        return canKeep ? .keepFloats(warning) : warning
    }

    /// The warning for a flag whose author wrote floats, if clients receive integers all the same.
    package var lostFloatsWarning: Phrase? {
        self.servedType == .integer && self.numberType.isEmpty
            ? .floatsServedAsIntegers(self.key) : nil
    }

    /// Requires a known number type, or none, that all variations fit.
    func checkNumberType() throws(FlagsError) {
        guard !self.numberType.isEmpty else { return }
        guard let type = ServedType(rawValue: self.numberType), ServedType.numbers.contains(type)
        else {
            throw FlagsError(.invalidText, .unknownNumberType(TextRules.abridged(self.numberType)))
        }
        for variation in self.variations {
            let value = variation.value
            // JSON has -0 and numbers from 2^53 on only as floats.
            if value.kind == .number, type == .float || !Value.isFloat(value.json) { continue }
            throw FlagsError(
                .invalidVariations,
                .violatesNumberType(variation.name, TextRules.abridged(value.json), type.rawValue)
            )
        }
    }
}

extension Flag {
    /// Whether the value of `evaluation` is a number that clients receive as a float.
    package func isFractional(_ evaluation: Evaluation) -> Bool {
        evaluation.value?.kind == .number && self.definition.servedType == .float
    }
}

extension Value {
    fileprivate var hasFraction: Bool {
        if case .number(let number) = self { !Value.isWhole(number) } else { false }
    }

    /// Whether a flag in this document writes a variation as a float, such as `2.0`.
    ///
    /// - Parameters:
    ///   - json: the text that the document was parsed from.
    ///   - path: the members that lead to the flag.
    package func writesFloats(in json: [UInt8], flagAt path: [String] = []) -> Bool {
        func member(_ value: Value?, _ name: String) -> Value? {
            if case .object(let fields) = value { fields.value(named: name) } else { nil }
        }
        func values(of document: Value) -> [Value] {
            guard case .array(let variations) = (path + ["variations"]).reduce(document, member)
            else { return [] }
            return variations.compactMap { member($0, "value") }
        }
        guard values(of: self).first?.kind == .number,
            let spellings = try? JSONReader.spellings(SavedText.utf8(json) ?? [])
        else { return false }
        return values(of: spellings).contains { Value.isFloat($0.description) }
    }
}

extension CompiledFlag {
    /// The same as the flag's, which another module could only ask a copy of.
    package func isFractional(_ evaluation: Evaluation) -> Bool {
        self.flag.isFractional(evaluation)
    }
}
