internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaTLS

/// The command `bandera example`.
struct ExampleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "example",
        abstract: "Load example data into a cluster.",
        subcommands: [Load.self]
    )

    /// The command `bandera example load`.
    struct Load: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Create the organization acme with example plans, companies and flags.",
            discussion: """
                The command also starts a release of the flag new_search, and creates a token for \
                a client SDK. It prints the token's secret to standard error. Objects that already \
                exist are not changed.
                """
        )

        @ArgumentParser.Flag(
            help: """
                Also add members, the environment staging, an hour of simulated usage and a \
                rollback. Has no effect if acme/staging exists.
                """
        )
        var withActivity = false

        @OptionGroup var trial: TrialOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("load", "the example"),
                limiting: .bulk
            ) { session in
                guard !self.trial.isDryRun else {
                    let more =
                        self.withActivity
                        ? try await ExampleActivity.missing(in: session.client) : []
                    let missing = try await ExampleTenant.missing(in: session.client, and: more)
                    session.answer(DifferenceRendering.document(missing))
                    return
                }
                let secret = try await ExampleTenant.load(into: session.client)
                if let secret {
                    StandardStreams.error(
                        "secret of the client SDK token example-web (shown only once): "
                            + "\(secret.text)\n"
                    )
                }
                if self.withActivity { try await ExampleActivity.load(in: session) }
                let flag = try await session.client.getFlag(
                    ExampleTenant.flag,
                    in: ExampleTenant.environment
                )
                session.answer(FlagRendering.document(flag))
            }
        }
    }
}
