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
        return try await context.compute(for: self.environment.organization) {
            EvaluateAllResponse(
                revision: context.store.applied,
                values: self.values(in: view, for: context.caller, now: context.now),
                isStale: context.isStale
            )
        }
    }

    /// Evaluates a small environment inline, because a thread hop costs more; `nil` for any other.
    package func quickAnswer(
        in store: FlagStore,
        to caller: Caller,
        now: Timestamp,
        isStale: Bool
    ) -> EvaluateAllResponse? {
        guard let view = store.view(of: self.environment),
            view.flagCount <= ServiceLimits.evaluationsAtOnceMax
        else { return nil }
        let values = self.values(in: view, for: caller, now: now)
        return EvaluateAllResponse(revision: store.applied, values: values, isStale: isStale)
    }

    private func values(
        in view: EnvironmentView,
        for caller: Caller,
        now: Timestamp
    ) -> [WatchEvent.Values.FlagValue] {
        let isClient = caller.authority.role == .clientSDK
        var values: [WatchEvent.Values.FlagValue] = []
        for stored in view.flags(after: nil, includeArchived: false) {
            let flag = stored.flag
            // An application on a user's device does not learn that there are such flags.
            if isClient, flag.isHiddenFromClients { continue }
            let evaluation = view.evaluate(flag.key, self.context, now: now)
            values.append(
                WatchEvent.Values.FlagValue(
                    flag: flag.key,
                    evaluation: evaluation,
                    isFractional: flag.isFractional(evaluation)
                )
            )
        }
        return values
    }
}
