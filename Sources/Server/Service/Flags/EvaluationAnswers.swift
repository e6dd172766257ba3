package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
internal import Ledger
package import PeerProtocol
internal import Raft
internal import Replica

/// Evaluates a flag, now or in the past, on this node, whichever region was asked for.
extension EvaluateRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> EvaluateResponse {
        let current = self.currentAnswer(
            in: context.store,
            to: context.caller,
            from: context.node.local,
            now: context.now,
            isStale: context.isStale
        )
        if let current { return current }
        return try await self.pastAnswer(in: context)
    }

    /// Evaluates the flag without waiting; `nil` if that needs the history.
    package func currentAnswer(
        in store: FlagStore,
        to caller: Caller,
        from node: Member,
        now: Timestamp,
        isStale: Bool
    ) -> EvaluateResponse? {
        guard !self.isHidden(from: caller, in: store) else {
            return EvaluateResponse(
                evaluation: Evaluation(error: .flagNotFound),
                revision: store.applied,
                node: node.id.rawValue,
                region: node.region,
                routed: false,
                isStale: isStale
            )
        }
        guard self.asOf == .zero, !self.isPast(in: store) else { return nil }
        return EvaluateResponse(self, in: store, by: node, now: now, isStale: isStale)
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
    ) async throws(Status) -> EvaluateResponse {
        guard self.asOf <= context.store.applied else {
            throw .notYet(self.asOf, context.store.applied)
        }
        let node = context.node.local
        let present = context.now
        let revision = context.store.applied
        return try await context.records(of: self.environment.organization) {
            ledger throws(Status) in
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
