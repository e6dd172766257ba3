/// Estimates of the work of patterns, in about nanoseconds; they are the same on every machine.
extension Pattern {
    private static let baseWork = 10_000
    private static let workPerSourceByte = 300
    private static let workPerProgramUnit = 200
    private static let workPerFoldedPoint = 5

    /// The work of compiling `source`; finding it out takes at most that of one program.
    package static func work(compiling source: String, ignoresCase: Bool) -> Int {
        guard source.utf8.count <= PatternLimits.patternBytesMax else { return Self.baseWork }
        var compiler = PatternCompiler()
        _ = try? compiler.program(source, ignoresCase: ignoresCase)
        return Self.work(source, ignoresCase, units: min(compiler.work, PatternLimits.workMax))
    }

    /// The most that `work(compiling:ignoresCase:)` can be; finding it out takes one pass over the text.
    package static func workBound(compiling source: String, ignoresCase: Bool) -> Int {
        Self.work(source, ignoresCase, units: PatternLimits.workMax)
    }

    private static func work(_ source: String, _ ignoresCase: Bool, units: Int) -> Int {
        Self.baseWork + source.utf8.count * Self.workPerSourceByte + units * Self.workPerProgramUnit
            + Self.foldedPoints(in: source, ignoresCase: ignoresCase) * Self.workPerFoldedPoint
    }

    /// An upper bound of the code points in ranges, each of which PCRE2 visits if it ignores case.
    ///
    /// It does not depend on the syntax around them: each hyphen can end a range at any code point that is named.
    private static func foldedPoints(in source: String, ignoresCase: Bool) -> Int {
        var reader = PatternReader(source)
        var (mayFold, hyphens, points) = (ignoresCase, 0, [Int]())
        while let scalar = reader.next() {
            let position = reader.position
            var point = scalar.value
            if scalar == "-" {
                hyphens += 1
            } else if scalar == "(", reader.skip("?") {
                let options = reader.text { $0 == "^" || $0.properties.isAlphabetic }
                mayFold = mayFold || options.contains("i")
            } else if scalar == "{" {
                // `\x{…}`, `\o{…}` or `\N{U+…}`, with any number of leading zeros.
                let letter = position > 1 ? reader.peek(-2) : nil
                _ = reader.text { " \tU+0".unicodeScalars.contains($0) }
                if letter == "x" || letter == "o" || letter == "N" {
                    point = reader.number(radix: letter == "o" ? 8 : 16, digitsMax: 7) ?? 0
                }
            }
            reader.position = position
            points.append(Int(min(point, CodePointSet.last)))
        }
        return mayFold ? points.sorted(by: >).prefix(hyphens).reduce(0, +) : 0
    }
}
