/// A strict parser that reads RFC 8259 JSON into a `Value`, within size limits.
///
/// The parser rejects duplicate member names, non-finite numbers, invalid UTF-8, unpaired
/// surrogates, trailing content, and input that exceeds the limits. Syntax errors include the line
/// and the byte column, both starting at 1.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct JSONReader {
    /// The limits on the parser's input.
    public struct Bounds: Hashable, Sendable {
        /// The maximum size of the input, in bytes.
        public var bytesMax: Int
        /// The maximum nesting depth of arrays and objects.
        public var depthMax: Int
        /// The maximum number of values, including arrays, objects and their members.
        public var valuesMax: Int

        /// Creates limits, which default to those for files and stored documents.
        public init(
            bytesMax: Int = FlagsLimits.documentBytesMax,
            depthMax: Int = FlagsLimits.documentDepthMax,
            valuesMax: Int = FlagsLimits.documentValuesMax
        ) {
            self.bytesMax = bytesMax
            self.depthMax = depthMax
            self.valuesMax = valuesMax
        }
    }

    /// Where the text is from.
    private enum Source {
        /// Programs have written it: records, requests and answers.
        case program
        /// See ``typed(_:within:)``.
        case person
        /// See ``settings(_:within:)``.
        case settings
        /// See ``context(_:within:)``.
        case context
        /// See ``spellings(_:)``.
        case spellings
    }

    /// A member of the outer object, and the function that reads its array.
    private typealias Table = (name: String, read: (inout JSONReader) throws(FlagsError) -> Void)

    let bytes: [UInt8]
    private let bounds: Bounds
    private let source: Source
    var position = 0
    private var valuesCount = 0
    /// See ``context(_:within:rowsOf:_:)``.
    private var table: Table?

    private init(_ bytes: [UInt8], _ bounds: Bounds, _ source: Source) {
        self.bytes = bytes
        self.bounds = bounds
        self.source = source
    }

    /// Parses a string that contains exactly one JSON value.
    public static func value(
        _ text: String,
        within bounds: Bounds = Bounds()
    ) throws(FlagsError) -> Value {
        try Self.value(Array(text.utf8), within: bounds)
    }

    /// Parses UTF-8 bytes that contain exactly one JSON value.
    public static func value(
        _ bytes: [UInt8],
        within bounds: Bounds = Bounds()
    ) throws(FlagsError) -> Value {
        try Self.value(bytes, within: bounds, from: .program)
    }

    /// The one value in a text that somebody has typed.
    ///
    /// Whole numbers that a `Double` cannot hold are refused: a rule for one would hold for its
    /// neighbours, too.
    package static func typed(
        _ bytes: [UInt8],
        within bounds: Bounds = Bounds()
    ) throws(FlagsError) -> Value {
        try Self.value(bytes, within: bounds, from: .person)
    }

    /// Parses a text that contains evaluation contexts.
    ///
    /// Whole numbers that a `Double` cannot hold, such as 64-bit IDs, become strings of their digits.
    package static func context(
        _ bytes: [UInt8],
        within bounds: Bounds = Bounds()
    ) throws(FlagsError) -> Value {
        try Self.value(bytes, within: bounds, from: .context)
    }

    /// The same, but the elements of one array of the outer object go to `rows`, which spares the tree and its strings.
    package static func context(
        _ bytes: [UInt8],
        within bounds: Bounds,
        rowsOf name: String,
        _ rows: inout some JSONRowVisitor
    ) throws(FlagsError) -> Value {
        var visitor = rows
        defer { rows = visitor }
        let table: Table = (name, { reader throws(FlagsError) in try reader.rows(&visitor) })
        return try Self.value(bytes, within: bounds, from: .context, table: table)
    }

    /// Parses a text, and returns each number as a string of its characters.
    package static func spellings(_ bytes: [UInt8]) throws(FlagsError) -> Value {
        try Self.value(bytes, within: Bounds(), from: .spellings)
    }

    /// The one value in a file of settings, which a later release must not refuse.
    ///
    /// A comma may stand behind the last element, of a name that is there twice the first counts, and whole
    /// numbers that a `Double` cannot hold are texts, as `DocumentReader` takes them.
    package static func settings(
        _ bytes: [UInt8],
        within bounds: Bounds = Bounds()
    ) throws(FlagsError) -> Value {
        guard let text = SavedText.utf8(bytes) else {
            throw FlagsError(.invalidDocument, "the text is neither UTF-8 nor UTF-16")
        }
        return try Self.value(text, within: bounds, from: .settings)
    }

    private static func value(
        _ bytes: [UInt8],
        within bounds: Bounds,
        from source: Source,
        table: Table? = nil
    ) throws(FlagsError) -> Value {
        guard bytes.count <= bounds.bytesMax else {
            throw FlagsError(
                .limitExceeded,
                .tooManyBytes(Phrase.jsonText, bytes.count, bounds.bytesMax)
            )
        }
        var reader = JSONReader(bytes, bounds, source)
        reader.table = table
        reader.skipSpace()
        let value = try reader.value(depth: 0)
        reader.skipSpace()
        guard reader.position == bytes.count else {
            throw reader.failure(.trailingText)
        }
        return value
    }

    private mutating func value(depth: Int) throws(FlagsError) -> Value {
        self.valuesCount += 1
        guard self.valuesCount <= self.bounds.valuesMax else {
            throw self.failure(.tooManyValues(self.bounds.valuesMax), .limitExceeded)
        }
        guard let next = self.next else {
            throw self.failure(.unexpectedEnd)
        }
        switch next {
        case UInt8(ascii: "{"): return try self.object(depth: depth + 1)
        case UInt8(ascii: "["): return try self.array(depth: depth + 1)
        case UInt8(ascii: "\""): return .string(try self.string())
        case UInt8(ascii: "t"): return try self.word("true", .bool(true))
        case UInt8(ascii: "f"): return try self.word("false", .bool(false))
        case UInt8(ascii: "n"): return try self.word("null", .null)
        case UInt8(ascii: "-"), UInt8(ascii: "0")...UInt8(ascii: "9"):
            let start = self.position
            let number = try self.number()
            let isLong = number.magnitude >= Value.wholeNumberMax && self.source != .program
            guard isLong || self.source == .spellings else { return .number(number) }
            let text = String(decoding: self.bytes[start..<self.position], as: UTF8.self)
            if self.source == .settings || self.source == .spellings { return .string(text) }
            guard Value.isRounded(text) else { return .number(number) }
            if self.source == .context { return .string(text) }
            throw FlagsError(.invalidValue, Value.roundingRefusal(of: text))
        default: throw self.failure(.expectedValue)
        }
    }

    private mutating func array(depth: Int) throws(FlagsError) -> Value {
        try self.enter(depth)
        var elements: [Value] = []
        if self.skip("]") { return .array(elements) }
        repeat {
            elements.append(try self.value(depth: depth))
        } while try self.hasMore(before: "]")
        return .array(elements)
    }

    private mutating func rows(_ visitor: inout some JSONRowVisitor) throws(FlagsError) {
        try self.enter(2)
        if self.skip("]") { return }
        repeat {
            if self.next == UInt8(ascii: "{") {
                try self.row(&visitor)
            } else {
                _ = try self.value(depth: 2)
            }
            visitor.endRow()
        } while try self.hasMore(before: "]")
    }

    private mutating func row(_ visitor: inout some JSONRowVisitor) throws(FlagsError) {
        try self.enter(3)
        if self.skip("}") { return }
        let text = self.bytes
        let bytes = text.span
        repeat {
            try self.expectName()
            if let name = self.plainString(in: bytes) {
                visitor.begin(member: bytes.extracting(name))
            } else {
                try self.string().withBytes { visitor.begin(member: $0) }
            }
            try self.colon()
            if self.next == UInt8(ascii: "\""), let content = self.plainString(in: bytes) {
                visitor.take(plain: bytes.extracting(content))
            } else {
                visitor.take(try self.value(depth: 3))
            }
        } while try self.hasMore(before: "}")
    }

    private func expectName() throws(FlagsError) {
        guard self.next == UInt8(ascii: "\"") else { throw self.failure(.expectedMemberName) }
    }

    private mutating func colon() throws(FlagsError) {
        self.skipSpace()
        guard self.skip(":") else { throw self.failure(.expectedColon) }
        self.skipSpace()
    }

    private mutating func members(_ fields: inout [Value.Field], depth: Int) throws(FlagsError) {
        try self.enter(depth)
        if self.skip("}") { return }
        // Growing to a record's size takes five allocations. A member has about 20 bytes.
        if depth == 1 || depth == 2 && self.source == .context {
            fields.reserveCapacity(min(self.bytes.count / 20, 32))
        }
        repeat {
            try self.expectName()
            let name = try self.string()
            try self.colon()
            if depth == 1, let table = self.table, table.name == name,
                self.next == UInt8(ascii: "[")
            {
                try table.read(&self)
                fields.append(Value.Field(name: name, value: .array([])))
            } else {
                fields.append(Value.Field(name: name, value: try self.value(depth: depth)))
            }
        } while try self.hasMore(before: "}")
    }

    private mutating func object(depth: Int) throws(FlagsError) -> Value {
        let start = self.position
        var fields: [Value.Field] = []
        try self.members(&fields, depth: depth)
        // What was written in order need not be sorted.
        if fields.indices.dropFirst().allSatisfy({ fields[$0 - 1].name < fields[$0].name }) {
            return .object(fields)
        }
        if self.source == .settings {
            var names: Set<String> = []
            fields.removeAll { !names.insert($0.name).inserted }
        }
        fields.sort { $0.name < $1.name }
        for index in fields.indices.dropFirst() where fields[index - 1].name == fields[index].name {
            self.position = start
            let name = TextRules.quoted(fields[index].name)
            throw self.failure(.duplicateMember(name))
        }
        return .object(fields)
    }

    private mutating func enter(_ depth: Int) throws(FlagsError) {
        guard depth <= self.bounds.depthMax else {
            throw self.failure(.nestedTooDeep(self.bounds.depthMax), .limitExceeded)
        }
        self.position += 1
        self.skipSpace()
    }

    /// Reads the comma or the closing bracket after an element, and returns whether another element follows.
    @inline(__always)
    private mutating func hasMore(before bracket: Unicode.Scalar) throws(FlagsError) -> Bool {
        self.skipSpace()
        if self.skip(bracket) { return false }
        guard self.skip(",") else { throw self.failure(.expectedComma(bracket)) }
        self.skipSpace()
        return self.source != .settings || !self.skip(bracket)
    }

    private mutating func word(_ word: String, _ value: Value) throws(FlagsError) -> Value {
        for byte in word.utf8 {
            guard self.next == byte else {
                throw self.failure(.expected(word))
            }
            self.position += 1
        }
        return value
    }

    /// The byte that is read next; `nil` at the end.
    var next: UInt8? {
        self.position < self.bytes.count ? self.bytes[self.position] : nil
    }

    private mutating func skip(_ character: Unicode.Scalar) -> Bool {
        guard self.next == UInt8(ascii: character) else { return false }
        self.position += 1
        return true
    }

    private mutating func skipSpace() {
        while let byte = self.next,
            byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09
        {
            self.position += 1
        }
    }

    /// An error at the position.
    func failure(_ message: Phrase, _ code: FlagsError.Code = .invalidDocument) -> FlagsError {
        var line = 1
        var column = 1
        for byte in self.bytes[..<min(self.position, self.bytes.count)] {
            if byte == 0x0A {
                line += 1
                column = 1
            } else {
                column += 1
            }
        }
        return FlagsError(code, .inJSON(line, column, message), line: line)
    }
}
