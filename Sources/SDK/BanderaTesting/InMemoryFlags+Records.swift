public import BanderaClient
public import Flags

extension InMemoryFlags {
    /// An evaluation that was made.
    public struct RecordedEvaluation: Hashable, Sendable, CustomStringConvertible {
        /// The flag's key.
        public let key: String
        /// Who it was evaluated for.
        public let context: EvaluationContext
        /// What came out.
        public let evaluation: Evaluation

        /// What came out, for whom.
        public var description: String {
            let value =
                self.evaluation.value?.description ?? self.evaluation.errorCode?.rawValue ?? ""
            return "\(self.key) = \(value) for '\(self.context.targetingKey)'"
        }
    }

    /// An event that was tracked.
    public struct RecordedEvent: Hashable, Sendable {
        /// What happened.
        public let event: UsageEvent
        /// The flag's key.
        public let key: String
        /// The variation that it was counted for.
        public let variation: String?
        /// Whom it happened to.
        public let context: EvaluationContext
    }
}
