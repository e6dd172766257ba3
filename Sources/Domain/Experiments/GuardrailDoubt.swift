internal import Flags

/// A reason why the figures of a guardrail cannot rule out harm.
///
/// The raw value is stored as the `problem` of the result.
enum GuardrailDoubt: String {
    case missingValues = "more units lack a value than in the control group"
    case fewerValues = "units report fewer values than in the control group"
    case overlap = "units that got several variations may be harmed"
    case cap = "the cap may hide harm"
    case busyUnits = "a few busy units exceed the maximum"
}

extension GuardrailResult {
    var doubt: GuardrailDoubt? {
        self.guardrail.metric == nil ? nil : GuardrailDoubt(rawValue: self.problem)
    }

    /// Keeps it from passing because of so many units.
    mutating func hold(_ doubt: GuardrailDoubt, units: Int) {
        if self.status == .passed { self.status = .undecided }
        (self.problem, self.blockingUnits) = (doubt.rawValue, UInt64(units))
    }
}
