internal import BanderaPatterns

/// Checks that the regular expressions of one request compile, within a budget of work.
///
/// Every node compiles them when it applies the request, and again at each start. Those that their flag or segment
/// has already are free, so what is stored can always be edited.
package struct PatternBudget {
    /// In about nanoseconds.
    private var remaining: Int
    private let isSingle: Bool
    private var refuses = true

    /// For a check that does not know what is stored: it leaves what is too costly to the node's plan.
    package static var preliminary: PatternBudget {
        var budget = PatternBudget(changes: FlagsLimits.flagsPerEnvironmentMax)
        budget.refuses = false
        return budget
    }

    /// For one object that was accepted once, and returns or is copied.
    package static var unlimited: PatternBudget {
        var budget = PatternBudget()
        budget.remaining = .max
        return budget
    }

    /// - Parameter changes: the number of changes in the request.
    package init(changes: Int = 1) {
        self.remaining =
            min(max(1, changes), FlagsLimits.patternChangesMax) * FlagsLimits.patternWorkMax
            + max(0, changes - 1) * FlagsLimits.patternWorkPerChange
        self.isSingle = changes <= 1
    }

    /// Checks the expressions of a command that are not `known`.
    package mutating func check(
        _ command: Command,
        besides known: CompiledPatterns = CompiledPatterns()
    ) throws(FlagsError) {
        // An earlier revision was accepted once, and may be needed in an emergency.
        if case .restoreFlag = command, self.isSingle { self = .unlimited }
        if case .putSegment(_, let segment) = command { try self.check(segment, besides: known) }
        try self.check(command.flagRules, besides: known)
    }

    /// The same for the rules of a flag.
    package mutating func check(
        _ rules: [Rule],
        besides known: CompiledPatterns = CompiledPatterns()
    ) throws(FlagsError) {
        for (index, rule) in rules.enumerated() {
            try FlagsError.checking("rules[\(index)]") { () throws(FlagsError) in
                try self.check(rule.clauses, known) {
                    .inNamedRule(TextRules.abridged(rule.id), $0)
                }
            }
        }
    }

    /// The same for a segment.
    package mutating func check(
        _ segment: SegmentDefinition,
        besides known: CompiledPatterns = CompiledPatterns()
    ) throws(FlagsError) {
        for (index, clauses) in segment.rules.enumerated() {
            try FlagsError.checking("rules[\(index)]") { () throws(FlagsError) in
                try self.check(clauses, known) { .inRule(index + 1, $0) }
            }
        }
    }

    private mutating func check(
        _ clauses: [Clause],
        _ known: CompiledPatterns,
        _ inRule: (Phrase) -> Phrase
    ) throws(FlagsError) {
        for clause in clauses {
            for source in clause.patterns
            where self.remaining >= 0 && known[source, of: clause] == nil {
                self.remaining -= Pattern.work(compiling: source, ignoresCase: clause.ignoresCase)
                let name = TextRules.abridged(source)
                guard self.remaining >= 0 else {
                    if self.refuses { throw FlagsError(.invalidTargeting, .costlyPatterns(name)) }
                    return
                }
                do {
                    _ = try Pattern(source, ignoresCase: clause.ignoresCase)
                } catch {
                    let problem = Phrase.invalidPattern(
                        name,
                        error.phrase(about: source),
                        error.offset
                    )
                    throw FlagsError(.invalidTargeting, inRule(problem))
                }
            }
        }
    }
}

extension PatternError {
    /// The problem, translated if it is among the common errors of PCRE2.
    fileprivate func phrase(about source: String) -> Phrase {
        guard self.code != .tooLong else {
            return .tooManyBytes(
                Phrase.thePattern,
                source.utf8.count,
                PatternLimits.patternBytesMax
            )
        }
        return switch self.number {
        case 101: .trailingBackslash
        case 103: .unknownPatternEscape
        case 106: .unclosedClass
        case 108: .reversedRange
        case 109: .strayQuantifier
        case 114: .unclosedGroup
        case 122: .unopenedGroup
        default: .untranslated(self.message)
        }
    }
}
