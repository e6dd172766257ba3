internal import BanderaPatterns

extension Command {
    /// Checks that the command's regular expressions compile, and do so quickly.
    ///
    /// Call this before proposing a command, never when applying it. Nodes may have different
    /// versions of the regular expression library, and all nodes must apply a command identically.
    public func checkPatterns() throws(FlagsError) {
        var budget = PatternBudget()
        try budget.check(self)
    }

    /// Whether it brings regular expressions.
    package var hasPatterns: Bool {
        self.rules.contains { $0.contains { $0.comparison == .matches } }
    }

    /// An upper bound of the work of compiling those that are not `known`, which is found without compiling.
    package func patternWork(besides known: CompiledPatterns) -> Int {
        var work = 0
        for clause in self.rules.joined() {
            for source in clause.patterns where known[source, of: clause] == nil {
                work += Pattern.workBound(compiling: source, ignoresCase: clause.ignoresCase)
            }
        }
        return work
    }

    /// The rules that it gives a flag.
    var flagRules: [Rule] {
        switch self {
        case .createFlag(_, let definition), .restoreFlag(_, _, let definition, _):
            definition.targeting.rules
        case .updateFlag(_, _, let patch): patch.rules ?? []
        default: []
        }
    }

    private var rules: [[Clause]] {
        if case .putSegment(_, let segment) = self {
            segment.rules
        } else {
            self.flagRules.map(\.clauses)
        }
    }
}

extension FlagDefinition {
    /// Checks that the regular expressions in the flag's rules compile, and do so quickly.
    public func checkPatterns() throws(FlagsError) {
        var budget = PatternBudget()
        try budget.check(self.targeting.rules)
    }
}

extension SegmentDefinition {
    /// Checks that the regular expressions in the segment's rules compile, and do so quickly.
    public func checkPatterns() throws(FlagsError) {
        var budget = PatternBudget()
        try budget.check(self)
    }
}
