internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Changes
internal import Flags

/// The command `bandera release plan`.
struct ReleasePlanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Manage the saved release plans of an organization.",
        discussion: """
            Save steps and guardrails once, and use them for any flag:

              bandera release plan save 'Premium first' --steps 'plans=PREMIUM:100%:1d, plans=*'
              bandera release start new_search --plan 'Premium first'

            The plans guarded, careful and quick are built in.
            """,
        subcommands: [Save.self, List.self, Remove.self]
    )

    /// The command `bandera release plan save`.
    struct Save: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "save",
            abstract: "Save a release plan, or replace the one with this name."
        )

        @Argument(help: "The name of the release plan, in any language.")
        var name: String

        @OptionGroup var plan: PlanOptions
        @OptionGroup var owner: OrganizationOption
        @OptionGroup var why: ReasonOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let plan = try self.connection.reading(self.plan.checked)
            let doing = Texts.cannot("save", "release plan \(self.name)")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                let request = SaveReleasePlanRequest(
                    organization: try self.owner.id(session.settings),
                    name: self.name,
                    plan: self.plan.file == nil ? plan : plan.asTyped,
                    reason: self.why.reason,
                    isDryRun: self.why.trial.isDryRun
                )
                let response = try await session.client.call(request)
                session.answer(WriteRendering.document(request.document(of: response)))
            }
        }
    }

    /// The command `bandera release plan list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the built-in and the saved release plans.",
            discussion: "JSON fields: release_plans (name, plan, built_in)."
        )

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let doing = Texts.cannot("list", "release plans")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                let request = ReleasePlansRequest(organization: try self.owner.id(session.settings))
                session.answer(ReleaseRendering.document(try await session.client.call(request)))
            }
        }
    }

    /// The command `bandera release plan remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a saved release plan. Releases that use it continue."
        )

        @Argument(help: "The name of the release plan.")
        var name: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var why: ReasonOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let doing = Texts.cannot("remove", "release plan \(self.name)")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                let request = RemoveReleasePlanRequest(
                    organization: try self.owner.id(session.settings),
                    name: self.name,
                    reason: self.why.reason,
                    isDryRun: self.why.trial.isDryRun
                )
                let response = try await session.client.call(request)
                session.answer(WriteRendering.document(request.document(of: response)))
            }
        }
    }
}
