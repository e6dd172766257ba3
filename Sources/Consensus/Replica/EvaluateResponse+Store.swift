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
        let view = store.view(of: request.environment)
        let compiled = view?.compiledFlag(request.key)
        let evaluation =
            explanation?.evaluation
            ?? view.flatMap { compiled?.evaluate(request.context, now: time, in: $0) }
            ?? Evaluation(error: .flagNotFound)
        self.init(
            evaluation: evaluation,
            revision: store.applied,
            node: node.id.rawValue,
            region: node.region,
            routed: routed,
            explanation: explanation,
            isStale: isStale,
            isFractional: compiled?.flag.isFractional(evaluation) == true
        )
    }
}
