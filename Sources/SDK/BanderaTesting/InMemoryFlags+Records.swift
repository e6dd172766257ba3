public import BanderaClient
public import Flags

extension InMemoryFlags {
    /// A recorded flag evaluation.
    public struct RecordedEvaluation: Hashable, Sendable, CustomStringConvertible {
        /// The flag's key.
        public let key: String
        /// The context that the flag was evaluated for.
        public let context: EvaluationContext
        /// The result of the evaluation.
        public let evaluation: Evaluation

        /// The flag's key, the result and the targeting key.
        public var description: String {
            let value =
                self.evaluation.value?.description ?? self.evaluation.errorCode?.rawValue ?? ""
            return "\(self.key) = \(value) for '\(self.context.targetingKey)'"
        }
    }

    /// A recorded usage event.
    public struct RecordedEvent: Hashable, Sendable {
        /// The tracked event.
        public let event: UsageEvent
        /// The flag's key.
        public let key: String
        /// The variation that the event was counted for.
        public let variation: String?
        /// The context of the user that the event belongs to.
        public let context: EvaluationContext
    }
}
