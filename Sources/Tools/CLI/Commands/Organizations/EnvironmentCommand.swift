internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera environment`.
struct EnvironmentCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "environment",
        abstract: "Manage environments, such as production and staging.",
        subcommands: [Put.self, List.self, EnvironmentDiffCommand.self, Remove.self]
    )

    /// The command `bandera environment put`.
    struct Put: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "put",
            abstract: "Create or change an environment.",
            discussion: """
                With --approvals, every change of what users get in the environment must be approved \
                by others. See 'bandera help proposal'.
                """,
            aliases: ["create"]
        )

        @Argument(
            help: ArgumentHelp(
                "The environment, such as acme/production.",
                valueName: "organization/environment"
            )
        )
        var id: String

        @Option(help: "The display name (default for a new environment: its ID).")
        var name: String?

        @Option(
            help: ArgumentHelp(
                "How many others must approve a change of what users get; 0 for none.",
                valueName: "count"
            )
        )
        var approvals: UInt32?

        @Option(
            name: .customLong("web-origin"),
            help: ArgumentHelp(
                "Allow the pages of this origin to call the HTTP interfaces, such as https://shop.example, "
                    + "https://*.shop.example or capacitor://localhost. Can be repeated; an empty text allows none.",
                valueName: "origin"
            )
        )
        var origins: [String] = []

        @ArgumentParser.Flag(
            name: .customLong("hide-new-flags"),
            inversion: .prefixedNo,
            help:
                "Whether new flags are hidden from browsers and apps, unless they are created with --client-side."
        )
        var hidesNewFlags: Bool?

        @OptionGroup var change: ChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await TenancyChange.run(
                self.connection,
                "put",
                "environment",
                self.id,
                on: self.change.terms,
                basedOnReading: { session in
                    let id = try session.settings.environment(named: self.id)
                    let known = try await session.client.tenancy(organization: id.organization)
                        .environments.first { $0.id == id }
                    var environment = known ?? Environment(id: id, name: id.environment)
                    environment.name = self.name ?? environment.name
                    environment.approvals = self.approvals
                    environment.hidesNewFlags = self.hidesNewFlags
                    environment.webOrigins =
                        self.origins.isEmpty ? nil : self.origins.joined(separator: " ")
                    try environment.validate()
                    return (id.organization, .putEnvironment(environment), known?.revision ?? .zero)
                }
            )
        }
    }

    /// The command `bandera environment remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract:
                "Remove an environment with its flags, segments, releases, tokens and metrics.",
            discussion: "This cannot be undone. The history is kept."
        )

        @Argument(
            help: ArgumentHelp(
                "The environment, such as acme/staging.",
                valueName: "organization/environment"
            )
        )
        var id: String

        @OptionGroup var removal: RemovalOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try self.removal.check(
                self.id,
                on: self.change.terms,
                "This removes environment \(self.id) with everything in it and cannot be undone."
            )
            try await TenancyChange.run(
                self.connection,
                "remove",
                "environment",
                self.id,
                on: self.change.terms
            ) { _ in
                let id = try EnvironmentID(parsing: self.id)
                return (id.organization, .tenancy(TenancyCommand(kind: .removeEnvironment(id))))
            }
        }
    }

    /// The command `bandera environment list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List environments."
        )

        @Option(help: "Only environments of this organization.")
        var organization: String = ""

        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("list", "environments")
            ) { session in
                let tenancy = try await session.client.tenancy(organization: self.organization)
                session.answer(TenancyRendering.document(tenancy.environments))
            }
        }
    }
}
