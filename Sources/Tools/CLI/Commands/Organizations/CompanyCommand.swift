internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera company`.
struct CompanyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "company",
        abstract: "Manage companies, the customers of an organization.",
        subcommands: [Put.self, CompanyImportCommand.self, Remove.self, List.self]
    )

    /// The command `bandera company put`.
    struct Put: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "put",
            abstract: "Create or update a company. Fields that are not set keep their values.",
            aliases: ["create"]
        )

        @Argument(help: "The company's ID, such as globex.")
        var id: String

        @OptionGroup var fields: CompanyFieldOptions
        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let changes = try self.fields.changes()
            if self.connection.region != nil, self.fields.region == nil {
                StandardStreams.error(
                    "note: --region selects the nodes to connect to; --company-region sets the "
                        + "region of the company\n"
                )
            }
            try await TenancyChange.run(
                self.connection,
                "put",
                "company",
                self.id,
                on: self.change.terms,
                basedOnReading: { session in
                    let owner = try self.owner.id(session.settings)
                    let known = try await session.client.company(self.id, of: owner)
                    let company = changes.applied(
                        to: known ?? Company(new: self.id, of: owner)
                    )
                    try company.validate()
                    return (owner, .putCompany(company), known?.revision ?? .zero)
                }
            )
        }
    }

    /// The command `bandera company remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a company. Flags that refer to it are not changed.",
            aliases: ["rm"]
        )

        @Argument(help: "The company's ID.")
        var id: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await TenancyChange.run(
                self.connection,
                "remove",
                "company",
                self.id,
                on: self.change.terms
            ) { session in
                let owner = try self.owner.id(session.settings)
                return (owner, .removeCompany(owner, self.id))
            }
        }
    }

    /// The command `bandera company list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the companies of an organization, sorted by ID.",
            discussion:
                "JSON fields: companies (organization, id, name, plan, region, attributes, "
                + "revision). To get the next page after --limit, set --after to the last ID."
        )

        @Option(help: ArgumentHelp("Only companies with IDs after this one.", valueName: "id"))
        var after: String = ""

        @Option(
            help: ArgumentHelp(
                "The maximum number of companies (default: all).",
                valueName: "count"
            )
        )
        var limit: Int?

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            if let limit, limit < 1 {
                throw CommandFailure.usage(Texts.invalidCount(limit, option: "--limit"))
            }
            try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "companies"))
            {
                session in
                let companies = try await session.client.companies(
                    of: try self.owner.id(session.settings),
                    after: self.after,
                    limit: self.limit ?? .max
                )
                session.answer(TenancyRendering.document(companies))
            }
        }
    }
}
