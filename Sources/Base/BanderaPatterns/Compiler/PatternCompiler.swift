/// Compiles the regular subset of PCRE2's syntax to programs.
///
/// The patterns of one compiler share `PatternLimits.totalWorkMax`, which bounds its time and the
/// size of its programs. It takes any text, but does not refuse every pattern that PCRE2 refuses.
package struct PatternCompiler {
    /// The instructions and ranges that it has produced, kept or not.
    package private(set) var work = 0

    package init() {}

    /// The program of `source`; with `ignoresCase`, letters stand for themselves in either case.
    package mutating func program(
        _ source: String,
        ignoresCase: Bool
    ) throws(Unportable) -> PatternProgram {
        guard self.work < PatternLimits.totalWorkMax else { throw .tooMany }
        guard source.utf8.count <= PatternLimits.patternBytesMax else { throw .tooLarge }
        var parser = PatternParser(source, ignoresCase: ignoresCase)
        defer { self.work += parser.work }
        return try parser.program()
    }
}

/// The reason that a pattern has no program, with the construct as it is written.
package enum Unportable: Error, Hashable, Sendable {
    case lookAround(String)
    case backReference(String)
    /// A possessive quantifier or an atomic group.
    case possessive(String)
    /// Another construct that is not regular, is rare, or depends on the version of PCRE2.
    case syntax(String)
    case tooLarge
    /// Earlier patterns have used up the work of the compiler.
    case tooMany
}
