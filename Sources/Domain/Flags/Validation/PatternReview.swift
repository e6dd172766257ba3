internal import BanderaPatterns

/// The result of compiling the regular expressions of one flag or segment for other SDKs.
private struct PatternReview {
    /// The usual size of an instruction or a range in JSON.
    private static let unitBytes = 16

    private var compiler = PatternCompiler()
    /// A warning for each pattern without a program, with the index of its rule.
    private(set) var warnings: [(rule: Int, text: Phrase)] = []

    init(_ rules: some Sequence<[Clause]>) {
        for (index, clauses) in rules.enumerated() {
            for clause in clauses {
                for source in clause.patterns {
                    do {
                        _ = try self.compiler.program(source, ignoresCase: clause.ignoresCase)
                    } catch {
                        let text = Phrase.unportablePattern(
                            TextRules.abridged(source),
                            error.phrase
                        )
                        self.warnings.append((index, text))
                    }
                }
            }
        }
    }

    var programBytes: Int { self.compiler.work * Self.unitBytes }
}

extension Command {
    /// A warning for each regular expression that only nodes and the Swift SDK can match.
    package var patternWarnings: [Phrase] {
        guard case .putSegment(_, let definition) = self else {
            return self.flagRules.patternWarnings
        }
        return PatternReview(definition.rules).warnings.map { .inRule($0.rule + 1, $0.text) }
    }
}

extension FlagDefinition {
    /// About how many bytes the programs of its regular expressions take in JSON.
    package var programBytes: Int { self.targeting.rules.review.programBytes }
}

extension SegmentDefinition {
    /// About how many bytes the programs of its regular expressions take in JSON.
    package var programBytes: Int { PatternReview(self.rules).programBytes }
}

extension [Rule] {
    package var hasPatterns: Bool {
        self.contains { $0.clauses.contains { $0.comparison == .matches } }
    }

    fileprivate var review: PatternReview { PatternReview(self.lazy.map(\.clauses)) }

    fileprivate var patternWarnings: [Phrase] {
        self.review.warnings.map { .inNamedRule(TextRules.abridged(self[$0.rule].id), $0.text) }
    }
}

extension Unportable {
    fileprivate var phrase: Phrase {
        switch self {
        case .lookAround(let text): .hasLookAround(text)
        case .backReference(let text): .hasBackReference(text)
        case .possessive(let text): .hasPossessive(TextRules.abridged(text))
        case .syntax(let text): .hasUnportableSyntax(TextRules.abridged(text))
        case .tooLarge: .programTooLarge
        case .tooMany: .programsTooLarge
        }
    }
}
