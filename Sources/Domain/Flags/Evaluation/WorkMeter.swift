/// Evaluates flags for one context within a budget of work, in about nanoseconds.
///
/// It estimates the worst case of each flag and segment before the evaluator gets it, so the budget is never
/// exceeded, and evaluations without a meter pay nothing for it.
package final class WorkMeter: EvaluationScope {
    /// The estimated work so far; above the budget once something was withheld.
    package private(set) var work = 0
    /// Not generic, so that the evaluator is specialized for the meter.
    private let scope: any EvaluationScope
    private let context: EvaluationContext
    private let budget: Int

    package init(_ scope: any EvaluationScope, for context: EvaluationContext, budget: Int) {
        (self.scope, self.context, self.budget) = (scope, context, budget)
    }

    /// The value of a flag; `nil` if the budget is used up.
    package func evaluate(_ key: FlagKey, now: Timestamp) -> Evaluation? {
        self.evaluate(found: self.scope.compiledFlag(key), now: now)
    }

    /// The same for the result of a lookup in the scope.
    package func evaluate(found flag: CompiledFlag?, now: Timestamp) -> Evaluation? {
        let evaluation = self.admit(flag)?.evaluate(self.context, now: now, in: self)
        return self.work > self.budget ? nil : evaluation ?? Evaluation(error: .flagNotFound)
    }

    package func compiledFlag(_ key: FlagKey) -> CompiledFlag? {
        self.admit(self.scope.compiledFlag(key))
    }

    package func compiledSegment(_ key: String) -> CompiledSegment? {
        self.admit(self.scope.compiledSegment(key)) { $0.work(for: self.context) }
    }

    private func admit(_ flag: CompiledFlag?) -> CompiledFlag? {
        self.admit(flag) { $0.work(for: self.context) }
    }

    private func admit<Part>(_ part: Part?, _ work: (Part) -> Int) -> Part? {
        guard let part, self.work <= self.budget else { return nil }
        self.work += EvaluationWork.lookup + work(part)
        return self.work <= self.budget ? part : nil
    }
}

/// The prices of evaluations, in about nanoseconds.
enum EvaluationWork {
    /// Finding a flag or a segment, or a unit in one of their lists.
    static let lookup = 100
    /// A clause, apart from the value that it looks at.
    static let clause = 20
    /// The regular expressions of a clause, which use up the steps of an evaluation at this point.
    static let patternsMax = 4 * FlagsLimits.evaluationStepsMax * FlagsLimits.matchWorkPerStep

    /// The bytes that a clause reads of a value; each element of a list counts for some more.
    static func size(of value: Value) -> Int {
        switch value {
        case .string(let text): 4 + text.utf8.count
        case .array(let elements): elements.reduce(0) { $0 + 8 + Self.size(of: $1) }
        case .null, .bool, .number, .object: 4
        }
    }
}
