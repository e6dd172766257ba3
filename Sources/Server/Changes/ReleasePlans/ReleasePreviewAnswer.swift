internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
package import Flags
package import Service

extension PreviewReleaseRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> PreviewReleaseResponse {
        let (now, store, authority) = (context.now, context.store, context.caller.authority)
        let plan = try store.completing(
            self.plan,
            for: self.key,
            in: self.environment,
            node: context.node
        )
        do throws(FlagsError) {
            try plan.validate()
        } catch {
            throw .invalid(error.phrase)
        }
        guard let flag = context.store.flag(self.environment, self.key)?.flag else {
            throw .noFlag(self.key, self.environment)
        }
        // Every step repeats the flag's audience, which can be long.
        return try await context.compute(for: self.environment.organization) {
            var response = PreviewReleaseResponse(plan, of: flag, in: self.environment, now: now)
            response.warnings += store.detectionWarnings(
                about: plan,
                of: self.key,
                in: self.environment,
                for: authority
            ).map(\.english)
            return response
        }
    }
}

extension PreviewReleaseResponse {
    /// Previews a release that starts now.
    ///
    /// The command line runs this itself for released nodes that lack the method.
    package init(_ plan: ReleasePlan, of flag: Flag, in environment: EnvironmentID, now: Timestamp)
    {
        // The first step's time begins when the flag does.
        let steps = plan.preview(from: flag, startingAt: max(now, flag.start ?? now)).map {
            PreviewedStep(
                step: $0.step + 1,
                earliestStart: $0.earliestStart,
                earliestEnd: $0.earliestEnd,
                rollout: $0.rollout,
                audience: $0.audience,
                approvals: $0.approvals,
                evaluationsMin: $0.evaluationsMin,
                isManual: $0.isManual
            )
        }
        self.init(
            environment: environment,
            key: flag.key,
            steps: steps,
            guardrails: plan.guardrails,
            warnings: (plan.guardrailWarnings(for: flag) + flag.definition.releaseWarnings).map(
                \.english
            )
        )
    }
}
