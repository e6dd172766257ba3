internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaTLS
internal import Flags

/// The command `bandera example`.
struct ExampleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "example",
        abstract: "Load example data into a cluster.",
        subcommands: [Load.self, Shop.self]
    )

    /// The command `bandera example load`.
    struct Load: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "load",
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

    /// The command `bandera example shop`.
    struct Shop: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "shop",
            abstract: "Print a link to the example shop, which shows the flags of 'example load'.",
            discussion: "The command creates a client SDK token for the shop. JSON fields: link."
        )

        @Option(
            name: .customLong("url"),
            help: ArgumentHelp(
                "Where your browser reaches a node, such as http://127.0.0.1:7201. Repeat it for "
                    + "other nodes on the same host, to let the shop fail over.",
                valueName: "url"
            )
        )
        var origins: [String]

        @Option(
            help: ArgumentHelp(
                "Use the token in this file, or save the new one there.",
                valueName: "file"
            ),
            completion: .file()
        )
        var tokenFile: String?

        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let doing = Texts.cannot("create", "a link to the shop")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                var token =
                    try self.tokenFile.map(NodeFolder.text)?.filter { !$0.isWhitespace } ?? ""
                if token.isEmpty {
                    token = try await ExampleShop.makeToken(in: session.client)
                    if let path = self.tokenFile {
                        try CertificateFiles.run {
                            try NodeFolder.write(token, to: path, mode: 0o600)
                        }
                    }
                }
                do {
                    try await ExampleShop.allow(self.origins, in: session.client)
                } catch let error as BanderaError {
                    StandardStreams.warn(
                        "the shop cannot fail over to other nodes: \(error.message)"
                    )
                }
                let link = ExampleShop.link(origins: self.origins, token: token)
                session.answer(
                    Document(text: link) { $0.value(Value.document(["link": .string(link)])) }
                )
            }
        }
    }
}
