import BanderaPatterns
import PropertyTestKit
import Testing

@Suite("Programs of regular expressions")
struct PatternProgramTests {
    private static let atoms =
        #"""
        a a b b A k K s é É σ ς ß İ i 1 _ - , } ] { # . . \. \- \\ \é \d \D \w \W \s \S \h \H \v \V \N
        \n \t \r \e \0 \012 \x61 \x{e9} \o{141} \cJ \ca \pL \PL \p{Lu} \p{Ll} \p{^Nd} \P{^P} \p{L&}
        \p{Any} \Qa.\E \Q|)*\E \Q\E \E (?#c) {a} {1 {,}
        """#.split(whereSeparator: \.isWhitespace).map(String.init) + [
            " ", "\\ ", "\n", "#c\n", "👍",
        ]
    private static let marks = #"^ $ \A \z \Z \b \B (?i) (?-i) (?m) (?s) (?x) (?^) (?sm-i) (?U)"#
        .split(separator: " ").map(String.init)
    private static let members =
        #"""
        a b A k s é σ ^ - . [ $ a-c A-Z j-t à-ÿ Α-Ω \x00-\x{10ffff} \] \- \b \n \d \D \w \W \s \S \h \H
        \v \V \pL \P{Ll} \p{Nd} [:alpha:] [:^alpha:] [:upper:] [:^lower:] [:digit:] [:punct:] [:space:]
        [:word:] [:print:] [:graph:] [:cntrl:] [:blank:] [:xdigit:] [:alnum:] [:^ascii:]
        """#.split(whereSeparator: \.isWhitespace).map(String.init) + [" "]
    private static let groups = [
        "(", "(", "(?:", "(?|", "(?i:", "(?-i:", "(?sx:", "(?<n>", "(?P<m>",
    ]
    private static let quantifiers = [
        "*", "+", "?", "*?", "+?", "??", "{2}", "{0}", "{0,2}", "{2,}", "{1,3}?", "{0,}", "{0,40}",
    ]
    private static let characters = Array(
        "aaabbABkKsSiI1_-.,{}] \n\n\t\r\0éÉßẞσςΣİıſ\u{212A}\u{A0}\u{85}\u{2028}٣👍".unicodeScalars
    )

    private func source(_ random: inout SeededGenerator, depth: Int = 0) -> String {
        var source = ""
        for _ in 0..<random.below(5) {
            switch random.below(depth < 2 ? 12 : 10) {
            case 0:
                source += "|"
                continue
            case 1, 2:
                source += random.pick(Self.marks)
                continue
            case 3, 4:
                source += random.pick(["[", "[", "[^", "[]", "[^]"]) + random.pick(Self.members)
                source += random.some(Self.members, most: 2).joined() + "]"
            case 10, 11:
                source += random.pick(Self.groups) + self.source(&random, depth: depth + 1) + ")"
            default: source += random.pick(Self.atoms)
            }
            if random.isOne(in: 3) { source += random.pick(Self.quantifiers) }
        }
        return source
    }

    private func obstacle(_ source: String, ignoresCase: Bool = false) -> Unportable? {
        var compiler = PatternCompiler()
        do {
            _ = try compiler.program(source, ignoresCase: ignoresCase)
            return nil
        } catch {
            return error
        }
    }

    @Test("A program answers as PCRE2 does")
    func sameAnswers() throws {
        // A fixed seed: PCRE2 has faults of its own, which a random one would find some day.
        var random = SeededGenerator(seed: 1)
        var differences: [String] = []
        var portable = 0
        let count = PropertyCases.count(3_000)
        for _ in 0..<count {
            let inner = self.source(&random)
            let source = random.isOne(in: 3) ? "^(?:\(inner))$" : inner
            let ignoresCase = random.isOne(in: 3)
            // This optimization of PCRE2 overlooks that `\S` has members of `\h` and `\v`.
            let plain = "(*NO_AUTO_POSSESS)" + source
            guard self.obstacle(source, ignoresCase: ignoresCase) == nil,
                let reference = try? BacktrackingPattern(plain, ignoresCase: ignoresCase)
            else { continue }
            portable += 1
            let pattern = try Pattern(source, ignoresCase: ignoresCase)
            for _ in 0..<24 {
                let text = String(String.UnicodeScalarView(random.some(Self.characters, most: 4)))
                let expected = reference.match(text)
                guard expected != .limited, pattern.match(text) != expected else { continue }
                differences.append("\([source, text]) \(ignoresCase) \(expected)")
                break
            }
        }
        for difference in differences.sorted(by: { $0.count < $1.count }).prefix(30) {
            Issue.record("\(difference)")
        }
        #expect(portable > count * 3 / 4)
    }

    @Test("Letters have the same other cases as in PCRE2")
    func cases() throws {
        let assigned = try BacktrackingPattern(#"\P{Cn}"#)
        let points: [UInt32] =
            Array(0x41...0x2DFF) + Array(0xA640...0xABBF) + Array(0x10400...0x105BF)
        for scalar in points.compactMap(Unicode.Scalar.init) where scalar.properties.isCased {
            let source = String(scalar)
            let others = [
                source.uppercased(), source.lowercased(), source.uppercased().lowercased(),
            ]
            .filter { $0.unicodeScalars.count == 1 && assigned.match($0) == .matched }
            guard assigned.match(source) == .matched else { continue }
            let pattern = try Pattern(source, ignoresCase: true)
            let reference = try BacktrackingPattern(source, ignoresCase: true)
            #expect(others.allSatisfy { pattern.match($0) == reference.match($0) }, "\(source)")
        }
    }

    @Test("Categories begin and end as in PCRE2", arguments: ["L", "Lu", "M", "Nd", "P", "S", "Z"])
    func categories(_ name: String) throws {
        var compiler = PatternCompiler()
        let set = try compiler.program("\\p{\(name)}", ignoresCase: false).classes[0]
        let reference = try BacktrackingPattern("\\p{\(name)}")
        let ends = set.ranges.flatMap { [$0.lowerBound, $0.upperBound] }.compactMap(
            Unicode.Scalar.init
        )
        #expect(!ends.isEmpty && ends.allSatisfy { reference.match(String($0)) == .matched })
    }

    @Test("Threads cross the words of a long program in both directions")
    func longProgram() throws {
        let pattern = try Pattern("^(?:a{70}é{70}|b)+c$")
        let round = String(repeating: "a", count: 70) + String(repeating: "é", count: 70)
        #expect(pattern.match(round + "b" + round + "c") == .matched)
        #expect(pattern.match(round + "a" + round + "c") == .unmatched)
    }

    @Test("A pattern without a program names the cause")
    func causes() {
        let causes: [String: Unportable] = [
            "a(?=b)": .lookAround("(?="), "(?<!a)b": .lookAround("(?<!"),
            #"(a)\1"#: .backReference(#"\1"#), "a{1,2}+": .possessive("{1,2}+"),
            "(?>a)": .possessive("(?>"), "(a(?R)?)": .syntax("(?R"), #"a\Kb"#: .syntax(#"\K"#),
            #"\p{Greek}"#: .syntax(#"\p{Greek}"#), "a{,2}": .syntax("{,2}"),
            "(*UCP)a": .syntax("(*"),
            #"[\D\pL]"#: .syntax(#"[\D\pL]"#), "a{2048}": .tooLarge,
            "((a{999}){999}){999}": .tooLarge,
            String(repeating: #"\pL"#, count: 100): .tooLarge,
        ]
        for (source, cause) in causes { #expect(self.obstacle(source) == cause, "\(source)") }
        #expect(self.obstacle("a{2047}") == nil)
        #expect(self.obstacle("(((){65535}){65535}){65535}") == nil)
    }

    @Test("The patterns of one compiler share a limit")
    func sharedLimit() {
        var compiler = PatternCompiler()
        let programs = (0..<256).compactMap { _ in
            try? compiler.program("a{2000}", ignoresCase: false)
        }
        #expect(programs.count == 33)
        #expect(throws: Unportable.tooMany) { try compiler.program("a", ignoresCase: false) }
    }
}
