internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera plan`.
struct PlanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Manage the plans that an organization sells to its customers.",
        discussion:
            "To include a feature in a plan, set an override: 'bandera flag override set KEY on "
            + "--for plan=ENTERPRISE'.",
        subcommands: [Put.self, Show.self, Remove.self, List.self]
    )

    /// The command `bandera plan put`.
    struct Put: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "put",
            abstract: "Create or update a plan. Fields that are not set keep their values.",
            aliases: ["create"]
        )

        @Argument(help: "The plan's ID, such as ENTERPRISE.")
        var id: String

        @Option(help: "The display name (default for a new plan: its ID).")
        var name: String?

        @Option(help: "A description of the plan.")
        var description: String?

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await TenancyChange.run(
                self.connection,
                "put",
                "plan",
                self.id,
                on: self.change.terms,
                basedOnReading: { session in
                    let owner = try self.owner.id(session.settings)
                    let known = try await session.client.tenancy(organization: owner)
                        .plans.first { $0.id == self.id }
                    var plan = known ?? Plan(organization: owner, id: self.id, name: self.id)
                    plan.name = self.name ?? plan.name
                    plan.description = self.description ?? plan.description
                    try plan.validate()
                    return (owner, .putPlan(plan), known?.revision ?? .zero)
                }
            )
        }
    }

    /// The command `bandera plan show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a plan and the overrides that it grants in each environment.",
            discussion:
                "JSON fields: plan, grants (environment, key, variation, locked)."
        )

        @Argument(help: "The plan's ID, such as ENTERPRISE.")
        var id: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("show", "plan \(self.id)")
            ) { session in
                let owner = try self.owner.id(session.settings)
                let tenancy = try await session.client.tenancy(organization: owner)
                guard let plan = tenancy.plans.first(where: { $0.id == self.id }) else {
                    throw CommandFailure(
                        .failed,
                        code: .notFound,
                        "plan \(self.id) does not exist in organization \(owner)",
                        next: "'bandera plan list' lists the plans of an organization"
                    )
                }
                var grants: [PlanGrant] = []
                for environment in tenancy.environments {
                    let flags = try await session.client.listFlags(in: environment.id).flags
                    grants += PlanGrant.all(of: plan.id, among: flags, in: environment.id)
                }
                session.answer(TenancyRendering.document(PlanAnswer(plan: plan, grants: grants)))
            }
        }
    }

    /// The command `bandera plan remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a plan. No company may use it.",
            aliases: ["rm"]
        )

        @Argument(help: "The plan's ID.")
        var id: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await TenancyChange.run(
                self.connection,
                "remove",
                "plan",
                self.id,
                on: self.change.terms
            ) { session in
                let owner = try self.owner.id(session.settings)
                return (owner, .removePlan(owner, self.id))
            }
        }
    }

    /// The command `bandera plan list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the plans of an organization."
        )

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "plans")) {
                session in
                let organization = try self.owner.id(session.settings)
                let tenancy = try await session.client.tenancy(organization: organization)
                session.answer(TenancyRendering.document(tenancy.plans))
            }
        }
    }
}
