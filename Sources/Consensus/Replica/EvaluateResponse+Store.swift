package import BanderaClientProtocol
package import FlagStore
package import Flags
package import PeerProtocol
internal import Raft

extension EvaluateResponse {
    /// What a node answers from the state that it has.
    package init(
        _ request: EvaluateRequest,
        in store: FlagStore,
        by node: Member,
        now: Timestamp,
        routed: Bool = false,
        isStale: Bool = false
    ) {
        let time = request.time ?? now
        let explanation =
            request.wantsExplanation
            ? store.explain(request.environment, request.key, request.context, now: time) : nil
        let evaluation =
            explanation?.evaluation
            ?? store.evaluate(request.environment, request.key, request.context, now: time)
        self.init(
            evaluation: evaluation,
            revision: store.applied,
            node: node.id.rawValue,
            region: node.region,
            routed: routed,
            explanation: explanation,
            isStale: isStale,
            // Only a number is worth another look at the flag.
            isFractional: evaluation.value?.kind == .number
                && store.flag(request.environment, request.key)?.flag.isFractional(evaluation)
                    == true
        )
    }
}

extension Flag {
    /// Whether a value of the flag is a number, and some other value has a fraction.
    package func isFractional(_ evaluation: Evaluation) -> Bool {
        guard case .number? = evaluation.value else { return false }
        return self.variations.contains { variation in
            guard case .number(let number) = variation.value else { return false }
            return number.magnitude < 0x1p53 && Int64(exactly: number) == nil
        }
    }
}
