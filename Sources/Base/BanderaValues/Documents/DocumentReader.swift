/// Reads a document's members by name, and says which one is missing, unknown or wrong.
///
/// A member that is null is read as if it were missing. Names are compared by their bytes, which is several
/// times as fast as `==`: a node reads every stored object at its start.
package struct DocumentReader {
    /// Numbers from here on are milliseconds since 1970, not a year or a day: this is in March 1973.
    private static let millisecondsMin: UInt64 = 100_000_000_000

    private let what: String
    /// Where the document is in the one that is read; empty for that itself.
    private var place = ""
    private let fields: [Value.Field]

    /// Opens `document`, which must be an object that has no other names than `names`.
    ///
    /// `what` is what the document stands for in an error, such as `a rule`.
    package init(_ document: Value, _ what: String, _ names: [String]) throws(FlagsError) {
        try self.init(opening: document, what)
        for field in self.fields where !names.contains(where: { $0.isSame(as: field.name) }) {
            throw FlagsError(
                .invalidDocument,
                "unknown member \(TextRules.quoted(field.name)) in \(what); expected one of: "
                    + names.joined(separator: ", "),
                member: field.name
            )
        }
    }

    /// Opens `document`, which must be an object, whatever its members are called.
    package init(opening document: Value, _ what: String) throws(FlagsError) {
        guard case .object(let fields) = document else {
            throw FlagsError(
                .invalidDocument,
                "\(what) must be an object, not \(document.kindInJSON)"
            )
        }
        self.what = what
        self.fields = fields
    }

    /// What the document as a whole stands for.
    package func all<Item: Documented>() throws(FlagsError) -> Item {
        try Item(document: .object(self.fields))
    }

    /// Opens the object that a member is, which must have no other names than `names`; `nil` when it is
    /// missing.
    package func partIfAny(_ name: String, _ names: [String]) throws(FlagsError) -> Self? {
        let value = self.value(name)
        return value == .null ? nil : try self.part(value, name, names)
    }

    /// Opens the objects in an array; none when it is missing.
    package func parts(_ name: String, _ names: [String]) throws(FlagsError) -> [Self] {
        var parts: [Self] = []
        for value in try self.values(name) {
            parts.append(try self.part(value, "\(name)[\(parts.count)]", names))
        }
        return parts
    }

    private func part(
        _ value: Value,
        _ name: String,
        _ names: [String]
    ) throws(FlagsError) -> Self {
        var part = try FlagsError.checking(self.path(name)) { () throws(FlagsError) in
            try Self(value, name, names)
        }
        part.place = self.path(name)
        return part
    }

    private func path(_ name: String) -> String {
        self.place.isEmpty ? name : "\(self.place)/\(name)"
    }

    /// The member; null when it is missing.
    package func value(_ name: String) -> Value {
        let fields = self.fields.span
        for index in fields.indices where fields[index].name.isSame(as: name) {
            return fields[index].value
        }
        return .null
    }

    /// Whether the member is there and not null.
    package func has(_ name: String) -> Bool { self.value(name) != .null }

    /// A text.
    package func text(_ name: String) throws(FlagsError) -> String {
        guard let text = try self.textIfAny(name) else { throw self.missing(name) }
        return text
    }

    /// A text, or `fallback` when it is missing.
    package func text(_ name: String, default fallback: String) throws(FlagsError) -> String {
        try self.textIfAny(name) ?? fallback
    }

    /// A text; `nil` when it is missing.
    package func textIfAny(_ name: String) throws(FlagsError) -> String? {
        switch self.value(name) {
        case .null: return nil
        case .string(let text): return text
        case let other: throw self.wrong(name, "a string", other)
        }
    }

    /// True or false.
    package func bool(_ name: String) throws(FlagsError) -> Bool {
        guard let bool = try self.boolIfAny(name) else { throw self.missing(name) }
        return bool
    }

    /// True or false, or `fallback` when it is missing.
    package func bool(_ name: String, default fallback: Bool) throws(FlagsError) -> Bool {
        try self.boolIfAny(name) ?? fallback
    }

    /// True or false, or `nil` when it is missing.
    package func boolIfAny(_ name: String) throws(FlagsError) -> Bool? {
        switch self.value(name) {
        case .null: return nil
        case .bool(let bool): return bool
        case let other: throw self.wrong(name, "true or false", other)
        }
    }

    /// A number.
    package func number(_ name: String) throws(FlagsError) -> Double {
        guard let number = try self.numberIfAny(name) else { throw self.missing(name) }
        return number
    }

    /// A number; `nil` when it is missing.
    package func numberIfAny(_ name: String) throws(FlagsError) -> Double? {
        switch self.value(name) {
        case .null: return nil
        case .number(let number): return number
        case let other:
            guard let number = other.longNumber else { throw self.wrong(name, "a number", other) }
            return number
        }
    }

    /// A whole number; `nil` when it is missing.
    @specialized(where Number == UInt64)
    package func wholeIfAny<Number: FixedWidthInteger>(
        _ name: String,
        as type: Number.Type = Number.self
    ) throws(FlagsError) -> Number? {
        let value = self.value(name)
        let number: Number?
        switch value {
        case .null: return nil
        case .number(let double):
            // The generic conversion from a float takes microseconds.
            number =
                Int64(exactly: double).flatMap { Number(exactly: $0) } ?? Number(exactly: double)
        case .string(let text): number = Number(text)
        case .bool, .array, .object: throw self.wrong(name, "a whole number", value)
        }
        guard let number else {
            throw FlagsError(
                .invalidDocument,
                "\(self.what): \(name) must be a whole number from \(Number.min) to \(Number.max)",
                member: self.path(name)
            )
        }
        return number
    }

    /// A whole number.
    package func whole<Number: FixedWidthInteger>(
        _ name: String
    ) throws(FlagsError) -> Number {
        guard let number = try self.wholeIfAny(name, as: Number.self) else {
            throw self.missing(name)
        }
        return number
    }

    /// A whole number, or `fallback` when it is missing.
    package func whole<Number: FixedWidthInteger>(
        _ name: String,
        default fallback: Number
    ) throws(FlagsError) -> Number {
        try self.wholeIfAny(name) ?? fallback
    }

    /// A revision; 0 when it is missing.
    package func revision(_ name: String) throws(FlagsError) -> Revision {
        Revision(try self.whole(name, default: 0))
    }

    /// A moment.
    package func moment(_ name: String) throws(FlagsError) -> Timestamp {
        guard let moment = try self.momentIfAny(name) else { throw self.missing(name) }
        return moment
    }

    /// A moment, in RFC 3339 or in milliseconds since 1970; `nil` when it is missing.
    package func momentIfAny(_ name: String) throws(FlagsError) -> Timestamp? {
        let value = self.value(name)
        if case .null = value { return nil }
        guard case .string(let text) = value else {
            let moment = Timestamp(milliseconds: try self.whole(name))
            // 2027, 20270630 and seconds since 1970 would all be days of that year.
            guard moment.milliseconds.magnitude >= Self.millisecondsMin else {
                throw FlagsError(
                    .invalidDocument,
                    "\(self.what): \(name) is the number \(moment.milliseconds), not a time such "
                        + "as 2026-01-31T09:30:00Z",
                    member: self.path(name)
                )
            }
            return moment
        }
        // Milliseconds are a text only where a number could not hold them.
        if let milliseconds = Int64(text), Double(milliseconds).magnitude >= Value.wholeNumberMax {
            return Timestamp(milliseconds: milliseconds)
        }
        return try self.within(name) { () throws(FlagsError) in try Timestamp(parsing: text) }
    }

    /// One of the texts that `Choice` has.
    package func choice<Choice: RawRepresentable & CaseIterable>(
        _ name: String
    ) throws(FlagsError) -> Choice where Choice.RawValue == String {
        guard let choice: Choice = try self.choiceIfAny(name) else { throw self.missing(name) }
        return choice
    }

    /// One of the texts that `Choice` has; `nil` when it is missing.
    package func choiceIfAny<Choice: RawRepresentable & CaseIterable>(
        _ name: String
    ) throws(FlagsError) -> Choice? where Choice.RawValue == String {
        guard let text = try self.textIfAny(name) else { return nil }
        guard let choice = Choice(rawValue: text) else {
            throw FlagsError(
                .invalidDocument,
                "\(self.what): \(name) is \(TextRules.quoted(text)), but must be one of: "
                    + Choice.allCases.map(\.rawValue).joined(separator: ", "),
                member: self.path(name)
            )
        }
        return choice
    }

    /// The elements of an array; none when it is missing.
    package func values(_ name: String) throws(FlagsError) -> [Value] {
        switch self.value(name) {
        case .null: return []
        case .array(let elements): return elements
        case let other: throw self.wrong(name, "an array", other)
        }
    }

    /// The members of an object; none when it is missing.
    package func members(_ name: String) throws(FlagsError) -> [Value.Field] {
        switch self.value(name) {
        case .null: return []
        case .object(let fields): return fields
        case let other: throw self.wrong(name, "an object", other)
        }
    }

    /// An array of texts; none when it is missing.
    package func texts(_ name: String) throws(FlagsError) -> [String] {
        var texts: [String] = []
        for value in try self.values(name) {
            guard case .string(let text) = value else {
                throw self.wrong("\(name)[\(texts.count)]", "a string", value)
            }
            texts.append(text)
        }
        return texts
    }

    /// What a document inside this one stands for; `nil` when it is missing.
    package func itemIfAny<Item: Documented>(
        _ name: String,
        as type: Item.Type = Item.self
    ) throws(FlagsError) -> Item? {
        let value = self.value(name)
        guard value != .null else { return nil }
        return try self.within(name) { () throws(FlagsError) in try Item(document: value) }
    }

    /// What a document inside this one stands for.
    package func item<Item: Documented>(_ name: String) throws(FlagsError) -> Item {
        guard let item = try self.itemIfAny(name, as: Item.self) else { throw self.missing(name) }
        return item
    }

    /// What an array of documents stands for; nothing when it is missing.
    package func items<Item: Documented>(_ name: String) throws(FlagsError) -> [Item] {
        let values = try self.values(name)
        // Most are missing, and an array of an unknown type is costly to make and to grow.
        guard !values.isEmpty else { return [] }
        var items: [Item] = []
        items.reserveCapacity(values.count)
        for value in values {
            items.append(
                try self.within("\(name)[\(items.count)]") { () throws(FlagsError) in
                    try Item(document: value)
                }
            )
        }
        return items
    }

    /// An environment's id, `organization/environment`, unchecked but for its form.
    package func environment(_ name: String) throws(FlagsError) -> EnvironmentID {
        let text = try self.text(name)
        return try self.within(name) { () throws(FlagsError) in try EnvironmentID(parsing: text) }
    }

    /// Runs `read`, and says in its error where in the document it was.
    package func within<Item>(
        _ name: @autoclosure () -> String,
        _ read: () throws(FlagsError) -> Item
    ) throws(FlagsError) -> Item {
        do {
            return try read()
        } catch {
            let name = name()
            throw FlagsError(error.code, .inMember(name, error.phrase), member: error.member)
                .within(self.path(name))
        }
    }

    private func missing(_ name: String) -> FlagsError {
        FlagsError(
            .invalidDocument,
            "\(self.what) must have a member named \(name)",
            member: self.path(name)
        )
    }

    private func wrong(_ name: String, _ expected: String, _ found: Value) -> FlagsError {
        let isScalar = found.kind == .number || found.kind == .bool
        let advice = isScalar && expected == "a string" ? ": write it in quotes" : ""
        return FlagsError(
            .invalidDocument,
            "\(self.what): \(name) must be \(expected), not \(found.kindInJSON)\(advice)",
            member: self.path(name)
        )
    }
}

extension Value {
    /// The kind in the words of JSON; those of `kindInWords` are stored and cannot change.
    package var kindInJSON: String {
        if case .string = self { "a string" } else { self.kindInWords.english }
    }
}
