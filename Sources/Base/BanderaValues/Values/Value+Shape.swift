extension Value {
    /// The whole numbers that a `Double` holds exactly, and so the ones written without an
    /// exponent.
    package static let wholeNumberMax = 9_007_199_254_740_992.0

    /// Whether a number has no fraction; beyond `wholeNumberMax` none has one.
    package static func isWhole(_ number: Double) -> Bool {
        number.magnitude >= Self.wholeNumberMax || Int64(exactly: number) != nil
    }

    /// Whether `text`, a number, is written with a fraction or an exponent.
    package static func isFloat(_ text: some StringProtocol) -> Bool {
        text.utf8.contains { $0 == UInt8(ascii: ".") || $0 | 0x20 == UInt8(ascii: "e") }
    }

    /// Whether `text`, a number without an exponent or a fraction, is too great for a `Double` to hold.
    package static func isRounded(_ text: String) -> Bool {
        !self.isFloat(text) && Double(text).map { $0.magnitude >= Self.wholeNumberMax } ?? false
    }

    /// The nearest `Double` to a whole number that is a string to keep its digits; `nil` for other values.
    package var longNumber: Double? {
        guard case .string(let text) = self else { return nil }
        let digits = text.utf8.dropFirst(text.utf8.first == UInt8(ascii: "-") ? 1 : 0)
        // 2^53 has 16 digits, and the greatest `Double` has 309.
        guard (16...309).contains(digits.count), digits.first != UInt8(ascii: "0"),
            digits.allSatisfy({ $0 &- UInt8(ascii: "0") < 10 }), let number = Double(text)
        else { return nil }
        return number.isFinite && number.magnitude >= Self.wholeNumberMax ? number : nil
    }

    /// What to do about such a number.
    package static func roundingRefusal(of text: String) -> Phrase {
        .numberNotExact(text, text)
    }

    /// The kinds of value that a flag can have, as in OpenFeature.
    public enum Kind: String, Hashable, Sendable {
        case bool
        case string
        case number
        /// An object or an array: OpenFeature's structure.
        case object
    }

    /// The value's kind; `nil` for null.
    public var kind: Kind? {
        switch self {
        case .null: nil
        case .bool: .bool
        case .number: .number
        case .string: .string
        case .array, .object: .object
        }
    }

    /// Whether it is null, or empty.
    package var isNothing: Bool {
        switch self {
        case .null: true
        case .bool, .number: false
        case .string(let text): text.isEmpty
        case .array(let elements): elements.isEmpty
        case .object(let fields): fields.isEmpty
        }
    }

    /// Creates an object from `fields` in any order, or returns `nil` if a name is duplicated.
    public static func makeObject(_ fields: [Field]) -> Value? {
        let sorted = fields.sorted { $0.name < $1.name }
        for index in sorted.indices.dropFirst() where sorted[index - 1].name == sorted[index].name {
            return nil
        }
        return .object(sorted)
    }

    /// The approximate encoded size of the value, which `FlagsLimits.valueBytesMax` limits.
    public var sizeInBytes: Int {
        switch self {
        case .null, .bool: 2
        case .number: 9
        case .string(let text): text.utf8.count + 2
        case .array(let elements): elements.reduce(2) { $0 + $1.sizeInBytes }
        case .object(let fields):
            fields.reduce(2) { $0 + $1.name.utf8.count + 4 + $1.value.sizeInBytes }
        }
    }

    /// Whether arrays and objects nest at most `levels` deep.
    package func nests(atMost levels: Int) -> Bool {
        switch self {
        case .null, .bool, .number, .string: true
        case .array(let elements):
            levels > 0 && elements.allSatisfy { $0.nests(atMost: levels - 1) }
        case .object(let fields):
            levels > 0 && fields.allSatisfy { $0.value.nests(atMost: levels - 1) }
        }
    }
}

extension [Value.Field] {
    /// The fields in the order of their names; of several with one name the last.
    package func sortedByName() -> [Value.Field] {
        var isSorted = true
        for index in self.indices.dropFirst() where self[index - 1].name >= self[index].name {
            isSorted = false
        }
        if isSorted { return self }
        var unique: [Value.Field] = []
        unique.reserveCapacity(self.count)
        let ordered = self.enumerated().sorted { one, other in
            (one.element.name, one.offset) < (other.element.name, other.offset)
        }
        for (_, field) in ordered {
            if unique.last?.name == field.name { unique.removeLast() }
            unique.append(field)
        }
        return unique
    }
}
