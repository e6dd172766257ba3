/// A step-by-step trace of an evaluation.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct Explanation: Hashable, Sendable {
    /// One step of the evaluation order (design, section 7).
    public struct Step: Hashable, Sendable {
        /// The step's name, such as `prerequisite`, `override` or `rule`.
        public var name: String
        /// The names and values that the step examined, for display.
        public var inputs: [Value.Field]
        /// The step's result for display, such as `no match`, `matched` or `serves on`.
        public var outcome: String
        /// Whether the evaluation ended here.
        public var isDecisive: Bool

        /// Creates a step.
        public init(
            name: String,
            inputs: [Value.Field] = [],
            outcome: String,
            isDecisive: Bool = false
        ) {
            self.name = name
            self.inputs = inputs
            self.outcome = outcome
            self.isDecisive = isDecisive
        }
    }

    /// The steps in order, of which the last determined the result.
    public var steps: [Step]
    /// The result, which is the same as that of a normal evaluation.
    public var evaluation: Evaluation
    /// The flag's operators that this version does not support.
    ///
    /// Clauses with these operators evaluate to false.
    public var unknownOperators: [String]

    /// Creates an explanation.
    public init(steps: [Step], evaluation: Evaluation, unknownOperators: [String] = []) {
        self.steps = steps
        self.evaluation = evaluation
        self.unknownOperators = unknownOperators
    }
}
