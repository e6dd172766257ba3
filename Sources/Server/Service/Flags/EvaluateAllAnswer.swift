package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags

/// Evaluates all flags of an environment for a context, except the archived ones.
extension EvaluateAllRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> EvaluateAllResponse {
        guard let view = context.store.view(of: self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let values = try await context.evaluate(for: self.environment.organization) {
            self.values(in: view, for: context.caller, now: context.now, budget: $0)
        }
        return EvaluateAllResponse(
            revision: context.store.applied,
            values: values,
            isStale: context.isStale
        )
    }

    /// Evaluates inline, because a thread hop costs more; `nil` if there are many flags, or they take much work.
    package func quickAnswer(
        in store: FlagStore,
        to caller: Caller,
        now: Timestamp,
        isStale: Bool
    ) -> EvaluateAllResponse? {
        guard let view = store.view(of: self.environment),
            view.flagCount <= ServiceLimits.evaluationsAtOnceMax,
            let values = self.values(
                in: view,
                for: caller,
                now: now,
                budget: FlagsLimits.loopWorkMax
            )
        else { return nil }
        return EvaluateAllResponse(revision: store.applied, values: values, isStale: isStale)
    }

    private func values(
        in view: EnvironmentView,
        for caller: Caller,
        now: Timestamp,
        budget: Int
    ) -> [WatchEvent.Values.FlagValue]? {
        let meter = WorkMeter(view, for: self.context, budget: budget)
        let isClient = caller.authority.role == .clientSDK
        var values: [WatchEvent.Values.FlagValue] = []
        values.reserveCapacity(view.unarchivedCount)
        for stored in view.flags(after: nil, includeArchived: false) {
            let compiled = stored.compiled
            // An application on a user's device does not learn that there are such flags.
            if isClient, compiled.flag.isHiddenFromClients { continue }
            guard let evaluation = meter.evaluate(found: compiled, now: now) else { return nil }
            values.append(
                WatchEvent.Values.FlagValue(
                    flag: compiled.flag.key,
                    evaluation: evaluation,
                    isFractional: compiled.isFractional(evaluation)
                )
            )
        }
        return values
    }
}
