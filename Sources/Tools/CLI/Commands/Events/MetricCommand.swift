internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera metric`.
struct MetricCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "metric",
        abstract: "Manage the saved metrics of an organization.",
        discussion: """
            Define a metric once, and use it as @name in goals, guardrails and breakdowns:

              bandera metric save revenue 'sum(order) cap=500'
              bandera experiment start one_page --goal @revenue
            """,
        subcommands: [Save.self, List.self, Remove.self]
    )

    /// The command `bandera metric save`.
    struct Save: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "save",
            abstract: "Save a metric, or replace the one with this name.",
            discussion: "Running experiments and releases keep the earlier definition."
        )

        @Argument(help: "The name: lowercase letters, digits, _ and -.")
        var name: String

        @Argument(help: "The definition, written as a goal, such as 'sum(order) cap=500'.")
        var definition: String

        @Option(help: ArgumentHelp("Its meaning, in words.", valueName: "text"))
        var description = ""

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var why: ReasonOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("save", "metric \(self.name)")
            ) { session in
                let request = SaveMetricRequest(
                    organization: try self.owner.id(session.settings),
                    name: self.name,
                    definition: self.definition,
                    description: self.description,
                    reason: self.why.reason,
                    isDryRun: self.why.trial.isDryRun
                )
                session.answer(
                    WriteRendering.document(
                        request.document(of: try await session.client.call(request))
                    )
                )
            }
        }
    }

    /// The command `bandera metric list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the saved metrics.",
            discussion: "JSON fields: metrics (name, definition, description)."
        )

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("list", "saved metrics")
            ) { session in
                let response = try await session.client.call(
                    SavedMetricsRequest(organization: try self.owner.id(session.settings))
                )
                let rows = response.metrics.map { ["@" + $0.name, $0.definition, $0.description] }
                session.answer(
                    Document(
                        table: Table(
                            ["NAME", "DEFINITION", "DESCRIPTION"].map(Table.Column.words),
                            rows: rows
                        ),
                        json: response
                    )
                )
            }
        }
    }

    /// The command `bandera metric remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a saved metric. Experiments that use it continue."
        )

        @Argument(help: "The name of the metric.")
        var name: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var why: ReasonOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("remove", "metric \(self.name)")
            ) { session in
                let request = RemoveMetricRequest(
                    organization: try self.owner.id(session.settings),
                    name: String(self.name.trimmingPrefix("@")),
                    reason: self.why.reason,
                    isDryRun: self.why.trial.isDryRun
                )
                session.answer(
                    WriteRendering.document(
                        request.document(of: try await session.client.call(request))
                    )
                )
            }
        }
    }
}
