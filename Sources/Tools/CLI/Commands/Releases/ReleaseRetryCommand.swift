internal import ArgumentParser
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera release retry`.
struct ReleaseRetryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retry",
        abstract: "Start a release that was rolled back again, from its first step.",
        discussion: """
            It turns the flag on, with the same steps and guardrails, as one change or one proposal.

            JSON fields: as in 'bandera undo'.
            """
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var change: ChangeSetOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        let doing = Texts.cannot("retry", "the release of flag \(key)")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let place = try session.settings.requiredEnvironment()
            try await RetryReleaseRequest(
                organization: place.organization,
                environment: place.environment,
                key: key,
                terms: ChangeTerms()
            ).submit(in: session, on: self.change.terms)
        }
    }
}
