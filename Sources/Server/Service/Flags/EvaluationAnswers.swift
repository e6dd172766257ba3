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
        guard !self.readsHistory(of: context.store, for: context.caller) else {
            return try await self.pastAnswer(in: context)
        }
        return try await context.evaluate(for: self.environment.organization) {
            self.currentAnswer(
                in: context.store,
                to: context.caller,
                from: context.node.local,
                now: context.now,
                isStale: context.isStale,
                budget: $0
            )
        }
    }

    /// Evaluates the flag inline; `nil` if that needs the history, an explanation or much work.
    package func quickAnswer(
        in store: FlagStore,
        to caller: Caller,
        from node: Member,
        now: Timestamp,
        isStale: Bool
    ) -> EvaluateResponse? {
        // An explanation searches the lists of segments for similar values.
        guard !self.wantsExplanation, !self.readsHistory(of: store, for: caller) else { return nil }
        return self.currentAnswer(
            in: store,
            to: caller,
            from: node,
            now: now,
            isStale: isStale,
            budget: FlagsLimits.loopWorkMax
        )
    }

    /// Whether the answer is that of an earlier state.
    package func readsHistory(of store: FlagStore, for caller: Caller) -> Bool {
        (self.asOf != .zero || self.isPast(in: store)) && !self.isHidden(from: caller, in: store)
    }

    private func currentAnswer(
        in store: FlagStore,
        to caller: Caller,
        from node: Member,
        now: Timestamp,
        isStale: Bool,
        budget: Int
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
        return EvaluateResponse(
            self,
            in: store,
            by: node,
            now: now,
            budget: budget,
            isStale: isStale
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
            let meter = WorkMeter(rules, for: self.context, budget: FlagsLimits.requestWorkMax)
            guard meter.evaluate(self.key, now: now) != nil else { throw .tooMuchWork }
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

extension Status {
    /// The refusal of evaluations beyond the budget of a request; repeating it does not help.
    static var tooMuchWork: Status { .invalid(.contextTooCostly) }
}
