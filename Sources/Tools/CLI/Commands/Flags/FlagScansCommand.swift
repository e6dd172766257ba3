internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag scans`.
struct FlagScansCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scans",
        abstract: "Manage uploaded code references.",
        subcommands: [FlagScansListCommand.self, FlagScansRemoveCommand.self]
    )
}

/// The command `bandera flag scans list`.
struct FlagScansListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the scanned repositories.",
        discussion: "JSON fields: revision, scans (repository, commit, uploaded_at, revision)."
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "scans")) {
            session in
            let environment = try session.settings.requiredEnvironment()
            let found = try await session.client.call(CodeScansRequest(environment: environment))
            let table = Table(
                [.words("REPOSITORY"), .words("COMMIT"), .words("UPLOADED")],
                rows: found.scans.map { [$0.repository, $0.commit, $0.uploadedAt?.rfc3339 ?? ""] }
            )
            session.answer(Document(table: table, json: found))
        }
    }
}

/// The command `bandera flag scans remove`.
struct FlagScansRemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove the code references of a repository."
    )

    @Argument(help: "The name under which the scan was uploaded.")
    var repository: String

    @OptionGroup var trial: TrialOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("remove", "scan \(self.repository)")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let environment = try session.settings.requiredEnvironment()
            let command = TenancyCommand(kind: .removeCodeScan(environment, self.repository))
            let mutation = Mutation(
                "remove",
                "scan",
                self.repository,
                in: environment,
                .tenancy(command)
            )
            // `Mutation.run` would read the history, which has no rows for scans.
            let terms = CommandTerms(ChangeTerms(isDryRun: self.trial.isDryRun))
            let response = try await mutation.write(in: session, on: terms)
            session.answer(WriteRendering.document(mutation.answer(response, on: terms)))
        }
    }
}
