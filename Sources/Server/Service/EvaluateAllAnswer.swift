package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Replica

/// What all flags of an environment are for a context; archived flags are left out.
extension EvaluateAllRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<EvaluateAllResponse> {
        guard let view = context.store.view(of: self.environment) else {
            throw .noEnvironment(self.environment)
        }
        let isClient = context.caller.authority.role == .clientSDK
        let (revision, now, isStale) = (context.store.applied, context.now, context.isStale)
        let compute: @Sendable () -> EvaluateAllResponse = {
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
            return EvaluateAllResponse(revision: revision, values: values, isStale: isStale)
        }
        // Few flags take less time than another thread takes to begin.
        guard view.flagCount > ServiceLimits.evaluationsAtOnceMax else { return .state(compute()) }
        return .computed(for: self.environment.organization, compute)
    }
}
