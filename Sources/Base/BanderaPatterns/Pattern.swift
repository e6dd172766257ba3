/// A compiled regular expression in the syntax of PCRE2: immutable and shared by any number of threads.
///
/// It is found anywhere in a text, unless it is anchored; `$` is the end of the text only. A portable
/// pattern, which is one that has a `PatternProgram`, matches in linear time. Any other is left to
/// PCRE2, which gives up at `PatternLimits`. A match does not allocate.
package final class Pattern: Sendable {
    /// What became of a match.
    package enum Outcome: Hashable, Sendable {
        case matched
        case unmatched
        /// It was given up at a limit: nobody knows.
        case limited
    }

    private enum Engine {
        case linear(Automaton)
        case backtracking(BacktrackingPattern)
    }

    private let engine: Engine
    /// The length of the program; 0 without one.
    private let instructions: Int

    /// Compiles `source`; with `ignoresCase`, letters stand for themselves in either case.
    package init(_ source: String, ignoresCase: Bool = false) throws(PatternError) {
        // PCRE2 decides what is valid.
        let backtracking = try BacktrackingPattern(source, ignoresCase: ignoresCase)
        var compiler = PatternCompiler()
        let program = try? compiler.program(source, ignoresCase: ignoresCase)
        self.engine = program.map { .linear(Automaton($0)) } ?? .backtracking(backtracking)
        self.instructions = program?.code.count ?? 0
    }

    /// The most instructions that a match visits in a text of this size; 0 if it runs no program.
    package func work(forBytes bytes: Int) -> Int {
        bytes <= PatternLimits.subjectBytesMax ? bytes * self.instructions : 0
    }

    /// Whether PCRE2 matches it.
    package var backtracks: Bool { self.instructions == 0 }

    /// About the most nanoseconds that a match takes for each byte of a text.
    package var workPerByte: Int {
        // PCRE2 applies its limit of steps to each position anew.
        self.backtracks ? Int(PatternLimits.matchStepsMax) : 4 * self.instructions
    }

    /// Looks for the expression in `text`.
    package func match(_ text: borrowing String) -> Outcome {
        switch self.engine {
        case .linear(let automaton):
            let bytes = text.utf8.span
            guard bytes.count <= PatternLimits.subjectBytesMax else { return .limited }
            return automaton.matches(bytes) ? .matched : .unmatched
        case .backtracking(let pattern):
            return pattern.match(text)
        }
    }
}
