/// Clauses that must all be met.
struct ClauseList: ~Copyable, Sendable {
    private let clauses: FixedList<CompiledClause>

    init(_ clauses: [Clause], _ patterns: CompiledPatterns) {
        self.clauses = FixedList(clauses) { CompiledClause($0, patterns) }
    }

    /// The most work of testing all of them.
    func work(for context: borrowing EvaluationContext) -> Int {
        var work = 0
        for index in self.clauses.indices { work += self.clauses[index].work(for: context) }
        return work
    }

    /// The position of the first clause that `context` does not meet; `nil` when it meets all.
    @inline(always) func firstUnmet(
        _ context: borrowing EvaluationContext,
        in scope: borrowing some EvaluationScope,
        depth: Int,
        _ effort: inout Effort
    ) -> Int? {
        for index in self.clauses.indices
        where !self.clauses[index].isMet(context, in: scope, depth: depth, &effort) {
            return index
        }
        return nil
    }

    /// Whether `context` meets all of them; one that it does not meet is enough, whatever is not
    /// known of others.
    func verdict(
        _ context: borrowing EvaluationContext,
        in scope: borrowing some EvaluationScope,
        depth: Int,
        _ effort: inout Effort
    ) -> Verdict {
        var verdict = Verdict.holds
        for index in self.clauses.indices {
            switch self.clauses[index].met(context, in: scope, depth: depth, &effort) {
            case .holds: break
            case .unknown: verdict = .unknown
            case .fails, .undecided: return .fails
            }
        }
        return verdict
    }
}
