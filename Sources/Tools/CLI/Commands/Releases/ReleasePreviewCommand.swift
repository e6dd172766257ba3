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
        let request = PreviewReleaseRequest(environment: environment, key: key, plan: plan)
        var answer = try await Self.preview(request, session)
        for warning in answer.warnings { StandardStreams.warn(warning) }
        answer.warnings = []
        session.answer(ReleaseRendering.document(answer))
    }

    /// Only a node has the traffic and the time zone, but earlier releases lack the method.
    private static func preview(
        _ request: PreviewReleaseRequest,
        _ session: ClusterSession
    ) async throws -> PreviewReleaseResponse {
        guard request.plan.hours.isEmpty else { return try await session.client.call(request) }
        if let answer = try? await session.client.call(request) { return answer }
        let (plan, environment) = (request.plan, request.environment)
        let flag = try await session.client.getFlag(request.key, in: environment).flag
        return PreviewReleaseResponse(plan, of: flag, in: environment, now: SystemClock.now)
    }
}
