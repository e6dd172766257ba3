package import BanderaClientProtocol
package import FlagStore
package import Flags
package import PeerProtocol
internal import Raft

extension EvaluateResponse {
    /// What a node answers from the state that it has; `nil` if that takes more work than `budget`.
    package init?(
        _ request: EvaluateRequest,
        in store: FlagStore,
        by node: Member,
        now: Timestamp,
        budget: Int,
        routed: Bool = false,
        isStale: Bool = false
    ) {
        var (evaluation, isFractional) = (Evaluation(error: .flagNotFound), false)
        if let view = store.view(of: request.environment), let flag = view.compiledFlag(request.key)
        {
            let meter = WorkMeter(view, for: request.context, budget: budget)
            guard let found = meter.evaluate(found: flag, now: request.time ?? now) else {
                return nil
            }
            (evaluation, isFractional) = (found, flag.isFractional(found))
        }
        let explanation =
            request.wantsExplanation
            ? store.explain(
                request.environment,
                request.key,
                request.context,
                now: request.time ?? now
            ) : nil
        self.init(
            evaluation: evaluation,
            revision: store.applied,
            node: node.id.rawValue,
            region: node.region,
            routed: routed,
            explanation: explanation,
            isStale: isStale,
            isFractional: isFractional
        )
    }
}
