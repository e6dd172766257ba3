import BanderaValues
import PropertyTestKit
import Testing

/// Puts the rows together again.
private struct Rows: JSONRowVisitor {
    var rows: [[Value.Field]] = []
    var name = ""
    var fields: [Value.Field] = []

    private func text(_ bytes: Span<UInt8>) -> String {
        String(decoding: bytes.indices.map { bytes[$0] }, as: UTF8.self)
    }

    mutating func begin(member name: Span<UInt8>) { self.name = self.text(name) }
    mutating func take(plain text: Span<UInt8>) { self.take(.string(self.text(text))) }
    mutating func take(_ value: Value) { self.fields.append(.init(name: self.name, value: value)) }
    mutating func endRow() { self.rows.append(exchange(&self.fields, with: [])) }
}

@Suite struct JSONReaderTests {
    private func read(_ text: String) throws -> (rows: [[Value.Field]], rest: Value) {
        var rows = Rows()
        let rest = try JSONReader.context(Array(text.utf8), within: .init(), rowsOf: "rows", &rows)
        return (rows.rows, rest)
    }

    @Test func theRowsOfOneArrayComeInTheirOwnOrder() throws {
        let (rows, rest) = try self.read(
            #"{"rows": [{"b": 1, "a": {"rows": [1]}}, 7, {}], "more": [{"c": 2}]}"#
        )
        #expect(rows.map { $0.map(\.name) } == [["b", "a"], [], []])
        #expect(rest.json == #"{"more":[{"c":2}],"rows":[]}"#)
        for broken in [#"{"rows": [{},]}"#, #"{"rows": [{} {}]}"#, #"{"rows": [{"#] {
            #expect(throws: FlagsError.self) { try self.read(broken) }
        }
    }

    @Test(arguments: [#"{"a":1,}"#, #"{"a":1 "b":2}"#, #"{"a" 1}"#, "{,}", #"{"a":1]"#, "{},"])
    func aBrokenRowHasTheErrorOfAnyObject(row: String) {
        let text = #"{"rows":[\#(row)]}"#
        let expected = #expect(throws: FlagsError.self) { try JSONReader.value(text) }
        let found = #expect(throws: FlagsError.self) { try self.read(text) }
        #expect(found?.message == expected?.message)
    }

    @Test func aRowIsReadOrRefusedLikeAnyObject() {
        var random = SeededGenerator(seed: 1)
        let pieces = [
            "a", "plain text", "ñ", "\\n", "\\u0041", "\\\"", " ", "\u{7F}", "\n", "\"", "\\",
        ]
        for _ in 0..<5_000 {
            func text() -> String {
                "\"" + (0..<random.below(4)).map { _ in random.pick(pieces) }.joined() + "\""
            }
            let (name, content) = (text(), text())
            let whole = #"{"rows":[{\#(name) : \#(content)}]}"# + random.pick(["", "         "])
            let expected = try? JSONReader.context(Array(whole.utf8)).fields["rows"]
            #expect(
                (try? Value.array(self.read(whole).rows.map(Value.object))) == expected,
                "\(whole)"
            )
        }
    }

    @Test func theValuesOfRFC8259AreRead() throws {
        let cases: [(String, Value)] = [
            ("null", .null), (" true\n", .bool(true)), ("\tfalse\r", .bool(false)),
            ("0", .number(0)), ("-17", .number(-17)), ("12.50e1", .number(125)),
            ("1E-3", .number(0.001)), ("123456789012345678", .number(123_456_789_012_345_680)),
            ("\"\"", .string("")), (#""\"\\\/\b\f\n\r\t""#, .string("\"\\/\u{8}\u{C}\n\r\t")),
            (#""é\u00e9\uD83D\uDE00\u0000""#, .string("éé😀\u{0}")),
            ("[]", .array([])),
            ("[1, [ ] ,\"a\"]", .array([.number(1), .array([]), .string("a")])),
            ("{ }", .object([])),
            (
                #"{"b":1,"a":{"c":null}}"#,
                .object([
                    .init(name: "a", value: .object([.init(name: "c", value: .null)])),
                    .init(name: "b", value: .number(1)),
                ])
            ),
        ]
        for (text, value) in cases { #expect(try JSONReader.value(text) == value, "\(text)") }
    }

    @Test("Strings are read eight bytes at a time, and no position in them hides a byte")
    func everyPositionInAString() throws {
        func refusal(_ bytes: [UInt8]) -> String? {
            #expect(throws: FlagsError.self) { try JSONReader.value(bytes) }?.message
        }
        let rest = String(repeating: "#", count: 9)
        for count in 0...17 {
            let plain = String(repeating: "]", count: count)
            for (written, meant) in [("", ""), (#"\""#, "\""), (#"\\"#, "\\"), ("é", "é")] {
                #expect(
                    try JSONReader.value("[\"\(plain)\(written)\",\"\(rest)\"]")
                        == .array([.string(plain + meant), .string(rest)])
                )
            }
            let (head, tail) = (Array("\"\(plain)".utf8), Array("\(rest)\"".utf8))
            #expect(refusal(head + [0x1F] + tail)?.contains("column \(count + 2):") == true)
            #expect(refusal(head + [0xA2] + tail)?.contains("UTF-8") == true)
        }
    }

    @Test("Programs may send numbers that are rounded, people are told to quote them")
    func roundedNumbers() throws {
        let bytes = Array("[9007199254740993]".utf8)
        #expect(try JSONReader.value(bytes) == .array([.number(9_007_199_254_740_992)]))
        #expect(throws: FlagsError(.invalidValue, "")) { try JSONReader.typed(bytes) }
        for written in ["9007199254740991", "9007199254740992.0", "1.5e+300"] {
            #expect(throws: Never.self) { try JSONReader.typed(Array(written.utf8)) }
        }
    }

    @Test func whatIsNotJSONIsRefusedWithItsPlace() {
        let cases: [(String, String)] = [
            ("", "line 1, column 1: the text ends, but a value is expected"),
            ("[1,\n 2,]", "line 2, column 4: expected a value"),
            ("[1 2]", "line 1, column 4: expected a comma or ]"),
            ("{\"a\" 1}", "line 1, column 6: expected a colon"),
            ("{\"a\":1,}", "line 1, column 8: expected a member name in double quotes"),
            ("{a:1}", "line 1, column 2: expected a member name in double quotes"),
            ("{\"a\":1 \"b\":2}", "line 1, column 8: expected a comma or }"),
            ("1 2", "line 1, column 3: unexpected text after the JSON value"),
            ("tru", "line 1, column 4: expected true"),
            ("nul1", "line 1, column 4: expected null"),
            ("01", "line 1, column 1: a number may not begin with 0 and another digit"),
            ("-", "line 1, column 2: expected a digit"),
            ("1.", "line 1, column 3: expected a digit"),
            ("1e+", "line 1, column 4: expected a digit"),
            ("+1", "line 1, column 1: expected a value"),
            (".5", "line 1, column 1: expected a value"),
            ("NaN", "line 1, column 1: expected a value"),
            ("Infinity", "line 1, column 1: expected a value"),
            ("-Infinity", "line 1, column 2: expected a digit"),
            ("1e400", "line 1, column 1: the number is too great"),
            ("[-1e999]", "line 1, column 2: the number is too great"),
            ("\"abc", "line 1, column 1: the string that starts here does not end"),
            ("\"abc\\", "line 1, column 1: the string that starts here does not end"),
            ("\"a\u{1}\"", "line 1, column 3: a control character in a string must be escaped"),
            (#""\x""#, "line 1, column 2: unknown escape sequence"),
            (#""\u12G4""#, "line 1, column 6: expected four hexadecimal digits"),
            (#""\uD800""#, "line 1, column 2: half of a surrogate pair"),
            (#""\uDC00""#, "line 1, column 2: half of a surrogate pair"),
            (#""\uD800\u0041""#, "line 1, column 2: half of a surrogate pair"),
            (#""\uD800\n""#, "line 1, column 2: half of a surrogate pair"),
            (
                #"[{"a":1,"b":2,"a":3}]"#,
                "line 1, column 2: the object that starts here has the member \"a\" twice"
            ),
            (
                #"{"a":1,"\u0061":2}"#,
                "line 1, column 1: the object that starts here has the member \"a\" twice"
            ),
        ]
        for (text, message) in cases {
            Self.expectRefused(Array(text.utf8), "JSON, \(message)", .invalidDocument)
        }
    }

    @Test func bytesThatAreNotUTF8AreRefused() {
        for bytes: [UInt8] in [[0x80], [0xC3], [0xC0, 0x80], [0xED, 0xA0, 0x80], [0xF5, 0x80]] {
            Self.expectRefused(
                [0x22] + bytes + [0x22],
                "JSON, line 1, column 1: the string that starts here is not valid UTF-8",
                .invalidDocument
            )
        }
        Self.expectRefused(
            [0xEF, 0xBB, 0xBF, 0x31],
            "JSON, line 1, column 1: expected a value",
            .invalidDocument
        )
    }

    @Test func whatExceedsTheBoundsIsRefused() throws {
        let bounds = JSONReader.Bounds(bytesMax: 20, depthMax: 2, valuesMax: 4)
        #expect(throws: Never.self) { _ = try JSONReader.value("[[1,2]]", within: bounds) }
        for text in ["[[[]]]", "[1,2,3,4]", "\"01234567890123456789\"", #"{"a":{"b":[]}}"#] {
            #expect(throws: FlagsError(.limitExceeded, ""), "\(text)") {
                _ = try JSONReader.value(text, within: bounds)
            }
        }
        let deep = String(repeating: "[", count: 1_000_000)
        #expect(throws: FlagsError(.limitExceeded, "")) { _ = try JSONReader.value(deep) }
    }

    @Test func whatTheWriterWritesIsReadBackTheSame() throws {
        var generator = SeededGenerator(seed: 20_261_130)
        for round in 0..<3_000 {
            let value = RandomValues.value(depth: 4, &generator)
            var writer = JSONWriter()
            writer.value(value)
            let read = try JSONReader.value(writer.bytes)
            #expect(read == value, "round \(round)")
            var again = JSONWriter()
            again.value(read)
            #expect(again.bytes == writer.bytes, "round \(round)")
        }
    }

    @Test func anyBytesAreReadOrRefusedWithoutATrap() {
        var generator = SeededGenerator(seed: 7)
        let pieces = Array(#"{}[]":,\u0123eE+-.truefalsnD8 "#.utf8) + [0x00, 0x80, 0xE2, 0xFF]
        var readable = 0
        for _ in 0..<20_000 {
            let count = Int.random(in: 0..<12, using: &generator)
            let bytes = (0..<count).compactMap { _ in pieces.randomElement(using: &generator) }
            if (try? JSONReader.value(bytes)) != nil { readable += 1 }
        }
        #expect(readable > 0)
    }

    private static func expectRefused(
        _ bytes: [UInt8],
        _ message: String,
        _ code: FlagsError.Code
    ) {
        do {
            let value = try JSONReader.value(bytes)
            Issue.record("\(message): read as \(value)")
        } catch {
            #expect(error.code == code && error.message == message)
        }
    }
}
