internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaReleases
internal import Flags

/// The command `bandera release guardrails`.
struct ReleaseGuardrailsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "guardrails",
        abstract: "Replace the guardrails of a running release.",
        discussion: """
            --guardrail replaces all guardrails. The current step starts again, with fresh data and \
            its whole minimum duration. A paused release stays paused.
            """
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var guardrails: GuardrailListOption

    @ArgumentParser.Flag(inversion: .prefixedNo, help: PlanOptions.proofHelp)
    var requireProof: Bool?

    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        let guardrails = try self.connection.reading(self.guardrails.checked)
        guard !guardrails.isEmpty || self.requireProof != nil else {
            throw CommandFailure.usage(
                "nothing to change",
                next:
                    "use --guardrail, --require-proof or --no-require-proof; 'bandera release show \(key)' lists the guardrails"
            )
        }
        let doing = Texts.cannot("change", "the guardrails of flag \(key)")
        try await Mutation.run(self.connection, doing: doing, on: self.change.terms) { session in
            let environment = try session.settings.requiredEnvironment()
            let release = try await session.client.latestRelease(of: key, in: environment)
            // A release from before format level 4 requires proof although its plan does not say so.
            let measured =
                release.isGuarded
                ? try await session.client.experiment(release.id, of: key, in: environment) : nil
            let kind = TenancyCommand.Kind.changeGuardrails(
                environment,
                key,
                guardrails.isEmpty ? release.plan.guardrails : guardrails,
                requireProof: self.requireProof ?? (measured?.waivesProof == false)
            )
            var mutation = Mutation(
                "change",
                "release",
                key.rawValue,
                in: environment,
                .tenancy(TenancyCommand(kind: kind))
            )
            mutation.recordedName = release.id.description
            return mutation
        }
    }
}
