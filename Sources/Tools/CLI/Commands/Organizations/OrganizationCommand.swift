internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import TimeZones

/// The command `bandera organization`.
struct OrganizationCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "organization",
        abstract: "Manage organizations. Each organization is a tenant.",
        subcommands: [Put.self, List.self, Budget.self, Remove.self]
    )

    /// The command `bandera organization put`.
    struct Put: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "put",
            abstract: "Create or update an organization.",
            discussion: """
                Fields that are not set keep their values. Only a super_admin can set quotas and the \
                host; a quota of 0 is the cluster's default limit:

                  bandera organization put acme --name Acme --quota-flags 500 \\
                    --logo https://acme.example/logo.svg --primary-color '#0a7d3c'
                """,
            aliases: ["create"]
        )

        @Argument(help: "The organization's ID, such as acme.")
        var id: String

        @OptionGroup var fields: OrganizationFieldOptions
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await TenancyChange.run(
                self.connection,
                "put",
                "organization",
                self.id,
                on: self.change.terms,
                basedOnReading: { session in
                    let known = try await session.client.tenancy(organization: self.id)
                        .organizations.first { $0.id == self.id }
                    var organization = known ?? Organization(id: self.id, name: self.id)
                    try self.fields.change(&organization)
                    try organization.validate()
                    return (self.id, .putOrganization(organization), known?.revision ?? .zero)
                }
            )
        }
    }

    /// The command `bandera organization remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove an organization with everything that belongs to it, its history too.",
            discussion: "This cannot be undone. It requires the role super_admin."
        )

        @Argument(help: "The organization's ID, such as acme.")
        var id: String

        @OptionGroup var removal: RemovalOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try self.removal.check(
                self.id,
                on: self.change.terms,
                "This removes organization \(self.id) with everything in it and cannot be undone."
            )
            try await TenancyChange.run(
                self.connection,
                "remove",
                "organization",
                self.id,
                on: self.change.terms
            ) { _ in (self.id, .tenancy(TenancyCommand(kind: .removeOrganization(self.id)))) }
        }
    }

    /// The command `bandera organization budget`.
    struct Budget: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "budget",
            abstract: "Show an organization's use of memory and disk space, and its budgets.",
            discussion: "JSON fields: memory and disk (used_bytes, budget_bytes)."
        )

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("show", "the budgets")
            ) { session in
                let request = BudgetRequest(organization: try self.owner.id(session.settings))
                session.answer(TenancyRendering.document(try await session.client.call(request)))
            }
        }
    }

    /// The command `bandera organization list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the organizations that you have access to."
        )

        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("list", "organizations")
            ) { session in
                let tenancy = try await session.client.tenancy()
                session.answer(TenancyRendering.document(tenancy.organizations))
            }
        }
    }
}

/// The fields of an organization that `organization put` can set.
struct OrganizationFieldOptions: ParsableArguments {
    @Option(help: "The display name (default for a new organization: its ID).")
    var name: String?

    @Option(help: ArgumentHelp("The https URL of the logo.", valueName: "url"))
    var logo: String?

    @Option(
        name: .customLong("primary-color"),
        help: ArgumentHelp("The primary color of the panel, such as '#0a7d3c'.", valueName: "color")
    )
    var primaryColor: String?

    @Option(
        name: .customLong("accent-color"),
        help: ArgumentHelp("The accent color of the panel, such as '#ffb000'.", valueName: "color")
    )
    var accentColor: String?

    @Option(help: ArgumentHelp("The language of the panel, such as es-MX.", valueName: "tag"))
    var locale: String?

    @Option(
        name: .customLong("time-zone"),
        help: ArgumentHelp(
            "The time zone of dates without an offset, such as America/Mexico_City; '' for UTC.",
            valueName: "name"
        )
    )
    var timeZone: String?

    @Option(help: ArgumentHelp("The host name of the organization's panel.", valueName: "name"))
    var host: String?

    @Option(
        name: .customLong("quota-flags"),
        help: ArgumentHelp("The maximum number of flags in all environments.", valueName: "count")
    )
    var flags: UInt32?

    @Option(
        name: .customLong("quota-companies"),
        help: ArgumentHelp("The maximum number of companies.", valueName: "count")
    )
    var companies: UInt32?

    @Option(
        name: .customLong("quota-watches"),
        help: ArgumentHelp("The maximum number of watches per node.", valueName: "count")
    )
    var watches: UInt32?

    @Option(
        name: .customLong("quota-writes"),
        help: ArgumentHelp("The maximum number of changes per second.", valueName: "count")
    )
    var writes: UInt32?

    @Option(
        name: .customLong("quota-memory"),
        help: ArgumentHelp(
            "The budget of memory on each node, such as 500MB (default: \(ByteSize(BudgetLimits.memoryBytesDefault))).",
            valueName: "size"
        )
    )
    var memory: String?

    @Option(
        name: .customLong("quota-disk"),
        help: ArgumentHelp(
            "The budget of disk space for history and usage on each node (default: \(ByteSize(BudgetLimits.diskBytesDefault))).",
            valueName: "size"
        )
    )
    var disk: String?

    /// Applies the options that are set.
    func change(_ organization: inout Organization) throws(CommandFailure) {
        if let timeZone {
            organization.timeZone =
                timeZone.isEmpty ? "" : try OrganizationTime.named(timeZone).name
        }
        organization.name = self.name ?? organization.name
        organization.branding.logo = self.logo ?? organization.branding.logo
        organization.branding.primaryColor =
            self.primaryColor ?? organization.branding.primaryColor
        organization.branding.accentColor = self.accentColor ?? organization.branding.accentColor
        organization.branding.locale = self.locale ?? organization.branding.locale
        organization.branding.host = self.host ?? organization.branding.host
        organization.quotas.flags = self.flags ?? organization.quotas.flags
        organization.quotas.companies = self.companies ?? organization.quotas.companies
        organization.quotas.watches = self.watches ?? organization.quotas.watches
        organization.quotas.writesPerSecond = self.writes ?? organization.quotas.writesPerSecond
        if let memory { organization.quotas.memory = memory == "0" ? "" : memory }
        if let disk { organization.quotas.disk = disk == "0" ? "" : disk }
    }
}
