internal import BanderaPatterns

/// The regular expressions of one flag or segment.
///
/// Its next revision takes them over, so a change costs only the expressions that it brings.
package struct CompiledPatterns: Sendable {
    /// Bytes, because texts that Swift finds equal can match differently.
    private struct Key: Hashable {
        let source: [UInt8]
        let ignoresCase: Bool
    }

    private var patterns: [Key: Pattern] = [:]

    /// Creates an empty collection.
    package init() {}

    /// Compiles what `previous` lacks, and passes over what does not compile.
    init(_ rules: some Sequence<[Clause]>, previous: CompiledPatterns?) {
        for clause in rules.joined() {
            for source in clause.patterns {
                let key = Key(source: Array(source.utf8), ignoresCase: clause.ignoresCase)
                self.patterns[key] =
                    self.patterns[key] ?? previous?.patterns[key]
                    ?? (try? Pattern(source, ignoresCase: clause.ignoresCase))
            }
        }
    }

    subscript(source: String, of clause: Clause) -> Pattern? {
        self.patterns[Key(source: Array(source.utf8), ignoresCase: clause.ignoresCase)]
    }
}

extension Clause {
    /// Its regular expressions.
    var patterns: [String] {
        guard self.comparison == .matches else { return [] }
        return self.values.compactMap { if case .string(let source) = $0 { source } else { nil } }
    }
}
