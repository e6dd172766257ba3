import Flags
import PropertyTestKit
import SizeTestKit
import Testing

@testable import CLI
@testable import Declarative

@Suite struct YAMLTests {
    private static func value(_ text: String) throws -> Value {
        try DeclarativeFile.parse(Array("a: \(text)\n".utf8), path: "x.yaml").root.value
    }

    private static func refusal(_ text: String, path: String = "x.yaml") -> String {
        do throws(FileFailure) {
            let file = try DeclarativeFile.parse(Array(text.utf8), path: path)
            guard let fault = file.root.faults().first else { return "accepted" }
            return file.failure(at: fault.line, fault.reason).what
        } catch {
            #expect(!error.isConflict)
            return error.what
        }
    }

    @Test("Scalars are what the core schema of YAML 1.2 says")
    func coreSchema() throws {
        let scalars: [(String, Value)] = [
            ("0x1F", .number(31)), ("0o17", .number(15)), ("+5", .number(5)), ("1.", .number(1)),
            (".5", .number(0.5)), ("-1.5e+3", .number(-1500)), ("12345e6", .number(12_345e6)),
            ("0", .number(0)), ("-0.0", .number(0)), ("0.10", .number(0.1)),
            ("!!str 123", .string("123")), ("!!str 0123", .string("0123")), ("! 1", .string("1")),
            ("!!int \"5\"", .number(5)), ("!!float 3", .number(3)), ("!!bool 'true'", .bool(true)),
            ("!!null ''", .null), ("'5'", .string("5")), ("", .null), ("~", .null),
            ("1_000", .string("1_000")), ("12:30", .string("12:30")), ("0b1", .string("0b1")),
            ("2026-01-31", .string("2026-01-31")), ("1.2.3", .string("1.2.3")),
            ("1e", .string("1e")), ("+", .string("+")), (".", .string(".")), ("-", .array([.null])),
            ("0xyz", .string("0xyz")), ("yes", .string("yes")), ("on", .string("on")),
            ("!!seq [1]", .array([.number(1)])), ("!!map {}", .object([])),
        ]
        for (text, value) in scalars where text != "-" {
            #expect(try Self.value(text) == .object([.init(name: "a", value: value)]), "\(text)")
        }
    }

    @Test(
        "What a number would lose is refused with the line and the string to write",
        arguments: ["01234", "-007", "00.5", "1e400", ".inf", "-.INF", ".NaN"]
    )
    func numbersThatLoseSomething(text: String) {
        let refusal = Self.refusal("b: 1\na: \(text)\n")
        #expect(refusal.hasPrefix("x.yaml:2: ") && refusal.contains("write \"\(text)\""))
    }

    @Test(
        "A whole number that would be rounded is refused with the advice to quote it",
        arguments: [
            "1342647857257299305", "-9007199254740993", "9007199254740992",
            "99999999999999999999999999",
        ]
    )
    func numbersThatAreRounded(text: String) {
        for (file, path) in [("a: [\n \(text)]", "x.yaml"), ("{\"a\": [\n \(text)]}", "x.json")] {
            let refusal = Self.refusal(file, path: path)
            #expect(refusal.hasPrefix("\(path):2: ") && refusal.contains("\"\(text)\""))
        }
        #expect(throws: CommandFailure.self) {
            try FlagFields.fields(["shop=\(text)"], option: "--attribute")
        }
        #expect(throws: CommandFailure.self) { try JSONText.value("{\"values\":[\(text)]}") }
    }

    @Test(
        "Numbers as the program writes them are read",
        arguments: [9_007_199_254_740_992, 1.5e300]
    )
    func writtenNumbers(number: Double) throws {
        let text = YAMLText.text(.number(number))
        #expect(try Self.value(text) == .object([.init(name: "a", value: .number(number))]))
        var json = JSONWriter()
        json.number(number)
        #expect(try JSONText.value(json.text) == .number(number))
    }

    @Test func otherTagsAreRefusedByName() {
        for tag in ["!!binary", "!Ref", "!!set"] {
            #expect(Self.refusal("a: \(tag) aGk=").hasPrefix("x.yaml:1: the tag \(tag) is not"))
            #expect(Self.refusal("a: \(tag) {a: 1}").contains(tag))
        }
        #expect(Self.refusal("a: !!int b").contains("!!int"))
    }

    @Test("A merge key adds members that the object does not have itself")
    func mergeKeys() throws {
        let text = """
            one: &one {a: 1, b: 1}
            two: &two {b: 2, c: 2}
            both:
              <<: [*one, *two]
              a: 3
            quoted: {"<<": 1}
            """
        let value = try DeclarativeFile.parse(Array(text.utf8), path: "x.yaml").root.value
        guard case .object(let fields) = value else { return #expect(Bool(false), "\(value)") }
        let same = try JSONText.value(#"{"a":3,"b":1,"c":2}"#)
        #expect(fields.first { $0.name == "both" }?.value == same)
        #expect(fields.first { $0.name == "quoted" }?.value == (try JSONText.value(#"{"<<":1}"#)))
        #expect(Self.refusal("a:\n  <<: 3\n").hasPrefix("x.yaml:2: the merge key '<<'"))
    }

    @Test func aMemberThatIsThereTwiceIsRefusedWithItsLine() {
        #expect(Self.refusal("a: 1\nb:\n  c: 1\n  c: 2\n").hasPrefix("x.yaml:3: the member 'c'"))
        #expect(Self.refusal("a: 1\n\"a\": 2\n").contains("the member 'a' is there twice"))
    }

    @Test func whatIsNotYAMLIsRefusedWithItsLine() {
        #expect(Self.refusal("a: 1\nb: [1\n").hasPrefix("x.yaml:3: not valid YAML: "))
        #expect(Self.refusal("a: 1\nb: \u{93}x\u{94}\n").contains("x.yaml:2: not valid YAML"))
        #expect(Self.refusal("a: \u{93}x\u{94}\n").contains("\"\\u0093\""))
    }

    @Test("Any text can be written and read, as a name and as a value")
    func anyText() throws {
        var generator = SeededGenerator(seed: 14)
        for _ in 0..<500 {
            var text = Self.text(&generator)
            if Int.random(in: 0..<50, using: &generator) == 0 {
                text += String(repeating: "ñ\u{85}", count: 700)
            }
            let nested = Value.object([.init(name: text, value: .array([.string(text), .null]))])
            for inner in [.string(text), nested, .array([nested])] {
                let value = Value.object([
                    .init(name: text, value: inner), .init(name: "\(text)z", value: inner),
                ])
                let written = YAMLText.text(value)
                let read = try DeclarativeFile.parse(Array(written.utf8), path: "x.yaml").root.value
                #expect(read == value, "\(written)")
            }
        }
    }

    @Test("An export that is applied changes nothing, whatever the texts and numbers")
    func exports() throws {
        let place = DeclarativeFileTests.environment
        var generator = SeededGenerator(seed: 15)
        for _ in 0..<TestSize.count(200, small: 40) {
            let text = Self.text(&generator)
            let name =
                String(text.unicodeScalars.filter { $0.value >= 0x20 && $0 != "\u{7F}" }) + "."
            var flag = makeFlag()
            flag.name = name
            flag.description = "\(name)\n\t\(name)\r"
            flag.labels.tags = [name]
            flag.variations = ["on", "off"].map { side in
                Variation(name: side, value: .object([.init(name: text, value: .string(text))]))
            }
            flag.targeting.targets = [Target(variation: "on", attribute: name, values: [name])]
            let clause = Clause(attribute: "city", .isIn, [.string(name), .number(1e16)])
            flag.targeting.rules = [Rule(id: "r", clauses: [clause], serve: .variation("on"))]
            var state = CurrentState()
            var number = makeFlag()
            number.key = FlagKey("number")
            number.numberType = generator.isOne(in: 2) ? "float" : ""
            let magnitude = [1, 0.1, 1e15, 1e300][generator.below(4)]
            number.variations = ["on", "off"].map {
                Variation(name: $0, value: .number(Double(generator.below(41) - 20) * magnitude))
            }
            state.flags[place] = [flag.key: flag, number.key: number]
            var company = Company(new: "007", of: place.organization)
            company.attributes = [
                .init(name: name, value: RandomValues.value(depth: 2, &generator))
            ]
            state.companies["\(place.organization)/\(company.id)"] = company
            let export = YAMLText.text(ExportDocument.value(state, environment: place))
            let steps = try ApplyPlan.steps(
                from: state,
                to: try DeclarativeFileTests.desired(export),
                isPruning: true
            )
            #expect(steps.isEmpty, "\(export)")
        }
    }

    /// Characters that YAML treats in some special way, between others.
    private static func text(_ generator: inout SeededGenerator) -> String {
        let special: [Unicode.Scalar] = [
            "\u{0}", "\u{7}", "\t", "\n", "\r", " ", "\"", "'", "\\", "#", ":", "-", "?", "&", "*",
            "!", "|", ">", "%", "@", "`", "{", "}", "[", "]", ",", "~", "=", "<", "\u{7F}",
            "\u{80}", "\u{85}", "\u{93}", "\u{A0}", "\u{301}", "\u{200B}", "\u{2028}", "\u{2029}",
            "\u{D7FF}", "\u{E000}", "\u{FEFF}", "\u{FFFD}", "\u{FFFE}", "\u{FFFF}", "\u{1F389}",
            "\u{10FFFF}", "0", "1", "x", "o", "e", ".", "n", "ñ", "é",
        ]
        var text = String.UnicodeScalarView()
        for _ in 0..<Int.random(in: 0...6, using: &generator) {
            text.append(special.randomElement(using: &generator) ?? "a")
        }
        return String(text)
    }
}
