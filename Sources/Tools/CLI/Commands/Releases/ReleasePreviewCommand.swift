internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Changes
internal import Flags

/// The command `bandera release preview`.
struct ReleasePreviewCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "preview",
        abstract: "Preview the steps of a release plan and their earliest start times.",
        discussion:
            "JSON fields: environment, key, steps (step, earliest_start, earliest_end, "
            + "rollout_percentage, audience, approvals, evaluations_min), guardrails."
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var plan: FlagPlanOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        let explicit = try self.connection.reading(self.plan.checked)
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("preview", "a release of flag \(key)")
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            let (plan, _) = try await self.plan.steps(explicit, for: key, in: environment, session)
            try await Self.answer(plan, of: key, in: environment, session)
        }
    }

    static func answer(
        _ plan: ReleasePlan,
        of key: FlagKey,
        in environment: EnvironmentID,
        _ session: ClusterSession
    ) async throws {
        var answer: PreviewReleaseResponse
        do {
            answer = try await session.client.call(
                PreviewReleaseRequest(environment: environment, key: key, plan: plan)
            )
        } catch  where plan.hours.isEmpty {
            // Earlier releases lack the method. Other errors come again here.
            let flag = try await session.client.getFlag(key, in: environment).flag
            answer = PreviewReleaseResponse(plan, of: flag, in: environment, now: SystemClock.now)
        }
        for warning in answer.warnings { StandardStreams.warn(warning) }
        answer.warnings = []
        session.answer(ReleaseRendering.document(answer))
    }
}
