internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
package import Flags
package import Service

extension PreviewReleaseRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> PreviewReleaseResponse {
        do throws(FlagsError) {
            try self.plan.validate()
        } catch {
            throw .invalid(error.phrase)
        }
        guard let flag = context.store.flag(self.environment, self.key)?.flag else {
            throw .noFlag(self.key, self.environment)
        }
        let now = context.now
        // Every step repeats the flag's audience, which can be long.
        return try await context.compute(for: self.environment.organization) {
            PreviewReleaseResponse(self.plan, of: flag, in: self.environment, now: now)
        }
    }
}

extension PreviewReleaseResponse {
    /// Previews a release that starts now.
    ///
    /// The command line runs this itself, because released nodes lack the method.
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
            warnings: (plan.guardrailWarnings(for: flag) + flag.definition.percentageWarnings).map(
                \.english
            )
        )
    }
}
