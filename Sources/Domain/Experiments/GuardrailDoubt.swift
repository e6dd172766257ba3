internal import Flags
internal import Statistics

/// A reason why the figures of a guardrail cannot rule out harm.
///
/// The raw value is stored as the `problem` of the result, where two figures can follow it after a colon.
enum GuardrailDoubt: String {
    case missingValues = "more units lack a value than in the control group"
    case missingValuesAlone = "the share of units with a value is lower than expected"
    case fewerValues = "units report fewer values than in the control group"
    case unansweredEvaluations = "there are fewer values per evaluation than in the control group"
    case unansweredEvaluationsAlone = "there are fewer values per evaluation than expected"
    case valuesUnderWay = "values are missing, and may be under way"
    case unequalEvaluations = "the evaluations per unit differ from those of the control group"
    case unexposedUnits = "units without an exposure report events of the flag"
    case unevenEvaluations = "a difference in evaluations per unit may hide requests that hang"
    case overlap = "units that got several variations may be harmed"
    case cap = "the cap may hide harm"
    case busyUnits = "a few busy units exceed the maximum"
    case worseThanEarlierControl = "the value is worse than in the control group of an earlier step"
    case failingVariation = "the errors of one variation exceed the limit"
    case uncountedErrors = "the errors in the usage exceed the limit"
    case errorsWithoutAttributes = "errors lack an attribute that the audience needs"
    case errorsAfterEnd = "the errors exceed the limit after the end of the release"
}

extension GuardrailResult {
    var doubt: GuardrailDoubt? {
        guard self.guardrail.metric != nil else { return nil }
        return GuardrailDoubt(rawValue: String(self.problem.prefix { $0 != ":" }))
    }

    /// The figures of its doubt; zero if it has none.
    var doubtedFigures: (found: Double, expected: Double) {
        let numbers = self.problem.split(separator: " ").compactMap { Double($0) }
        return (numbers.first ?? 0, numbers.last ?? 0)
    }

    /// Keeps it from passing because of so many units.
    mutating func hold(_ doubt: GuardrailDoubt, units: Int) {
        if self.status == .passed { self.status = .undecided }
        (self.problem, self.blockingUnits) = (doubt.rawValue, UInt64(units))
    }

    /// Keeps it from passing because a figure is not as expected.
    mutating func hold(_ doubt: GuardrailDoubt, found: Double, expected: Double) {
        self.hold(doubt, units: 0)
        self.note(doubt, found: found, expected: expected)
    }

    /// Names a doubt with its figures, and keeps the status.
    mutating func note(_ doubt: GuardrailDoubt, found: Double, expected: Double) {
        let figures = [found, expected].map { ($0 * 10_000).rounded() / 10_000 }
        (self.problem, self.blockingUnits) = (
            "\(doubt.rawValue): \(figures[0]) against \(figures[1])", 0
        )
    }
}

extension SequentialTest {
    /// Whether a number of events is significantly lower than another, and by more than a tenth.
    func shows(_ lower: Sample, below higher: Sample) -> Bool {
        let gap = higher.difference(to: lower)
        let reach = self.oneSidedCriticalValue(count: gap.count) * gap.standardError
        return gap.value > max(reach, higher.value / 10)
    }
}
