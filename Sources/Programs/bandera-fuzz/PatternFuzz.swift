internal import BanderaPatterns

/// A regular expression and, after a zero byte, a text: the program must answer as PCRE2 does.
enum PatternFuzz {
    static func run(_ input: [UInt8]) {
        let source = String(decoding: input.prefix { $0 != 0 }, as: UTF8.self)
        // Later versions of Unicode have other categories and cases beyond ASCII.
        let text = String(
            decoding: input.drop { $0 != 0 }.dropFirst().map { $0 & 0x7F },
            as: UTF8.self
        )
        for ignoresCase in [false, true] {
            var compiler = PatternCompiler()
            guard (try? compiler.program(source, ignoresCase: ignoresCase)) != nil,
                let pattern = try? Pattern(source, ignoresCase: ignoresCase),
                let expected = try? BacktrackingPattern(source, ignoresCase: ignoresCase).match(
                    text
                )
            else { continue }
            precondition(
                expected == .limited || pattern.match(text) == expected,
                "a program answers differently than PCRE2"
            )
        }
    }
}
