package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
internal import Flags
internal import Ledger
internal import PeerProtocol
internal import Raft
internal import Replica

/// What a flag is, or was, for a context: answered by this node, whichever region was asked for.
extension EvaluateRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<EvaluateResponse> {
        guard !self.isHidden(from: context.caller, in: context.store) else {
            return .state(
                EvaluateResponse(
                    evaluation: Evaluation(error: .flagNotFound),
                    revision: context.store.applied,
                    node: context.local.id.rawValue,
                    region: context.local.region,
                    routed: false,
                    isStale: context.isStale
                )
            )
        }
        guard self.asOf == .zero, !self.isPast(in: context.store) else {
            return try self.pastAnswer(in: context)
        }
        return .state(
            EvaluateResponse(
                self,
                in: context.store,
                by: context.local,
                now: context.now,
                isStale: context.isStale
            )
        )
    }

    /// Whether the caller, an application on a user's device, may not know that there is the flag.
    package func isHidden(from caller: Caller, in store: FlagStore) -> Bool {
        caller.authority.role == .clientSDK
            && store.flag(self.environment, self.key)?.flag.isHiddenFromClients == true
    }

    /// Whether something may have changed since the time that is asked about.
    package func isPast(in store: FlagStore) -> Bool { self.time.map { $0 < store.time } ?? false }

    private func pastAnswer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<EvaluateResponse> {
        guard self.asOf <= context.store.applied else {
            throw .notYet(self.asOf, context.store.applied)
        }
        let (node, present) = (context.local, context.now)
        return .records(of: self.environment.organization) { ledger, revision throws(Status) in
            let (past, then) = try Status.reading { () throws(LedgerError) in
                var asOf = self.asOf
                if asOf == .zero, let time = self.time { asOf = try ledger.revision(at: time) }
                return (
                    try ledger.contents(of: self.environment, asOf: asOf),
                    self.time == nil ? try ledger.time(of: asOf) : nil
                )
            }
            let rules = Ruleset(
                environment: self.environment,
                revision: past.revision,
                flags: past.flags,
                segments: past.segments
            )
            let now = self.time ?? then ?? present
            let explanation = rules.explain(self.key, self.context, now: now)
            let flag = past.flags.first { $0.key == self.key }
            return EvaluateResponse(
                evaluation: explanation.evaluation,
                revision: revision,
                node: node.id.rawValue,
                region: node.region,
                routed: false,
                explanation: self.wantsExplanation ? explanation : nil,
                isFractional: flag?.isFractional(explanation.evaluation) == true
            )
        }
    }
}
